/** Draws a pipeline under steady load, and the services that its steps call. */
import type { Random } from '../../../support/random.ts'
import { Scenarios } from '../shrinking.ts'
import type { ServicePlan } from './service.ts'

export interface Limit<Kind> {
  readonly kind: Kind
  /** Calls a second, or messages at once. For `oneAtATime`, the number of its keys. */
  readonly value: number
}

export interface Step {
  readonly name: string
  readonly lanes: number
  readonly service: ServicePlan
  readonly prefetch?: number
  readonly timeoutMs?: number
  readonly ordered?: boolean
  /** The step splits each message into so many parts. */
  readonly parts?: number
  readonly batch?: { readonly size: number; readonly byKey: boolean; readonly lookAhead?: number }
  /** The operator upstream of the step. `'tokens'` is a `rateLimit` with costs. */
  readonly limit?: Limit<'rateLimit' | 'tokens' | 'oneAtATime' | 'bulkhead' | 'circuitBreaker'>
}

export interface AdviceScenario {
  readonly seed: number
  readonly latencyMs: number
  /** So many messages wait at the start, and each acked one is replaced. */
  readonly backlog: number
  readonly arrivalsPerSecond: number
  readonly keys: number
  /** A remedy has added this option, and `perKey`. */
  readonly isolateKeys?: boolean
  readonly queueLimit?: Limit<'rate' | 'maxClaimed' | 'perKey' | 'pause'> | undefined
  readonly stages: readonly Step[]
  /** Two are the branches of the `router`. */
  readonly handlers: readonly Step[]
  readonly router: 'route' | 'broadcast'
}

/** The calls a second of steps, limits and services. There are few values, so that ties are common. */
const RATES = [4, 5, 8, 10, 16, 25]

function draw(random: Random): AdviceScenario {
  const hasBacklog = random.chance(0.85)
  const stages = ['a', 'b'].slice(random.below(3))
  const handlers = random.chance(0.15) ? ['even', 'odd'] : ['save']
  // A pipeline has one trouble at most, because one remedy cannot end two outages.
  const troubled = random.chance(0.55) && random.pick([...stages, ...handlers])
  const stepOf = (name: string): Step => {
    const step = drawStep(random, name, { isStage: stages.includes(name) })
    return name === troubled ? withTrouble(random, step) : step
  }
  const kind = !troubled && random.chance(0.15) ? 'pause' : random.pick(['rate', 'maxClaimed', 'perKey'] as const)
  return {
    seed: random.below(2 ** 30),
    latencyMs: random.pick([0, 4, 4, 20, 300]),
    backlog: hasBacklog ? 150 : 0,
    arrivalsPerSecond: hasBacklog ? 8 : random.pick(RATES) - random.below(2),
    keys: random.pick([2, 5, 20]),
    queueLimit: random.chance(0.2)
      ? { kind, value: kind === 'rate' ? random.pick(RATES) : 1 + random.span(7) }
      : undefined,
    stages: stages.map(stepOf),
    handlers: handlers.map(stepOf),
    router: random.pick(['route', 'broadcast']),
  }
}

function drawStep(random: Random, name: string, { isStage }: { readonly isStage: boolean }): Step {
  const lanes = random.pick([1, 1, 2, 4, 8])
  const batch = random.chance(0.2) && { size: random.pick([3, 6]), byKey: random.chance(0.4) }
  const ms = Math.min(1_000, Math.round((1_000 * lanes * (batch ? batch.size : 1)) / random.pick([...RATES, 25, 40])))
  const kind = random.pick(['rateLimit', 'tokens', 'oneAtATime', 'bulkhead'] as const)
  const value = kind === 'rateLimit' || kind === 'tokens' ? random.pick(RATES) : 1 + random.below(3)
  return {
    name,
    lanes,
    service: { ms, spread: random.pick(['none', 'even', 'tail']) },
    ...(batch && { batch }),
    ...(!batch && name === 'b' && random.chance(0.25) && { parts: random.pick([2, 4]) }),
    ...(isStage && random.chance(0.15) && { ordered: true }),
    ...(random.chance(0.15) && { prefetch: lanes }),
    ...(random.chance(0.2) && { limit: { kind, value } }),
  }
}

function withTrouble(random: Random, step: Step): Step {
  const { ms } = step.service
  const timeoutMs = ms * random.pick([3, 8, 15])
  const fromMs = random.pick([0, 1_000, 4_000])
  const capacity = 1 + random.span(5)
  const quota = { perSecond: random.pick(RATES), inPlace: random.chance(0.3) }
  const [service, changes] = random.pick<[Partial<ServicePlan>, Partial<Step>?]>([
    [{ capacity }],
    [{ capacity }, { timeoutMs }],
    [
      { capacity, ms: 200 },
      { timeoutMs: random.pick([1_000, 3_000]), lanes: random.pick([16, 64]) },
    ],
    [{ quota }],
    [{ quota }],
    [{ fault: { does: 'fail', fromMs, share: random.pick([0.03, 0.1, 0.4, 1]) } }],
    [{ fault: { does: 'fail', fromMs, share: 1 } }, { limit: { kind: 'circuitBreaker', value: 3 } }],
    [{ fault: { does: random.pick(['hang', 'crawl']), fromMs, share: random.pick([0.3, 1]) } }, { timeoutMs }],
    [{ fault: { does: random.pick(['fail', 'refuse', 'crawl']), fromMs, share: 1, key: 'key0' } }],
    [{ fault: { does: 'hang', fromMs, share: 1, key: 'key0' } }],
  ])
  return { ...step, ...changes, service: { ...step.service, ...service } }
}

export const ADVICE_SCENARIOS = new Scenarios(draw, {
  optional: ['queueLimit', 'prefetch', 'timeoutMs', 'ordered', 'parts', 'batch', 'limit', 'capacity', 'quota', 'fault'],
  counts: [],
  innerOf: () => [],
  isValid: ({ handlers }) => handlers.length > 0,
})
