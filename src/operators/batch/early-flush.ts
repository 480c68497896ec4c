/**
 * Decides when the `batch` operator (`batches.ts`) should emit partial batches before `withinMs`. It does so when no
 * more messages can arrive until the buffered ones are acked, for example because of the queue's `maxClaimed`.
 *
 * On a queue with a per-key concurrency limit (`perKey`), that is only a guess. The store reports that some key is
 * blocked, but not which key, and that key may be paused or in flight in another worker. So each early batch is an
 * experiment, which this file calls a *probe*. If no blocked message arrives as a result, the next early batch waits
 * longer, up to `withinMs`.
 */

import { type Clock, claimedAtOf, type Timer } from '../../contract/runtime/clock.ts'
import { hasKeyQueues } from '../../contract/settings/settings-checks.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import { areEnding, areExhausted, type Claimant } from '../../engine/source/throttles.ts'

const FIRST_PAUSE_MS = 20
const GROWTH = 4

export interface FlushLimits {
  readonly withinMs: number
  readonly waitsWhenHeldBack: boolean
}

/** Summarises the messages of one queue that were last emitted early, before their batch's `withinMs`. */
interface Members {
  readonly keys: Set<string | undefined>
  /** When the newest of these messages was claimed, by the store's clock. */
  lastClaimedAt: number
}

export class EarlyFlush {
  readonly clock: Clock
  readonly limits: FlushLimits
  readonly flush: () => readonly HeldClaim[]
  /** The consumers and stages that feed the batches. */
  readonly claimants = new Set<Claimant>()
  #timer: Timer | undefined
  #isDelayed = false
  #probedAt = Number.NEGATIVE_INFINITY
  #pauseMs = 0
  readonly #probed = new Map<HeldClaim['queue'], Members>()

  /** `flush` makes all partial batches ready to be emitted, and returns the claims of their messages. */
  constructor(clock: Clock, limits: FlushLimits, flush: () => readonly HeldClaim[]) {
    this.clock = clock
    this.limits = limits
    this.flush = flush
  }

  /**
   * Called for each message that joins a batch. If the message shows that emitting batches early has unblocked the
   * queue, this resets the growing pause between early batches. `gathered` is the number of buffered messages in all
   * batches.
   */
  onMember(held: HeldClaim, gathered: number): void {
    if (this.#pauseMs > 0 && (this.#wasUnblocked(held) || gathered >= maxClaimedOf(held))) this.#pauseMs = 0
    this.schedule()
  }

  /**
   * If no more messages can arrive, schedules emitting all partial batches. It always uses a timer, so that messages
   * that are already claimed can still join their batch.
   */
  schedule(): void {
    if ((this.#timer && !this.#isDelayed) || !this.#mustFlush) return
    const waitMs = areEnding(this.claimants) ? 0 : Math.max(0, this.#probedAt + this.#pauseMs - this.clock.now())
    if (this.#timer && waitMs > 0) return
    this.stop()
    this.#isDelayed = waitMs > 0
    this.#timer = this.clock.after(waitMs, () => {
      this.#timer = undefined
      if (this.#mustFlush) this.#onProbe(this.flush())
    })
  }

  stop(): void {
    this.#timer?.stop()
  }

  get #mustFlush(): boolean {
    return this.limits.waitsWhenHeldBack ? areEnding(this.claimants) : areExhausted(this.claimants)
  }

  #onProbe(members: readonly HeldClaim[]): void {
    if (!members.some(({ queue }) => queue.settings && hasKeyQueues(queue.settings))) return
    this.#probedAt = this.clock.now()
    this.#pauseMs = Math.min(Math.max(FIRST_PAUSE_MS, this.#pauseMs * GROWTH), this.limits.withinMs)
    this.#probed.clear()
    for (const { queue, claim } of members) {
      const probed = this.#probed.get(queue) ?? { keys: new Set(), lastClaimedAt: 0 }
      if (claim.key !== undefined) probed.keys.add(claim.key)
      probed.lastClaimedAt = Math.max(probed.lastClaimedAt, claimedAtOf(claim))
      this.#probed.set(queue, probed)
    }
  }

  /**
   * Returns whether this message seems to have been blocked until the last partial batches were emitted early. That is
   * so if it has the same key as a message in those batches, or if it was already in the queue when they were claimed.
   * The second test is needed because the next message with the same key may go to another worker.
   */
  #wasUnblocked({ queue, claim }: HeldClaim): boolean {
    const probed = this.#probed.get(queue)
    return probed !== undefined && (probed.keys.has(claim.key) || claim.enqueuedAt < probed.lastClaimedAt - 1)
  }
}

function maxClaimedOf({ queue }: HeldClaim): number {
  return queue.settings?.limits.maxClaimed || Number.POSITIVE_INFINITY
}
