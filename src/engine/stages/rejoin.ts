/**
 * The end of `mapParts`: it takes the parts that leave the inner pipeline, and passes each message on when its parts are done.
 *
 *     split ──parts──▶ the inner pipeline ──results──▶ Rejoin ──whole messages──▶ handover
 *
 * The inner pipeline bounds the open messages. As many finished messages may wait for the next step, because one large batch can finish
 * them all at once. Beyond that, the split takes no new message.
 */
import { LimitError, PipelineError } from '../../contract/errors.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { Reader } from '../async/reader.js'
import { ACK } from '../claims/commands.js'
import { type DeliveryHandle, deliveriesOf } from '../claims/delivery.js'
import { fail, queueForAll } from '../claims/failure.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { indexesOf } from '../claims/place.js'
import { NO_BORDER } from '../consumer/border.js'
import type { Scope } from '../consumer/scope.js'
import type { BaseFlow } from '../flow/flow.js'
import { type Feeder, Handover } from './handover.js'
import { Upstream } from './upstream.js'

type Item = DeliveryHandle<unknown>

interface PartResult {
  /** The index of the part, and then those of the splits inside the inner pipeline. */
  readonly indexes: readonly number[]
  readonly payload: unknown
}

export class Rejoin implements Feeder {
  readonly handover: Handover
  readonly source: Reader<unknown>
  readonly #upstream: Upstream
  readonly #maxResults: number
  /** The results so far of each message whose parts have not all ended. */
  readonly #open = new Map<HeldClaim, PartResult[]>()
  #maxOpen = 1
  /** How many finished messages wait for the next step. */
  #waiting = 0
  #room: Deferred<void> | undefined
  #state: 'idle' | 'running' | 'ending' | 'left' = 'idle'

  /** `innerOf` builds the split and the inner pipeline. */
  constructor(innerOf: (rejoin: Rejoin) => BaseFlow<unknown>, scope: Scope, maxResults: number) {
    const inner = innerOf(this)
    this.#maxResults = maxResults
    this.#upstream = new Upstream(scope, { stage: 'mapParts', lanes: 1, step: undefined }, () => this.#passEndOn())
    this.handover = new Handover(inner.clock, this.#upstream.throttlesBehind, this)
    // A handler inside acks no message, so the operators after `mapParts` are not its tail.
    this.source = inner.read(this.#upstream.scope.with({ border: { ...NO_BORDER, onClosed: scope.border.onClosed } }))
  }

  /** Call it before a message is split. Returns the function to call when its parts are done. */
  begin(whole: Item): () => void {
    const { held } = whole
    const results: PartResult[] = []
    this.#open.set(held, results)
    this.#maxOpen = Math.max(this.#maxOpen, this.#open.size)
    void held.whenOver().then(() => this.#open.delete(held) && this.#passEndOn())
    return () => {
      this.#open.delete(held)
      results.sort(byIndexes)
      const [parts, indexes] = [results.map(({ payload }) => payload), results.map(({ indexes }) => indexes[0])]
      results.length = 0
      void this.#passOn(whole.with({ whole: whole.payload, parts, indexes }))
    }
  }

  /** Fulfils when the split may take another message. */
  async whenRoom(): Promise<void> {
    while (this.#waiting >= this.#maxOpen) {
      this.#room ??= deferred()
      await this.#room.promise
    }
  }

  onChange(): void {
    if (this.#state !== 'idle') return
    this.#state = 'running'
    this.#collect().catch((error) => this.return({ error }))
  }

  async return(end?: { readonly error: unknown }): Promise<void> {
    this.#state = 'left'
    this.#upstream.stop()
    // Stops before it releases. Otherwise a pending `next()` would claim the messages again.
    const returning = this.source.return()
    this.handover.abort(end)
    await returning
  }

  async #collect(): Promise<void> {
    for (let next = await this.source.next(); !next.done; next = await this.source.next())
      for (const part of deliveriesOf(next.value)) if (!part.settled) this.#take(part)
    if (this.#state === 'running') this.#state = 'ending'
    this.#passEndOn()
  }

  #take(given: Item): void {
    const part = this.#upstream.withPolicies(given)
    let whole = part.held.parent
    while (whole && !this.#open.has(whole)) whole = whole.parent
    if (!whole) {
      part.held.release()
      throw new PipelineError('the pipeline inside mapParts() must emit only the parts that it gets')
    }
    if (!part.tryDeliver()) return
    const results = this.#open.get(whole) as PartResult[]
    const count = results.push({ indexes: indexesOf(part.held, whole), payload: part.payload })
    if (count <= this.#maxResults) return void part.held.settle(ACK)
    // Another attempt would do all that work again, and end in the same way.
    const error = new LimitError('maxResults', this.#maxResults, count)
    void fail(part, error, { kind: 'dead-letter', to: part.policies.exhaustedTo ?? queueForAll(part) })
  }

  async #passOn(whole: Item): Promise<void> {
    this.#waiting += 1
    await this.handover.put(whole)
    this.#waiting -= 1
    this.#room?.resolve()
    this.#room = undefined
    this.#passEndOn()
  }

  #passEndOn(): void {
    if (this.#open.size > 0) return
    if (this.#state === 'ending') this.handover.complete()
    else if (this.#upstream.isExhausted) this.handover.onExhausted(this.#upstream)
  }
}

function byIndexes({ indexes: one }: PartResult, { indexes: other }: PartResult): number {
  const at = one.findIndex((index, depth) => index !== other[depth])
  return at < 0 ? one.length - other.length : (one[at] as number) - (other[at] ?? -1)
}
