/** The functions that a generated pipeline gives to its operators. Each call notes when it begins and how it ends. */
import { Writable } from 'node:stream'
import {
  BatchError,
  type Checkpoint,
  checkpoint,
  type Delivery,
  type FlowReport,
  type MappedParts,
  type Queue,
  type QueueSource,
  RetryAfter,
  SettlementUnknownError,
  type SourceOptions,
} from 'millrace'
import { BehaviorSubject, map, type Observable } from 'rxjs'
import type { Random } from '../../../support/random.ts'
import { branchOf, costOf, isPoisonFor, keyOf, type PartCounts, partsOf, passes, workFor } from './model.ts'
import type { Rate, Split, Work } from './pipeline.ts'

type Item = Delivery<string>
type SplitShape = PartCounts & Pick<Split, 'isLazy' | 'pageSize' | 'changes'>

/** The payload of a delivery, and the claim that it belongs to. */
export interface Seen {
  readonly payload: string
  readonly fence: number
  readonly attempt: number
}

type CallEvent = 'began' | 'finished' | 'failed' | 'hung' | 'aborted' | 'over quota' | 'sent back'

/** `call` counts the calls of one process. A failure and a hang name only the deliveries that are at fault. */
export type AppNote =
  | { type: CallEvent; call: number; step: string; items: Seen[]; isOutage?: true }
  | { type: 'saved'; step: string; payloads: string[] }
  /** A delivery has reached a `oneAtATime`. */
  | { type: 'lined up'; step: string; items: Seen[] }
  /** A message has left a `mapParts`. */
  | { type: 'rejoined'; step: string; items: Seen[]; results: readonly string[]; indexes: readonly number[] }
  | { type: 'reported'; report: FlowReport }
  | { type: 'stopping' }

export interface Surroundings {
  readonly random: Random
  readonly refused: Queue<string> | Queue<Uint8Array>
  /** Opens a queue that the pipeline writes to. */
  queue?(name: string): Queue<string>
  source(queue: string, options?: Pick<SourceOptions, 'signal'>): QueueSource<string>
  note(note: AppNote): void
  /** Whether the services have an outage now. */
  isDown?(): boolean
  /** Default: `delivery.fence`, which a broker lacks. */
  fenceOf?(delivery: Item): number
}

/** Passing failures and hangs end after this attempt, so that each message can end. */
const LAST_BAD_ATTEMPT = 2

class Poison extends Error {}

class WriterFailed extends Error {}

/** Whether a pipeline has ended with the error that its own way to stop causes. */
export function isOwnStop(error: unknown, signal: AbortSignal): boolean {
  return signal.aborted && (error instanceof WriterFailed || (error as Error)?.name === 'AbortError')
}

export class App {
  readonly refused: Surroundings['refused']
  readonly queue: Surroundings['queue']
  readonly source: Surroundings['source']
  readonly #random: Random
  readonly #note: Surroundings['note']
  readonly #isDown: Surroundings['isDown']
  readonly #seenOf: (delivery: Item) => Seen
  /** The payloads that each filter has sent back once. */
  readonly #requeued = new Set<string>()
  /** The current period of each step with a quota. */
  readonly #periods = new Map<string, { readonly endsAt: number; calls: number }>()
  readonly #isPaused = new BehaviorSubject(false)
  #calls = 0

  constructor({ random, refused, queue, source, note, isDown, fenceOf = ({ fence }) => fence }: Surroundings) {
    this.refused = refused
    this.queue = queue
    this.source = source
    this.#random = random
    this.#note = note
    this.#isDown = isDown
    this.#seenOf = (delivery) => ({ payload: delivery.payload, fence: fenceOf(delivery), attempt: delivery.attempt })
  }

  readonly isPoison = (error: unknown): boolean => error instanceof Poison
  readonly keyOf = ({ payload }: Item): number => branchOf('key', payload, 3)
  readonly tenantOf = ({ key }: Item): string | undefined => key
  readonly onReport = (report: FlowReport): void => this.#note({ type: 'reported', report })

  /** The concurrency of a handler that can pause. */
  lanes(count: number): Observable<number> {
    return this.#isPaused.pipe(map((isPaused) => (isPaused ? 0 : count)))
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused.next(isPaused)
  }

