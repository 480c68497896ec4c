/**
 * Keeps the write calls (*changes*) of one queue in order at the store, even if some requests fail and are retried.
 * `call-order.ts` hands each change to this class once it may start.
 *
 *     flowing ──a try fails or stays silent──▶ stalled ──the first change is answered──▶ flowing
 *
 * While flowing, each change is sent immediately. Its request includes the sequence number of the previous change, so
 * the store can refuse it if the previous request was lost. While stalled, only the oldest pending change is retried.
 * Once the store has answered that change, all others are sent again.
 */
import { waitAtMost } from '../../contract/runtime/clock.ts'
import { CALL_BOUND_MS, type CallContext, NO_CONTEXT, StoreCall, timeUpError, type Verb } from './store-call.ts'

/** The pending write calls of one queue, as a doubly linked list. */
export class OrderedCalls {
  readonly context: CallContext
  last: OrderedCall<unknown> | undefined
  isStalled = false
  /** Incremented whenever a request fails or gets no response in time. */
  stalls = 0
  /** When a write call last timed out. It is reset when the store answers any write call. */
  gaveUpAt = Number.NEGATIVE_INFINITY
  #hasLongWaits = false

  constructor(context: CallContext) {
    this.context = context
  }

  send<R>(verb: Verb<R>, boundMs: number, signal?: AbortSignal): Promise<R> {
    this.#hasLongWaits ||= boundMs > CALL_BOUND_MS
    const change = new OrderedCall(this, verb, boundMs)
    change.waitInLine()
    change.send()
    if (signal) change.endOn(signal)
    return change.answer
  }

  /**
   * Rejects all pending write calls. It starts with the newest, because rejecting the oldest would cause the next one
   * to be sent.
   */
  giveUp(error: Error): void {
    while (this.last) this.last.giveUp(error)
  }

  /**
   * Resolves when the write call `last` and all earlier ones have finished.
   *
   * One of them may be an enqueue with `waitForStoreMs`, which can wait through a much longer outage than this caller
   * should. In that case, this rejects if the store is still not responding after `boundMs`.
   */
  async whenEnded(boundMs = CALL_BOUND_MS, last = this.last): Promise<void> {
    const { clock, hints } = this.context
    let hasEnded = false
    const ended = untilEnded(last).then(() => {
      hasEnded = true
    })
    if (!this.#hasLongWaits) return await ended
    await waitAtMost(clock, Math.max(0, boundMs), ended)
    while (!hasEnded && !this.isStalled) await waitAtMost(clock, CALL_BOUND_MS, ended)
    if (hasEnded) return
    this.gaveUpAt = clock.now()
    throw timeUpError(hints.outage)
  }
}

/**
 * Waits for a write call and all earlier ones. It awaits each of them, because a call that times out can finish before
 * earlier calls do.
 */
async function untilEnded(last: OrderedCall<unknown> | undefined): Promise<void> {
  for (let change = last; change; change = change.before) await change.answer.catch(() => {})
}

class OrderedCall<T> extends StoreCall<T> {
  static override readonly specimen: unknown = new this(new OrderedCalls(NO_CONTEXT), async () => {}, 0)
  readonly #orderedCalls: OrderedCalls
  #before: OrderedCall<unknown> | undefined
  #behind: OrderedCall<unknown> | undefined
  /**
   * Whether the last request told the store to apply it only after a previous write. If so, it may have failed merely
   * because that previous write had not arrived.
   */
  #wasBehind = false
  #isSuspended = false

  constructor(orderedCalls: OrderedCalls, verb: Verb<T>, boundMs: number) {
    super(orderedCalls.context, verb, boundMs)
    this.#orderedCalls = orderedCalls
    this.#before = orderedCalls.last
    orderedCalls.last = this as OrderedCall<unknown>
    if (this.#before) this.#before.#behind = orderedCalls.last
  }

  get before(): OrderedCall<unknown> | undefined {
    return this.#before
  }

  override send(): void {
    if (this.#before && this.#orderedCalls.isStalled) this.suspend()
    else this.#sendNow()
  }

  #sendNow(): void {
    const before = this.#before
    this.#wasBehind = before !== undefined
    this.#isSuspended = false
    if (!before) super.send()
    else {
      const { session, seq, floor } = this.token
      super.send({ session, seq, floor, after: before.token.seq })
    }
  }

  protected override suspend(): void {
    this.#isSuspended = true
    super.suspend()
  }

  protected override resend(): void {
    this.#stall()
    if (this.#before) this.suspend()
    else super.resend()
  }

  protected override backOff(error: Error): void {
    this.#stall()
    if (this.#wasBehind) this.send()
    else super.backOff(error)
  }

  protected override onEnd(isAnswered: boolean): void {
    const orderedCalls = this.#orderedCalls
    const before = this.#before
    const behind = this.#behind
    // Unlink this call. If the caller keeps the call's error, that error may keep this object in memory, and through
    // `#behind` all later calls too.
    this.#behind = undefined
    if (before) before.#behind = behind
    if (behind) behind.#before = before
    else orderedCalls.last = before
    if (isAnswered) orderedCalls.gaveUpAt = Number.NEGATIVE_INFINITY
    else if (!this.signal?.aborted) orderedCalls.gaveUpAt = orderedCalls.context.clock.now()
    if (before || !orderedCalls.isStalled) return
    orderedCalls.isStalled = !isAnswered && behind !== undefined
    if (orderedCalls.isStalled) this.#sendTwo(behind)
    else for (let next = behind; next; next = next.#behind) next.send()
  }

  /**
   * Sends the next two waiting write calls, after the oldest call has timed out during an outage. Sending only one
   * would not be enough. In a backlog of calls that each have a timeout, the oldest is always about to time out, so its
   * response would never arrive in time.
   */
  #sendTwo(first: OrderedCall<unknown> | undefined): void {
    let count = 0
    for (let next = first; next && count < 2; next = next.#behind) {
      if (!next.#isSuspended) continue
      next.#sendNow()
      count += 1
    }
  }

  #stall(): void {
    this.#orderedCalls.isStalled = true
    this.#orderedCalls.stalls += 1
  }
}
