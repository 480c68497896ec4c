/**
 * A scenario is plain data: the workload, the network, the processes and the faults. A seed draws it, and fast-check shrinks it.
 *
 * Each process has a seed of its own. So the other processes keep their choices when shrinking leaves one out.
 */
import * as fc from 'fast-check'
import { ACTS, AGEINGS, FACES_WITH_PREFETCH, PLAN_FIELDS, type Plan, some } from '../workload/plan.ts'
import type { FaultKind } from './network.ts'

/** `start`, `life` and `at` are percentages of the storm. */
export interface Scenario {
  readonly plan: Plan
  /** How long processes start, and faults come. */
  readonly stormMs: number
  readonly isOrdered: boolean
  readonly latencyMs: number
  /** Counts only without faults, because an outage loses hints. */
  readonly hasExactHints: boolean
  readonly noise: readonly { readonly kind: 'loss' | 'lateness' | 'hintLoss'; readonly share: number }[]
  readonly producers: readonly (Host & { readonly calls: number })[]
  readonly workers: readonly (Host & { readonly start: number; readonly life: number; readonly consumers: number })[]
  readonly finisher: Host & { readonly start: number }
  /** `target` counts through the processes. */
  readonly faults: readonly {
    readonly kind: FaultKind
    readonly at: number
    readonly ms: number
    readonly target: number
  }[]
  /** The worst instant for a stop, a cancel or a fault is that of a claim or a closure. Each aim meets this share of them. */
  readonly aims: readonly { readonly kind: FaultKind | 'stop' | 'cancel'; readonly share: number }[]
  /** The share of workers whose link breaks for good before their stop. Their processes must end all the same. */
  readonly stranded: number
  /** The share of quick closures whose checkpoint the network holds back. */
  readonly lateCheckpoints: number
}

export interface Host {
  readonly seed: number
  readonly clockOffsetMs: number
}

const percent = fc.nat(100)
const host = { seed: fc.noShrink(fc.integer()), clockOffsetMs: fc.constantFrom(0, 0, 90_000, -90_000) }
const worker = fc.record({ ...host, start: percent, life: percent, consumers: fc.constantFrom(1, 1, 2) })
const NOISES = [
  { kind: 'loss', share: 0.01 },
  { kind: 'loss', share: 0.1 },
  { kind: 'lateness', share: 0.01 },
  { kind: 'lateness', share: 0.1 },
  { kind: 'hintLoss', share: 0.2 },
  { kind: 'hintLoss', share: 1 },
] as const

function aims(...kinds: Scenario['aims'][number]['kind'][]): fc.Arbitrary<Scenario['aims']> {
  const aim = fc.record({ kind: fc.constantFrom(...kinds), share: fc.constantFrom(0.05, 0.3) })
  return fc.uniqueArray(aim, { selector: ({ kind }) => kind, maxLength: 3 })
}

function faults(...kinds: FaultKind[]): fc.Arbitrary<Scenario['faults']> {
  const ms = fc.oneof(fc.nat(200), fc.nat(15_000))
  return fc.array(fc.record({ kind: fc.constantFrom(...kinds), at: percent, ms, target: fc.nat(20) }), { maxLength: 6 })
}

const CALM: { readonly [Field in keyof Scenario]: fc.Arbitrary<Scenario[Field]> } = {
  plan: fc.record(PLAN_FIELDS),
  stormMs: fc.constantFrom(300, 3_000, 20_000),
  isOrdered: fc.boolean(),
  latencyMs: fc.constantFrom(1, 5, 40),
  hasExactHints: fc.boolean(),
  noise: fc.constant([]),
  producers: fc.array(fc.record({ ...host, calls: fc.nat(25) }), { minLength: 1, maxLength: 2 }),
  workers: fc.array(worker, { maxLength: 6 }),
  finisher: fc.record({ ...host, start: fc.constantFrom(200, 100, 50, 0) }),
  faults: fc.constant([]),
  aims: aims('stop', 'cancel'),
  stranded: fc.constant(0),
  lateCheckpoints: fc.constant(0),
}

