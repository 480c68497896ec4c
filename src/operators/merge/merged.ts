/**
 * Reads all sources of a `merge` at the same time, and gives each free lane to the source whose turn it is.
 *
 * Each source gets every request of the lanes, because the others may be empty. The throttles of the branches see to it that
 * together they claim no more than was requested.
 */
import type { Clock } from '../../contract/clock.js'
import { Channel } from '../../engine/async/channel.js'
import { eachOf, type Reader, type Result } from '../../engine/async/reader.js'
import { cancelled, onAbort } from '../../engine/async/signals.js'
import { assertDelivery, type DeliveryHandle } from '../../engine/claims/delivery.js'
import type { Claimant, ClaimThrottle } from '../../engine/consumer/throttles.js'
import { Branch, type Share } from './branch.js'

/** Sums of fractions such as 1/3 are not exact. Turns that differ by less are equal. */
const ROUNDING = 1e-9

export class Merged implements Reader<DeliveryHandle<unknown>> {
  readonly #branches: Branch[] = []
  readonly #deliveries = new Channel<DeliveryHandle<unknown>>()
  #willAssign = false
  #end: { readonly error?: unknown } = {}
  #forgetSignal: (() => void) | undefined
  readonly #stepMs: number | undefined
  /** A source that has not claimed yet counts as being as old as the first message of the merge. */
  #firstSince: number | undefined
  #hasAssigned = false

  /** With `stepMs`, so much waiting is worth one level of priority. */
  constructor(
    readonly clock: Clock,
    stepMs: number | undefined,
  ) {
    this.#stepMs = stepMs
  }

  get hasCredit(): boolean {
    return this.#branches.some(({ reader }) => reader.hasCredit)
  }

  add(read: (throttle: ClaimThrottle) => Reader<unknown>, share: Share): void {
    this.#branches.push(new Branch(read, share, () => this.#assignLanesSoon()))
  }

  /** At an abort, stops all sources and fails. */
  stopAt(signal: AbortSignal | undefined): void {
    this.#forgetSignal = onAbort(signal, () => void this.#fail(cancelled(signal)))
  }

  next(): Promise<Result<DeliveryHandle<unknown>>> {
    const delivery = this.#deliveries.next()
    this.#request()
    return delivery
  }

  async each(observer: (delivery: DeliveryHandle<unknown>) => void): Promise<void> {
    for (const branch of this.#branches) branch.isUnlimited = true
    await Promise.all(this.#branches.map(({ reader }) => eachOf(reader, observer))).finally(this.#forgetSignal)
    if ('error' in this.#end) throw this.#end.error
  }

  async return(): Promise<void> {
    this.#forgetSignal?.()
    await Promise.all(this.#branches.map(({ reader }) => reader.return()))
    this.#deliveries.end(this.#end)
  }

  /**
   * Passes the requests on, and one more to each source. So a source that has messages waits at its throttle while all lanes are
   * busy. Otherwise it would come too late when one gets free.
   */
  #request(): void {
    for (const branch of this.#branches)
      while (!branch.hasEnded && branch.requests <= this.#deliveries.demand) void this.#read(branch)
    this.#assignLanesSoon()
  }

  async #read(branch: Branch): Promise<void> {
    branch.requests += 1
    try {
      const { done, value } = await branch.reader.next()
      branch.requests -= 1
      if (done) this.#onEnd(branch)
      else this.#pass(branch, value)
    } catch (error) {
      await this.#fail(error)
    }
  }

  async #fail(error: unknown): Promise<void> {
    if (this.#deliveries.hasEnded || 'error' in this.#end) return
    this.#end = { error }
    await this.return()
  }

  #pass(branch: Branch, delivery: DeliveryHandle<unknown>): void {
    assertDelivery(delivery, 'merge')
    const { held } = delivery
    // The answer of a backend that was down comes late, when another branch has served the lane.
    // The one message of a long poll waits for the next lane instead, because a broker counts each delivery.
    if (this.#deliveries.demand === 0 && !held.queue.backend.features.longPolls) held.release()
    else {
      branch.onArrived(held)
      this.#deliveries.push(delivery)
    }
    this.#request()
  }

  #onEnd(branch: Branch): void {
    branch.hasEnded = true
    if (this.#branches.some(({ hasEnded }) => !hasEnded)) return this.#assignLanesSoon()
    this.#forgetSignal?.()
    this.#deliveries.end(this.#end)
  }

  /** Waits one tick, so that all branches that are ready in it take part. */
  #assignLanesSoon(): void {
    if (this.#willAssign) return
    this.#willAssign = true
    // Some backends need a few ticks more for their first claim. Otherwise a quicker source would get all lanes, whatever its priority.
    const awaitsAll = !this.#hasAssigned && this.#branches.some(({ share }) => share.priority > 0)
    void (awaitsAll ? this.clock.yieldToEventLoop() : Promise.resolve()).then(() => {
      this.#willAssign = false
      this.#hasAssigned = true
      this.#assignLanes()
    })
  }

  /** Gives each lane that waits to the branch whose turn it is. */
  #assignLanes(): void {
    const admitted = new Set<Claimant>()
    let free = this.#deliveries.demand
    for (const { incoming } of this.#branches) free -= incoming
    for (; free > 0; free -= 1) {
      const next = this.#nextBranch(free)
      if (!next) break
      const { turn, share } = next
      for (const branch of this.#branches) if (branch.share.priority === share.priority) branch.turn -= turn
      admitted.add(next.admitOne())
      // If two branches have the same turn, the branch that was served earlier goes first.
      this.#branches.push(...this.#branches.splice(this.#branches.indexOf(next), 1))
    }
    for (const loop of admitted) loop.resume()
  }

  /** The lowest rank decides which priority is next. The branches of that priority take turns. */
  #nextBranch(free: number): Branch | undefined {
    const ready = this.#branches.filter((branch) => branch.waitingLoop && this.#mayTake(branch, free))
    let next = ready[0]
    if (!next) return undefined
    for (const branch of ready) if (this.#rankOf(branch) < this.#rankOf(next)) next = branch
    const { priority } = next.share
    return ready
      .filter(({ share }) => share.priority === priority)
      .reduce((best, branch) => (branch.turn < best.turn - ROUNDING ? branch : best))
  }

  /** With ageing, it is the key by which one queue with ageing would sort the next message of the branch. */
  #rankOf({ share: { priority }, age }: Branch): number {
    if (this.#stepMs === undefined) return priority
    this.#firstSince ??= this.#branches.find((branch) => branch.age.since !== undefined)?.age.since
    return (age.since ?? this.#firstSince ?? 0) + priority * this.#stepMs
  }

  /** Whether a branch may take one of the free lanes, although other branches have reserved some. */
  #mayTake(branch: Branch, free: number): boolean {
    if (branch.unusedReserve > 0) return true
    let reserved = 0
    for (const { unusedReserve } of this.#branches) reserved += unusedReserve
    // If all lanes are reserved and no branch has more than its own, one of them serves every branch.
    return free > reserved || (reserved > 0 && this.#branches.every(({ hasOnlyReserved }) => hasOnlyReserved))
  }
}
