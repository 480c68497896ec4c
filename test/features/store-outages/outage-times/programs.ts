/** Draws the calls of a producer, and an outage of its store. */
import * as fc from 'fast-check'
import type { EnqueueOptions } from 'millrace'

type Waiting = 'ready' | 'delayed'

export type Call = { readonly at: number } & (
  | { readonly verb: 'enqueue'; readonly options: EnqueueOptions }
  | { readonly verb: 'cancel'; readonly options: { readonly id: string; readonly key?: undefined } }
  | { readonly verb: 'pause' | 'resume'; readonly options: { readonly key?: string } }
  | { readonly verb: 'purge'; readonly options: { readonly key?: string; readonly state?: Waiting } }
)

export interface Outage {
  readonly kind: 'fail-request' | 'drop-request' | 'fail-reply' | 'drop-reply'
  readonly beginsAt: number
  readonly endsAt: number
}

export interface Program {
  /** In the order of their instants. The producer awaits none of them. */
  readonly calls: readonly Call[]
  readonly outage: Outage
  /** Whether the producer's queue object has reached its store before the first call. */
  readonly isOpen: boolean
  readonly whenExpired: 'drop' | 'dead-letter'
  readonly workerStartsAt: number
  /** An operator lifts all pauses at this instant, when all calls have ended. */
  readonly resumesAt: number
  readonly endsAt: number
}

const MAX_DELAY_MS = 60_000

const id = fc.constantFrom('x', 'x', 'y')
const key = fc.constantFrom('anna', 'anna', 'ben')
const someOf = (fields) => fc.record(fields, { requiredKeys: [], noNullPrototype: true })
const maybe = (field) => fc.oneof(fc.constant({}), field)
const call = (weight, verb, options) => ({ weight, arbitrary: options.map((drawn) => ({ verb, options: drawn })) })

const enqueueOptions = fc
  .tuple(
    maybe(fc.record({ id, ifExists: fc.constantFrom('keep', 'replace', 'again') })),
    someOf({ key }),
    maybe(fc.record({ delayMs: fc.constantFrom(10, 1_000, 3_000, 8_000, 20_000, MAX_DELAY_MS) })),
    maybe(fc.record({ ttlMs: fc.constantFrom(10, 1_000, 4_000, 15_000, 600_000) })),
  )
  .map((parts) => Object.assign({}, ...parts))

const anyCall = fc.oneof(
  call(12, 'enqueue', enqueueOptions),
  call(2, 'cancel', fc.record({ id })),
  call(1, 'pause', maybe(fc.record({ key }))),
  call(1, 'resume', maybe(fc.record({ key }))),
  call(1, 'purge', someOf({ key, state: fc.constantFrom('ready', 'delayed') })),
)

const calls = fc
  .array(fc.tuple(fc.constantFrom(0, 0, 1, 700, 3_000, 14_000), anyCall), { minLength: 1, maxLength: 10, size: 'max' })
  .map((drawn) => {
    let at = 1_000
    return drawn.map(([gapMs, each]) => {
      at += gapMs
      return { ...each, at }
    })
  })

export const programs: fc.Arbitrary<Program> = fc
  .record({
    calls,
    kind: fc.constantFrom('fail-request', 'fail-request', 'drop-request', 'drop-request', 'fail-reply', 'drop-reply'),
    beginsAt: fc.constantFrom(500, 500, 500, 1_500, 5_500),
    // Most outages end soon after the last call, because a cancel, a pause and a purge wait only for 10 s.
    endsAfterMs: fc.oneof(fc.nat(9_000), fc.nat(9_000), fc.constantFrom(-6_000, 12_000, 60_000)),
    isOpen: fc.boolean(),
    whenExpired: fc.constantFrom('drop', 'dead-letter'),
    workerStartsAt: fc.constantFrom(0, 0, 0, 25_000, 50_000),
  })
  .map(({ kind, beginsAt, endsAfterMs, ...program }) => {
    const lastCallAt = program.calls.at(-1).at
    const endsAt = Math.max(beginsAt + 100, lastCallAt + endsAfterMs)
    const resumesAt = Math.max(lastCallAt, endsAt) + 20_000
    return { ...program, outage: { kind, beginsAt, endsAt }, resumesAt, endsAt: resumesAt + MAX_DELAY_MS }
  })
