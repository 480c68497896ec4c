/**
 * Counts the acked messages that wait for their handler, as under `autoAck` in a `delay`. Their owner,
 * `../claims/settled-work.ts`, waits for them, and warns if a cancel drops some.
 *
 * Each message counts at the last operator that has got it. That operator may also have dropped the message, as
 * `filter` does. So a count matters only while its operator has a timer, an inner Observable or a buffer.
 */
import type { Subscription } from 'rxjs'
import type { HeldClaim } from '../claims/held-claim.js'
import type { AckedBuffer, SettledWork } from '../claims/settled-work.js'
import { type Link, ScopedSubscriber } from './subscribers.js'
import { waitAt } from './waits.js'
import { beforeCut, hasBuffered, isOpen, surplusOf } from './wiring.js'

/** The buffers of one subscription to a flow. */
export class AckedBuffers {
  /** By the operator's input, and then by the owner, because a `merge` may join several consumers. */
  readonly #buffers = new WeakMap<Link, WeakMap<SettledWork, OperatorBuffer>>()

  /** `hasHandler` says whether the pipeline has shown a handler. Without one, the code in an operator may be the work itself. */
  constructor(readonly hasHandler: () => boolean) {}

  /** The first subscriber of this chain gets an acked message. */
  add(held: HeldClaim, chain: readonly Link[]): void {
    if (held.buffer?.isDropped) return
    const input = chain[0] as Link
    const ofInput = this.#buffers.get(input) ?? new WeakMap<SettledWork, OperatorBuffer>()
    let buffer = ofInput.get(held.settledWork)
    if (!buffer || buffer.isDropped) {
      buffer = new OperatorBuffer(chain, held.settledWork, this.hasHandler)
      this.#buffers.set(input, ofInput.set(held.settledWork, buffer))
    }
    held.moveTo(buffer)
    buffer.enter()
  }
}

class OperatorBuffer implements AckedBuffer {
  isDropped = false
  #count = 0
  #hasPassedOn = false
  /** The end of the operator's present wait. Finding it costs as much as the operator holds. */
  #until: Subscription | undefined
  #isWatchingOutput = false
  #stopListening: (() => void) | undefined

  constructor(
    readonly chain: readonly Link[],
    readonly owner: SettledWork,
    readonly hasHandler: () => boolean,
  ) {}

  awaitNext(): boolean {
    if (this.#size === 0) return false
    if (this.#until && !this.#until.closed) return true
    this.#until = this.#findWait()
    this.#until?.add(() => this.owner.onChange())
    return this.#until !== undefined
  }

  awaitEnd(): boolean {
    if (!waitAt(this.chain) && !this.#isFilled) return false
    if (!this.#isWatchingOutput) this.chain[1]?.add(() => this.owner.onChange())
    this.#isWatchingOutput = true
    return true
  }

  enter(): void {
    if (this.#count++ > 0) return
    this.owner.buffers.add(this)
    this.#stopListening = this.#dropAtCut()
  }

  leave(): void {
    this.#hasPassedOn = true
    if (this.#count > 0 && --this.#count === 0) this.#remove()
  }

  clear(): void {
    this.#count = 0
    this.#remove()
  }

  /** `completing`: this subscriber completes, by the end of its input or by `takeUntil`. */
  drop(completing?: Link): void {
    const input = this.chain[0] as Link
    const until = this.#findWait()
    // An operator that completes by itself waits for nothing else.
    const isWaiting = until !== undefined && until !== completing
    const holdsMessages = input instanceof ScopedSubscriber || isWaiting || (this.hasHandler() && this.#isFilled)
    if (holdsMessages && this.#size > 0) {
      this.isDropped = true
      this.owner.onDropped(this.#size, () => !isOpen(this.chain.at(-1)))
    }
    // An error cuts each subscriber in turn. From the second on, even a `filter` would look as if it held its input back.
    if (this.isDropped || !completing) this.clear()
  }

  /** An operator that passes no delivery on, such as `mergeMap(work)`, is done with one for each value that it has emitted. */
  get #size(): number {
    return this.#hasPassedOn ? this.#count : Math.max(0, Math.min(this.#count, surplusOf(this.chain)))
  }

  get #isFilled(): boolean {
    const [input] = this.chain
    return isOpen(input) && hasBuffered(input)
  }

  /** Steps of Millrace hold their messages until they have left, which may be long after their input has completed. */
  #dropAtCut(): () => void {
    const [input] = this.chain
    if (!(input instanceof ScopedSubscriber)) return beforeCut(this.chain, (completing) => this.drop(completing))
    const drop = (): void => this.drop()
    input.reading.add(drop)
    return () => input.reading.remove(drop)
  }

  #findWait(): Subscription | undefined {
    const wait = waitAt(this.chain)
    return wait && (!wait.isUserCode || this.hasHandler()) ? wait.until : undefined
  }

  #remove(): void {
    this.#stopListening?.()
    this.owner.buffers.delete(this)
    this.owner.onChange()
  }
}
