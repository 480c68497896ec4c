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

/** The pending changes of one queue, as a doubly linked list. */
export class OrderedCalls {
  readonly context: CallContext
  last: OrderedCall<unknown> | undefined
  isStalled = false
  /** Incremented whenever a request fails or gets no response in time. */
  stalls = 0
  /** When a change last timed out. Reset when the store answers any change. */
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

  /** Rejects all pending changes. Starts with the last, because rejecting the first would send the next one. */
  giveUp(error: Error): void {
    while (this.last) this.last.giveUp(error)
  }

  /**
   * Resolves when `last` and all earlier changes have finished. An enqueue with `waitForStoreMs` may wait much longer
   * than this caller may. Behind such an enqueue, this rejects if the changes are still stalled after `boundMs`.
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
 * Waits for a change and all earlier ones. It checks each, because a change that gives up can finish before its
 * predecessors.
 */
async function untilEnded(last: OrderedCall<unknown> | undefined): Promise<void> {
  for (let change = last; change; change = change.before) await change.answer.catch(() => {})
}

class OrderedCall<T> extends StoreCall<T> {
  static override readonly specimen: unknown = new this(new OrderedCalls(NO_CONTEXT), async () => {}, 0)
  readonly #orderedCalls: OrderedCalls
  #before: OrderedCall<unknown> | undefined
  #behind: OrderedCall<unknown> | undefined
  /** Whether the last request named a previous change, and so may have failed only because that change was missing. */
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
    // Unlink this call. An error that the caller keeps may keep it alive, and through the link all later calls too.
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
   * Sends the first two changes that wait, in place of one that has given up. Behind a backlog of callers with a
   * timeout, the first change is always about to give up. So single tries would never get their answer in time.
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
