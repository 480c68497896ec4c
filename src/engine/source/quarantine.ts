/**
 * Lets a message run alone after it has lost its lease twice.
 *
 * A message that kills its process ends the leases of all its neighbours too, and each of them counts an attempt. Nobody can tell
 * which one it was. When each suspect runs alone, only the message at fault becomes a dead letter. A flow with batches would crawl that
 * way, so its suspects first run in groups, and alone only after a third crash or in their last attempt.
 *
 * A crash ends the leases of all queues, so the consumers of a process run one group at a time. A second group goes back to its queue
 * without an attempt. It must not wait in the worker, where the crash would cost it one.
 *
 * A call that ends with its process alive clears the suspicion: see `StoreClaim.onSurvived`. Otherwise a message that waits out an
 * outage would empty all lanes at each return, for a day.
 */

import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'
import { retriesOfClaim } from '../claim/attempts.ts'
import type { ClaimContext } from '../claim/context.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { StoreClaim } from '../claim/store-claim.ts'
import type { Claimant } from './throttles.ts'

/** One lost lease is a deploy or a crash for another reason, and must not slow a worker down. */
export const LOST_LEASES = 2

/** The square root of a large batch, which makes the fewest calls for two rounds. */
const GROUP = 32

/** How long a second suspect of a process waits in its queue. */
export const YIELD_MS = 5_000

export function isSuspect({ claim }: Pick<HeldClaim, 'claim'>): boolean {
  return (claim.lostLeases ?? 0) >= LOST_LEASES
}

/** The group that a process runs now. A process has one real clock, and each test in virtual time has its own. */
export const suspects = new WeakMap<Clock, readonly StoreClaim[]>()

export class Quarantine {
  readonly context: ClaimContext
  readonly claimant: Claimant
  #room = Number.POSITIVE_INFINITY
  #ended: PromiseWithResolvers<void> | undefined
  /** A running group that has room for more. A stage claims for few lanes at once, so several claims may fill one group. */
  #open: StoreClaim[] = []

  constructor(context: ClaimContext, claimant: Claimant) {
    this.context = context
    this.claimant = claimant
  }

  /** How many messages the consumer may claim now. */
  get room(): number {
    return this.#room
  }

  /** Whether another consumer of this process has a suspect. One whose lease is over has nothing to lose. */
  get mustYield(): boolean {
    const group = suspects.get(this.context.queue.clock) ?? []
    return group !== this.#open && group.some((each) => !each.isLeaseOverdue && !this.#isStuck(each))
  }

  /** Returns the index of the first granted message that must go through `run`, or -1. */
  findFirst(granted: readonly StoreClaim[]): number {
    return granted.findIndex((held) => this.#open.length > 0 || isSuspect(held))
  }

  /** Returns the first of these messages, as many as may share a crash. */
  takeGroup(granted: readonly StoreClaim[]): readonly StoreClaim[] {
    const end = granted.findIndex((held, index) => this.#open.length + index === GROUP || !this.#mayShare(held))
    return end < 0 ? granted : granted.slice(0, Math.max(1, end))
  }

  /** A claim has granted no suspect. */
  lift(): void {
    if (this.#room > 0 && this.#open.length === 0) this.#room = Number.POSITIVE_INFINITY
  }

  /** A claim or a handler has ended. */
  onProgress(): void {
    this.#ended?.resolve()
    if (this.#open.length > 0 && this.#haveEnded(this.#open)) this.#close(this.#open)
  }

  /**
   * Delivers messages when all work outside their group has ended. Unless the group has room for more, resolves only when it has ended
   * too. A stuck message keeps its lane for a day, but must not keep the other lanes empty for so long.
   */
  async run(members: readonly StoreClaim[], deliver: () => Promise<void>): Promise<void> {
    const { workload, reporter, queue } = this.context
    const first = members[0] as StoreClaim
    const mayShare = this.#mayShare(first)
    const isJoining = mayShare && this.#open.length > 0
    const group = [...(isJoining ? this.#open : []), ...members]
    const hasRoom = mayShare && group.length < GROUP
    const isApart = (): boolean => workload.claims.every((each) => group.includes(each) || this.#isStuck(each))

    this.#room = 0
    this.#open = []
    suspects.set(queue.clock, group)
    if (!isJoining) {
      if (isSuspect(first)) reporter.emit({ type: 'runs-alone', id: first.claim.id })
      this.#setFull(true)
      await this.#waitUntil(() => !members.some(({ isHeld }) => isHeld) || isApart())
    }

    this.#setFull(!hasRoom)
    for (const { lease } of members) lease.keepAlive(queue.clock.now())
    await deliver()
    if (!hasRoom) await this.#waitUntil(() => this.#haveEnded(group))

    if (hasRoom && !this.#haveEnded(group)) this.#open = group
    else this.#close(group)
    this.#setFull(false)
    // Suspects come in rows. A full claim would have to release all but one group, each time.
    this.#room = mayShare ? GROUP - this.#open.length : 1
  }

  #mayShare(held: StoreClaim): boolean {
    const { attempt, lostLeases = 0 } = held.claim
    if (!this.context.options.hasBatches?.()) return false
    return lostLeases <= LOST_LEASES && attempt < retriesOfClaim(held).attempts
  }

  /** Tells a `batch` downstream whether to wait for more members. */
  #setFull(isFull: boolean): void {
    this.claimant.setSupply(isFull || !this.context.workload.isOpen ? 'exhausted' : 'open')
  }

  #close(group: readonly StoreClaim[]): void {
    const { clock } = this.context.queue
    if (suspects.get(clock) === group) suspects.delete(clock)
    this.#open = []
  }

  #haveEnded(group: readonly StoreClaim[]): boolean {
    return group.every((each) => (each.isOver && !each.handlers.isAtWork) || this.#isStuck(each))
  }

  #isStuck({ lease }: StoreClaim): boolean {
    return this.context.queue.clock.now() >= lease.silentAt
  }

  /** Waits for handlers without limit, and otherwise for one lease: a loop may settle nothing before it gets more messages. */
  async #waitUntil(isDone: () => boolean): Promise<void> {
    const { queue, options, workload } = this.context
    const endsAt = queue.clock.now() + options.leaseMs
    while (!isDone() && (workload.hasHandlers || queue.clock.now() < endsAt) && workload.isOpen) {
      this.#ended = Promise.withResolvers<void>()
      await waitAtMost(queue.clock, options.leaseMs, this.#ended.promise)
    }
  }
}