  map(name: string, work: Work): (payload: string, delivery: Item) => Promise<string> {
    return (payload, delivery) => this.#perform(name, work, [delivery]).then(() => `${payload}/${name}`)
  }

  mapBatch(name: string, work: Work): (payloads: string[], deliveries: Item[]) => Promise<string[]> {
    return (payloads, deliveries) =>
      this.#perform(name, work, deliveries).then(() => payloads.map((payload) => `${payload}/${name}`))
  }

  /** Makes the payload behind a `mapParts` a path again. */
  rejoin(name: string): (payload: MappedParts<string, string>, delivery: Item) => string {
    return ({ whole, parts: results, indexes }, delivery) => {
      const items = [{ ...this.#seenOf(delivery), payload: whole }]
      this.#note({ type: 'rejoined', step: name, items, results, indexes })
      return `${whole}/${name}`
    }
  }

  cost(range: NonNullable<Rate['cost']>): (value: Item | Item[]) => number {
    return (value) =>
      costOf(
        [value].flat().map(({ payload }) => payload),
        range,
      )
  }

  key(name: string, keyCount: number): (delivery: Item) => number {
    return (delivery) => {
      this.#note({ type: 'lined up', step: name, items: [this.#seenOf(delivery)] })
      return keyOf(delivery.payload, keyCount)
    }
  }

  split(name: string, work: Work, shape: SplitShape) {
    const perform = (delivery: Item): Promise<void> => this.#perform(name, work, [delivery])
    if (!shape.isLazy)
      return (_: string, delivery: Item) => perform(delivery).then(() => itemsOf(name, delivery, shape))
    // The work stands between the parts, so that it can fail while some of them are under way.
    return async function* (_: string, delivery: Item): AsyncGenerator<string | Checkpoint> {
      const items = itemsOf(name, delivery, shape)
      yield* items.splice(0, items.length / 2)
      await perform(delivery)
      yield* items
    }
  }

  filter(name: string, work: Work, otherwise: string): (delivery: Item) => Promise<boolean> {
    return async (delivery) => {
      await this.#perform(name, work, [delivery])
      const key = `${name} ${delivery.payload}`
      if (passes(name, delivery.payload) || this.#requeued.has(key)) return true
      if (otherwise !== 'requeue') return false
      this.#requeued.add(key)
      this.#note({ type: 'sent back', call: 0, step: name, items: [this.#seenOf(delivery)] })
      return false
    }
  }

  route(name: string, branches: number, isByTenant?: true): (delivery: Item) => string {
    return ({ payload }) => `to${branchOf(name, payload, branches, isByTenant)}`
  }

  /** The result of the handler is its payloads. */
  handler(name: string, work: Work): (value: Item | Item[]) => Promise<string[]> {
    return async (value) => {
      const deliveries = [value].flat()
      await this.#perform(name, work, deliveries)
      return deliveries.map(({ payload }) => payload)
    }
  }

  /** Saves a result, or an array of results, and passes it on. */
  tail(name: string, { ms = 0 }: Work): (result: unknown) => Promise<string[]> {
    return async (result) => {
      const payloads = payloadsIn(result)
      if (payloads.length === 0) return payloads
      if (ms > 0) await new Promise((resolve) => setTimeout(resolve, ms))
      this.#note({ type: 'saved', step: name, payloads })
      return payloads
    }
  }

  /** The `map` of a `toQueue`. */
  forward(name: string, work: Work): (delivery: Item) => Promise<string> {
    return (delivery) => this.#perform(name, work, [delivery]).then(() => delivery.payload)
  }

  /** The body of a loop over deliveries. */
  settle(name: string, work: Work): (delivery: Item) => Promise<unknown> {
    return (delivery) =>
      this.#perform(name, work, [delivery])
        .then(
          () => delivery.ack(),
          (error) => delivery.fail(error),
        )
        // In an outage a settlement rejects, and the lease brings the message back.
        .catch((error) => (error instanceof SettlementUnknownError ? undefined : Promise.reject(error)))
  }

  /** A loop or a writer can only leave when it has a value in its hands. So its stop begins here, not at the abort. */
  leaves(signal: AbortSignal | undefined): boolean {
    if (signal?.aborted) this.#note({ type: 'stopping' })
    return signal?.aborted === true
  }

  /** The writer fails at the first value after the abort. */
  writable(body: (value: unknown) => Promise<unknown>, signal?: AbortSignal): Writable {
    const write = (value: Item, _: string, done: (error?: Error) => void): void => {
      if (!this.leaves(signal)) return void body(value).then(() => done(), done)
      if (value.payload) this.#note({ type: 'failed', call: 0, step: 'body', items: [this.#seenOf(value)] })
      done(new WriterFailed())
    }
    return new Writable({ objectMode: true, write })
  }

  async #perform(step: string, usual: Work, deliveries: readonly Item[]): Promise<void> {
    const payloads = deliveries.map(({ payload }) => payload)
    const work = workFor(payloads, usual)
    const call = ++this.#calls
    const note = (type: CallEvent, some = deliveries): void =>
      this.#note({ type, call, step, items: some.map(this.#seenOf) })
    const isHit = ({ attempt }: Item, share = 0): boolean => attempt <= LAST_BAD_ATTEMPT && this.#random.chance(share)
    note('began')
    const waitMs = this.#takeQuota(step, work)
    if (waitMs > 0) {
      note('over quota')
      throw new RetryAfter(waitMs)
    }
    const hangs = deliveries.every((each) => isHit(each, 1)) && this.#random.chance(work.hangs ?? 0)
    if (hangs) note('hung')
    const ms = hangs ? Number.POSITIVE_INFINITY : this.#durationOf(work)
    try {
      await wait(ms, work.heedsSignal && deliveries[0]?.signal)
    } catch (error) {
      note('aborted')
      throw error
    }
    if (work.canBeDown && this.#isDown?.()) {
      this.#note({ type: 'failed', call, step, items: deliveries.map(this.#seenOf), isOutage: true })
      throw new Error('an outage')
    }
    const poisoned = deliveries.filter(({ payload }) => isPoisonFor(step, payload, usual))
    const failing = poisoned.length > 0 ? poisoned : deliveries.filter((each) => isHit(each, work.fails))
    if (failing.length === 0) return note('finished')
    note('failed', failing)
    const error = poisoned.length > 0 ? new Poison('poison') : new Error('a passing failure')
    throw work.namesFailures ? new BatchError(error, { failed: failing }) : error
  }

  #durationOf({ ms = 0, isSteady }: Work): number {
    return isSteady ? ms : this.#random.below(ms + 1)
  }

  /** Counts a call. Returns 0 if the quota allows it, or else the time until the next period. */
  #takeQuota(step: string, { quota }: Work): number {
    if (!quota) return 0
    const [now, last] = [Date.now(), this.#periods.get(step)]
    const period = last && now < last.endsAt ? last : { endsAt: now + quota.perMs, calls: 0 }
    this.#periods.set(step, period)
    return ++period.calls <= quota.calls ? 0 : period.endsAt - now
  }
}

function itemsOf(name: string, delivery: Item, shape: SplitShape): (string | Checkpoint)[] {
  const { pageSize, changes } = shape
  const parts = partsOf(name, delivery.payload, shape)
  const arranged = (page: string[]): string[] => (changes && delivery.deliveryCount === 2 ? page.reverse() : page)
  if (!pageSize) return arranged(parts)
  const items: (string | Checkpoint)[] = []
  for (let from = Number(delivery.cursor ?? 0); from < parts.length; from += pageSize)
    items.push(...arranged(parts.slice(from, from + pageSize)), checkpoint(from + pageSize))
  return items
}

/** `mergeMapSettled` wraps a result in an object, and `bufferTime` in an array. */
function payloadsIn(result: unknown): string[] {
  if (typeof result === 'string') return [result]
  if (Array.isArray(result)) return result.flatMap(payloadsIn)
  return result ? payloadsIn((result as { value?: unknown }).value) : []
}

async function wait(ms: number, signal: AbortSignal | undefined): Promise<void> {
  signal?.throwIfAborted()
  if (ms === 0) return
  await new Promise<void>((resolve, reject) => {
    const timer = Number.isFinite(ms) ? setTimeout(resolve, ms) : undefined
    signal?.addEventListener('abort', () => {
      clearTimeout(timer)
      reject(signal.reason)
    })
  })
}
