/** Draws a pipeline, two troubles and a few quiet tenants. Slow calls and few messages keep a play cheap. */
import type { Random } from '../../../support/random.ts'
import type { Deploy, Message } from '../outages/scenario.ts'
import { Scenarios } from '../shrinking.ts'
import { MINUTE, SECOND } from '../units.ts'
import {
  allOf,
  type Calling,
  callersOf,
  FIRST_QUIET_TENANT,
  innerOf,
  type Service,
  type Split,
  type Steps,
  type Trouble,
  type WorkerScenario,
} from './scenario.ts'

const OUTAGE_AT_MS = 15 * SECOND
const USUAL_ROWS = 2
const KEY_TROUBLES = ['refuses', 'refuses', 'hangs', 'hangs', 'is slow', 'says later', 'poison', 'a flood'] as const

type Arrival = Omit<Message, 'n'>

class StepDrawer {
  readonly random: Random
  #count = 0

  constructor(random: Random) {
    this.random = random
  }

  pipeline(): Steps {
    const { random } = this
    if (random.chance(0.15)) return [this.#withLanes('handler', 'api')]
    const first = random.chance(0.15) ? [this.#stage(random.pick(['api', 'database']))] : []
    const body = random.pick<() => Steps>([
      () => [this.#stage('api')],
      () => [this.#split(), this.#stage('api')],
      () => [this.#mapParts()],
    ])
    if (random.chance(0.75)) return [...first, ...body(), ...this.#end('database')]
    return [...first, ...(random.chance(0.5) ? [this.#split()] : []), ...this.#end('api')]
  }

  #end(service: Service): Steps {
    const handler = this.#withLanes('handler', service)
    if (this.random.chance(service === 'api' ? 0.5 : 0.85)) return [handler]
    const other = [...(this.random.chance(0.3) ? [this.#stage('api')] : []), this.#withLanes('handler', 'database')]
    return [{ kind: this.random.pick(['route', 'broadcast']), branches: [[handler], other] }]
  }

  #split(): Split {
    return { kind: 'split', resumable: this.random.maybe(0.5, true), concurrency: this.random.maybe(0.2, 4) }
  }

  /** A cursor keeps no results, so the parts of a resumable `mapParts` end in a handler. */
  #mapParts(): Split {
    const split = this.#split()
    return { ...split, through: [split.resumable ? this.#withLanes('handler', 'api') : this.#stage('api')] }
  }

  #stage(service: Service): Calling {
    if (this.random.chance(0.8)) return { ...this.#withLanes('map', service), ordered: this.random.maybe(0.03, true) }
    return { kind: this.random.pick(['filter', 'map']), name: `${service}${++this.#count}`, service }
  }

  #withLanes(kind: Calling['kind'], service: Service): Calling {
    const { random } = this
    const isApi = service === 'api'
    const lanes = random.chance(0.03) ? 1 : random.pick(isApi ? [2, 4, 4, 8, 8, 16] : [2, 4, 8])
    const batch = random.maybe(isApi ? 0.15 : 0.5, random.chance(isApi ? 0.3 : 0.7) ? 'mixed' : 'by key')
    return { kind, name: `${service}${++this.#count}`, service, lanes, batch }
  }
}

function drawScenario(random: Random): WorkerScenario {
  const steps = new StepDrawer(random).pipeline()
  const outages = Array.from({ length: random.pick([0, 0, 0, 0, 1, 1, 1, 1, 1, 2]) }, () => drawOutage(random, steps))
  // The trouble of a key begins before an outage and outlasts it, so that its effect shows on both sides.
  const untilMs = Math.max(40 * SECOND, ...outages.map((outage) => outage.untilMs + MINUTE))
  const ofKeys = [0, 1].slice(outages.length).map((tenant) => drawKeyTrouble(random, steps, tenant, untilMs))
  const troubles = [...ofKeys, ...outages]
  const arrivals = [...drawQuiet(random, troubles, untilMs), ...ofKeys.flatMap((each) => drawLoad(random, steps, each))]
  return {
    seed: random.below(2 ** 30),
    hasKeys: true,
    perKey: {},
    isMerged: random.maybe(0.15, true),
    workers: random.pick([1, 1, 2, 3]),
    latencyMs: random.pick([0, 3, 20]),
    deploys: drawDeploys(random, untilMs),
    troubles,
    steps,
    messages: arrivals.sort((one, other) => one.atMs - other.atMs).map((arrival, n) => ({ n, ...arrival })),
  }
}

function drawOutage(random: Random, steps: Steps): Trouble {
  const { service } = random.pick(callersOf(steps))
  const fromMs = OUTAGE_AT_MS + random.below(5 * SECOND)
  const untilMs = fromMs + random.pick([20 * SECOND, 20 * SECOND, 40 * SECOND, 2 * MINUTE])
  return { kind: random.pick(['refuses', 'refuses', 'hangs']), service, fromMs, untilMs }
}

function drawKeyTrouble(random: Random, steps: Steps, tenant: number, untilMs: number): Trouble {
  const kind = hasSplit(steps) && random.chance(0.12) ? 'a huge upload' : random.pick(KEY_TROUBLES)
  const { service } = kind === 'poison' ? random.pick(callersOf(steps)) : ({ service: 'api' } as const)
  const laterMs = kind === 'says later' ? random.pick([SECOND, 3 * SECOND, 30 * SECOND]) : undefined
  return { kind, service, tenant, fromMs: random.pick([0, 2 * SECOND + random.below(8 * SECOND)]), untilMs, laterMs }
}

/** Quiet tenants send messages all the time, and some more just after each trouble has begun. */
function drawQuiet(random: Random, troubles: readonly Trouble[], untilMs: number): Arrival[] {
  const tenants = random.pick([1, 2, 3, 8])
  return [
    ...troubles.flatMap(({ fromMs }) => [2, 10].map((seconds) => fromMs + random.below(seconds * SECOND))),
    ...Array.from({ length: 6 }, () => random.below(untilMs)),
  ].map((atMs) => ({ atMs, tenant: FIRST_QUIET_TENANT + random.below(tenants), rows: USUAL_ROWS }))
}

/** A troubled tenant has enough work to fill a step. Unless its trouble is there from the start, some of its calls succeed first. */
function drawLoad(random: Random, steps: Steps, { kind, tenant = 0, fromMs, untilMs }: Trouble): Arrival[] {
  const lanes = callersOf(steps).map((step) => step.lanes ?? 4)
  const isLoad = kind === 'a flood' || kind === 'a huge upload'
  const calls = isLoad ? 30 * Math.min(...lanes) : random.pick([1, 2, 4]) * Math.max(...lanes)
  const isFewFiles = kind === 'a huge upload' || (!isLoad && random.chance(0.4))
  const rows = isFewFiles ? Math.max(USUAL_ROWS, calls) : USUAL_ROWS
  const burst = Array.from({ length: hasSplit(steps) ? Math.ceil(calls / rows) : calls }, () => ({
    atMs: Math.max(0, fromMs - 250),
    rows,
  }))
  const later = Array.from({ length: random.pick([0, 3]) }, () => ({ atMs: random.below(untilMs), rows: USUAL_ROWS }))
  return [...burst, ...later].map((arrival, at) => ({
    ...arrival,
    tenant,
    isPoison: (kind === 'poison' && at % 4 === 0) || undefined,
  }))
}

/** The new workers start at once, or after Docker's ten seconds. Either time is the same with and without a trouble. */
function drawDeploys(random: Random, untilMs: number): Deploy[] {
  const count = random.pick([0, 1, 1, 2])
  return Array.from({ length: count }, (_, at) => {
    const isRolling = random.chance(0.6)
    const atMs = Math.floor((at * untilMs) / count) + random.below(untilMs / count - 11 * SECOND)
    return { atMs, isRolling, gapMs: isRolling ? 0 : 10 * SECOND }
  })
}

function hasSplit(steps: Steps): boolean {
  return allOf(steps).some(({ kind }) => kind === 'split')
}

function endsInHandlers(steps: Steps): boolean {
  const last = steps.at(-1)
  return last && 'branches' in last
    ? last.branches.length === 2 && last.branches.every(endsInHandlers)
    : last?.kind === 'handler'
}

export const WORKER_SCENARIOS = new Scenarios<WorkerScenario>(drawScenario, {
  optional: ['isMerged', 'workers', 'latencyMs', 'batch', 'ordered', 'resumable', 'concurrency'],
  counts: [],
  innerOf,
  isValid: ({ messages, steps }) => messages.length > 0 && endsInHandlers(steps),
})
