/**
 * Keeps the store calls that change a queue in their order, although any try may fail.
 *
 *     flowing ──a try fails or stays silent──▶ stalled ──the first change is answered──▶ flowing
 *
 * While the changes flow, each is sent at once. Its token names the change before it, so that the store does not let it
 * overtake one that was lost. While they are stalled, only the first is tried. After its answer all others are sent again.
 */
import { type CallContext, NO_CONTEXT, StoreCall, type Verb } from './store-call.js'

/** The changes that have not ended, as a list that is linked in both directions. */
export class OrderedCalls {
  last: OrderedCall<unknown> | undefined
  isStalled = false
  /** Rises whenever a try fails or stays silent. */
  stalls = 0
  /** When a change has last given up. An answer takes that back. */
  gaveUpAt = Number.NEGATIVE_INFINITY

  constructor(readonly context: CallContext) {}

  send<R>(verb: Verb<R>, boundMs: number): Promise<R> {
    const change = new OrderedCall(this, verb, boundMs)
    change.waitInLine()
    change.send()
    return change.answer
  }

  /** Fulfils when the changes so far have ended. */
  whenEnded(): Promise<unknown> {
    const answers: Promise<unknown>[] = []
    for (let change = this.last; change; change = change.before) answers.push(change.answer)
    return Promise.allSettled(answers)
  }
}

class OrderedCall<T> extends StoreCall<T> {
  static override readonly specimen: unknown = new this(new OrderedCalls(NO_CONTEXT), async () => {}, 0)
  readonly #orderedCalls: OrderedCalls
  #before: OrderedCall<unknown> | undefined
  #behind: OrderedCall<unknown> | undefined
  /** The last try named a change before it, and may have failed only for that reason. */
  #wasBehind = false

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
    const before = this.#before
    this.#wasBehind = before !== undefined
    if (!before) super.send()
    else if (this.#orderedCalls.isStalled) this.suspend()
    else {
      const { session, seq, floor } = this.token
      super.send({ session, seq, floor, after: before.token.seq })
    }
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
    if (before) before.#behind = behind
    if (behind) behind.#before = before
    else orderedCalls.last = before
    orderedCalls.gaveUpAt = isAnswered ? Number.NEGATIVE_INFINITY : orderedCalls.context.clock.now()
    if (before || !orderedCalls.isStalled) return
    orderedCalls.isStalled = !isAnswered && behind !== undefined
    for (let next = behind; next; next = orderedCalls.isStalled ? undefined : next.#behind) next.send()
  }

  #stall(): void {
    this.#orderedCalls.isStalled = true
    this.#orderedCalls.stalls += 1
  }
}
