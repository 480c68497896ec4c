/**
 * Isolates a message that may be crashing its workers. A message whose lease has expired twice is a "suspect", and runs
 * while its consumer holds no other message. `inbox.ts` sends such messages here.
 *
 * When a message kills its process, all other messages of that process lose an attempt too, and nobody can tell which
 * one was at fault. If each suspect runs alone, only the guilty message becomes a dead letter. That would be too slow
 * for a flow with large batches. There, suspects first run in small groups, and run alone only after a third crash or
 * in their last attempt.
 *
 * A crash affects all queues of a process, so only one suspect or group runs in a process at a time. Any other suspect
 * is requeued without counting an attempt, because a crash would cost it an attempt if it waited in the worker.
 *
 * A message is no longer a suspect once its handler has ended without a crash (`StoreClaim.onSurvived`). Otherwise a
 * suspect that is retried throughout a long outage would stop all other work at each retry.
 */

import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'
import { retriesOfClaim } from '../claim/attempts.ts'
import type { ClaimContext } from '../claim/context.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { StoreClaim } from '../claim/store-claim.ts'
import type { Claimant } from './throttles.ts'

/**
 * After this many expired leases, a message is suspected of crashing its workers, and runs in isolation. A single
 * expired lease usually comes from a deploy or an unrelated crash, and must not slow a worker down.
 */
export const LOST_LEASES = 2

/**
 * In a flow with batches, the most messages that run together when all are suspected of crashing the worker. They run
 * first in groups, and the group that crashes then runs one by one. The square root of the batch size minimises the
 * total number of calls, and 32 is about that for 1,000.
 */
const GROUP = 32

/**
 * The requeue delay for a message that must run in isolation, while another consumer of this process is already running
 * such messages.
 */
export const YIELD_MS = 5_000

export function isSuspect({ claim }: Pick<HeldClaim, 'claim'>): boolean {
  return (claim.lostLeases ?? 0) >= LOST_LEASES
}

/**
 * The messages that this process is running in isolation, because they are suspected of crashing workers. The key is
 * the clock, because a process has one real clock, while each test in virtual time has its own.
 */
export const suspects = new WeakMap<Clock, readonly StoreClaim[]>()

export class Quarantine {
  readonly context: ClaimContext
  readonly claimant: Claimant
  #room = Number.POSITIVE_INFINITY
  #ended: PromiseWithResolvers<void> | undefined
  /**
   * The running group of isolated messages, if it can still take more. An upstream operator may request only a few
   * messages at once, so several claim requests may be needed to fill one group.
   */
  #open: StoreClaim[] = []

  constructor(context: ClaimContext, claimant: Claimant) {
    this.context = context
    this.claimant = claimant
  }

  /** How many messages the consumer may claim now. */
  get room(): number {
    return this.#room
  }

  /**
   * Whether another consumer of this process is running messages in isolation, so that this consumer must not. Messages
   * that are stuck, or whose lease has expired, do not count.
   */
  get mustYield(): boolean {
    const group = suspects.get(this.context.queue.clock) ?? []
    return group !== this.#open && group.some((each) => !each.isLeaseOverdue && !this.#isStuck(each))
  }

  /** Returns the index of the first granted message that must run in isolation (see `run`), or -1 if there is none. */
  findFirst(granted: readonly StoreClaim[]): number {
    return granted.findIndex((held) => this.#open.length > 0 || isSuspect(held))
  }

  /**
   * Returns the first messages of `granted` that may run in isolation together, as one group. It always returns at
   * least one.
   */
  takeGroup(granted: readonly StoreClaim[]): readonly StoreClaim[] {
    const end = granted.findIndex((held, index) => this.#open.length + index === GROUP || !this.#mayShare(held))
    return end < 0 ? granted : granted.slice(0, Math.max(1, end))
  }

  /**
   * Removes the limit on the size of claim requests. Call it when a reply contains no message that is suspected of
   * crashing workers.
   */
  lift(): void {
    if (this.#room > 0 && this.#open.length === 0) this.#room = Number.POSITIVE_INFINITY
  }

  /** Call it whenever one of the consumer's claims or handlers has ended. */
  onProgress(): void {
    this.#ended?.resolve()
    if (this.#open.length > 0 && this.#haveEnded(this.#open)) this.#close(this.#open)
  }

  /**
   * Runs `members` in isolation. Waits until the consumer's other messages have ended, and then calls `deliver`. Unless
   * more messages may join the group, it also waits until the group has ended. It never waits for a message that is
   * stuck, because one hanging handler must not stop the whole worker for a day.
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
    // The next messages in the queue were probably in the same crashes, and must be isolated too. So claim only as many
    // as can run together, or the rest would have to be released again.
    this.#room = mayShare ? GROUP - this.#open.length : 1
  }

  #mayShare(held: StoreClaim): boolean {
    const { attempt, lostLeases = 0 } = held.claim
    if (!this.context.options.hasBatches?.()) return false
    return lostLeases <= LOST_LEASES && attempt < retriesOfClaim(held).attempts
  }

  /** Tells a downstream `batch` whether to emit what it has now (`isFull`), or to wait for more messages. */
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

  /**
   * Waits until `isDone()`. While no handler is running, gives up after one lease, because a loop may refuse to settle
   * anything until it gets more messages.
   */
  async #waitUntil(isDone: () => boolean): Promise<void> {
    const { queue, options, workload } = this.context
    const endsAt = queue.clock.now() + options.leaseMs
    while (!isDone() && (workload.hasHandlers || queue.clock.now() < endsAt) && workload.isOpen) {
      this.#ended = Promise.withResolvers<void>()
      await waitAtMost(queue.clock, options.leaseMs, this.#ended.promise)
    }
  }
}
