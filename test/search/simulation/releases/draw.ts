/**
 * Draws the program of a seed. One service has troubles, so that a difference between two releases has one cause.
 *
 * A release breaks a program where a trouble meets the feature that deals with it. So each trouble raises the odds of such features.
 */
import { Random } from '../../../support/random.ts'
import type { Call, Outage, Program, Step, Trouble } from './program.ts'

const USUAL = {
  route: 0.2,
  merge: 0.3,
  perKey: 0.5,
  ordered: 0.25,
  oneAtATime: 0.3,
  retryInPlace: 0.25,
  circuitBreaker: 0.05,
  everyMs: [0, 0, 20, 200, 1_000],
  lanes: [1, 4, 16],
  stages: [0, 1, 1, 2],
  /** A stage is a `mapPayload` with lanes. */
  plainStage: 0.4,
}
type Odds = typeof USUAL

/** Each fourth seed uses `runWorker`, mostly through an outage. */
export function drawProgram(seed: number): Program {
  const random = new Random(seed)
  const [troubles, raised] = drawTroubles(random)
  const sink = seed % 4 === 0 ? 'runWorker' : 'run'
  if (sink === 'runWorker' && random.chance(0.8)) troubles.unshift(drawOutage(random))
  const odds = { ...USUAL, ...random.maybe(0.75, raised) }
  const troubled = drawChain(random, odds, troubles)
  const route = random.maybe(odds.route, { kind: 'route', branches: [troubled, drawChain(random, USUAL, [])] })
  return {
    seed,
    sink,
    workers: random.pick([1, 1, 2]),
    latencyMs: random.pick([0, 1, 5, 20]),
    isPipelined: seed % 3 === 0,
    queues: random.chance(odds.merge) ? 2 : 1,
    perKey: random.maybe(odds.perKey, random.pick([{}, {}, {}, { concurrency: 1 }, { concurrency: 8 }])),
    tenants: random.pick([2, 3, 6]),
    hasDistinctKeys: random.chance(0.25),
    messages: random.pick([60, 120, 180]),
    everyMs: random.pick(odds.everyMs),
    steps: [...drawPolicies(random, odds), ...(route ? [route] : troubled)],
    maxDeliveries: random.maybe(0.5, 5),
    ttlMs: random.maybe(0.15, 600_000),
  }
}

function drawTroubles(random: Random): [Trouble[], Partial<Odds>] {
  const waitMs = random.pick([100, 1_000, 10_000])
  const fromMs = random.pick([0, 2_000])
  const [calls, perMs] = [random.pick([5, 20]), random.pick([1_000, 10_000])]
  const quota = { kind: 'quota', calls, perMs, isPerTenant: random.chance(0.4) } as const
  const refusals = { kind: 'refusals', nth: random.pick([3, 100]), waitMs } as const
  const slow = { kind: 'slow', nth: random.pick([7, 100]), ms: random.pick([3_000, 30_000]) } as const
  const flaky = { kind: 'flaky', share: random.pick([0.02, 0.2]) } as const
  const broken = {
    kind: 'broken',
    waitMs: random.pick([1_000, 5_000]),
    untilMs: random.pick([60_000, 300_000]),
  } as const
  const inStages = { stages: [1, 1, 2], plainStage: 0.8, lanes: [4, 16, 16] }
  const inOrder = { ...inStages, ordered: 0.3, oneAtATime: 0.8, merge: 0.6, everyMs: [0, 20] }
  const inBranches = { ...inStages, route: 0.8, ordered: 0.8, everyMs: [20, 200] }
  const withPolicies = { retryInPlace: 0.6, circuitBreaker: 0.3 }
  const besideTenants = { retryInPlace: 0.9, perKey: 0.9, route: 0, lanes: [1, 4], everyMs: [1_000] }
  return random.pick<[Trouble[], Partial<Odds>]>([
    [[], {}],
    [[quota], {}],
    [[quota], inOrder],
    [[quota], inOrder],
    [[quota, flaky], withPolicies],
    [[refusals], inOrder],
    [[refusals, slow], inBranches],
    [[refusals, slow], inBranches],
    [[slow], {}],
    [[flaky], withPolicies],
    [[broken], besideTenants],
    [[{ kind: 'poison', nth: random.pick([5, 20]) }], withPolicies],
    [[{ kind: 'outage', fromMs, untilMs: fromMs + random.pick([3_000, 30_000]) }], withPolicies],
  ])
}

/** The longest outage outlasts the five minutes after which a key closes. */
function drawOutage(random: Random): Outage {
  const fromMs = random.pick([0, 300, 2_000])
  return {
    kind: 'outage',
    fromMs,
    untilMs: fromMs + random.pick([3_000, 60_000, 60_000, 400_000]),
    symptom: random.pick(['refusal', 'timeout', 502, 503]),
    only: random.pick([undefined, undefined, 'tenant', 'job']),
  }
}

function drawPolicies(random: Random, odds: Odds): Step[] {
  const retries = { times: random.pick([1, 3, 5]), baseMs: random.pick([10, 200]) }
  return [
    random.maybe(odds.retryInPlace, { kind: 'retryInPlace', ...retries }),
    random.maybe(odds.circuitBreaker, { kind: 'circuitBreaker', failures: random.pick([3, 10]) }),
  ].filter((step) => step !== undefined)
}

/** Up to two stages, and a handler. One of those calls has the troubles. */
function drawChain(random: Random, odds: Odds, troubles: readonly Trouble[]): Step[] {
  const stages = random.pick(odds.stages)
  const troubledAt = random.pick([0, 0, random.below(stages + 1)])
  const sequencedAt = random.maybe(odds.oneAtATime, random.pick([stages, stages, random.below(stages + 1)]))
  const chain: Step[] = []
  for (let at = 0; at <= stages; at += 1) {
    const times = { ms: random.pick([5, 20, 100]), jitterMs: random.pick([0, 20, 20]) }
    const call = { ...times, troubles: at === troubledAt ? troubles : [] }
    if (at === sequencedAt) chain.push({ kind: 'oneAtATime', by: random.pick(['key', 'key', 'tenant']) })
    chain.push(...drawLimit(random))
    if (at < stages) chain.push(drawStage(random, odds, call))
    else chain.push({ kind: random.chance(0.15) ? 'batchHandler' : 'handler', lanes: random.pick(odds.lanes), call })
  }
  return chain
}

function drawLimit(random: Random): Step[] {
  if (random.chance(0.1)) return [{ kind: 'bulkhead', concurrency: random.pick([1, 4]) }]
  const scope = random.pick(['worker', 'worker', 'tenant', 'shared'] as const)
  return random.chance(0.15) ? [{ kind: 'rateLimit', perSecond: random.pick([10, 50]), scope }] : []
}

function drawStage(random: Random, odds: Odds, call: Call): Step {
  const lanes = random.pick(odds.lanes)
  const kind = random.chance(odds.plainStage)
    ? 'stage'
    : random.pick(['split', 'mapBatch', 'mapParts', 'function'] as const)
  if (kind === 'function') return { kind, call }
  if (kind === 'mapParts') return { kind, lanes, call }
  return { kind, lanes, ...random.maybe(odds.ordered, { ordered: true }), call }
}