/** Outages on a network that is otherwise sound. Only here can the checker say by when a cancel must reach its handler. */
const OUTAGES = {
  ...CALM,
  hasExactHints: fc.constant(false),
  faults: faults('cut', 'silence', 'kill'),
  aims: aims('stop', 'cancel', 'cut', 'silence'),
  stranded: fc.constantFrom(0, 0.3),
}

const STORM = {
  ...OUTAGES,
  noise: some(NOISES, 0),
  faults: faults('cut', 'silence', 'kill', 'freeze'),
  aims: aims('stop', 'cancel', 'cut', 'silence', 'freeze', 'kill'),
}

/** Long leases and long handlers, so that no renewal and no end of a handler hides a cancel that the consumer has missed. */
const CANCELS = {
  ...OUTAGES,
  plan: fc.record({ ...PLAN_FIELDS, leases: fc.constant([30_000]), deeds: fc.constant(['wait'] as const) }),
  stormMs: fc.constant(20_000),
  latencyMs: fc.constant(40),
  // The first claim of a worker races with its subscription to hints.
  workers: fc.array(worker, { minLength: 5, maxLength: 8 }),
  aims: aims('cut', 'silence').map((others) => [{ kind: 'cancel', share: 0.8 } as const, ...others]),
}

/** A backlog of slow work, and no setting that turns `prefetch` off. So messages wait for a lane when a pause begins. */
const PAUSES = {
  ...CALM,
  plan: fc.record({
    ...PLAN_FIELDS,
    maxDeliveries: fc.constant(5),
    maxClaimed: fc.constant(null),
    rate: fc.constant(null),
    timeoutMs: fc.constant(null),
    waitMs: fc.constant(3_000),
    faces: some(FACES_WITH_PREFETCH),
    deeds: fc.constant(['wait'] as const),
    verbs: fc.constant(['batch', 'pause'] as const),
  }),
  stormMs: fc.constant(20_000),
  producers: fc.tuple(fc.record({ ...host, calls: fc.integer({ min: 10, max: 20 }) })),
  workers: fc.array(fc.record({ ...host, start: fc.nat(20), life: fc.constant(100), consumers: fc.constant(1) }), {
    minLength: 1,
    maxLength: 3,
  }),
  finisher: fc.record({ ...host, start: fc.constant(200) }),
  aims: aims('cancel'),
}

const KINDS: fc.Arbitrary<Scenario> = fc.oneof(
  { arbitrary: fc.record(CALM), weight: 1 },
  { arbitrary: fc.record(PAUSES), weight: 1 },
  { arbitrary: fc.record(OUTAGES), weight: 2 },
  { arbitrary: fc.record(STORM), weight: 5 },
  { arbitrary: fc.record(CANCELS), weight: 1 },
)

/** Three in five of the queues whose keys take turns also have ageing. */
export const SCENARIOS: fc.Arbitrary<Scenario> = fc.tuple(KINDS, AGEINGS).map(([scenario, ageing]) => {
  const { plan } = scenario
  return ageing && (plan.perKey || plan.rate?.perKey) ? { ...scenario, plan: { ...plan, ageing } } : scenario
})

/** Workers that overlap, and short leases. So a run often changes hands while its former holder still acts. */
const RUNS = {
  plan: fc.record(PLAN_FIELDS).chain((plan) =>
    some(ACTS).map(
      (acts): Plan => ({
        ...plan,
        acts,
        hasRuns: true,
        hasSchedule: false,
        leases: [600],
        deeds: ['rush'],
        verbs: [],
      }),
    ),
  ),
  stormMs: fc.constantFrom(3_000, 10_000),
  producers: fc.tuple(fc.record({ ...host, calls: fc.integer({ min: 5, max: 25 }) })),
  workers: fc.array(fc.record({ ...host, start: fc.nat(30), life: fc.nat(200), consumers: fc.constant(1) }), {
    minLength: 2,
    maxLength: 5,
  }),
}

export const RUN_SCENARIOS: fc.Arbitrary<Scenario> = fc.oneof(
  { arbitrary: fc.record({ ...CALM, ...RUNS }), weight: 1 },
  { arbitrary: fc.record({ ...STORM, ...RUNS, lateCheckpoints: fc.constantFrom(0, 0.3) }), weight: 5 },
)
