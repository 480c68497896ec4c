/**
 * Asks the store whether claimed messages that have waited in an operator's buffer may still start. Since they were
 * claimed, their queue or key may have been paused, or the queue's limits may have changed. The buffer
 * (`waiting-room.ts`) asks when a message has waited for a second or more.
 */

import { lacksVerb } from '../../contract/driver/whole-driver.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { AnyQueue } from '../store/open-queue.ts'

/** A message that has waited longer than this needs the store's confirmation before it starts. */
export const RECHECK_MS = 1_000

export class Recheck {
  /** For each queue, the limits that applied when its messages began to wait, or at the last check. */
  readonly #limits = new WeakMap<AnyQueue, string>()

  onWait({ queue }: HeldClaim): void {
    if (!this.#limits.has(queue)) this.#limits.set(queue, limitsOf(queue))
  }

  /**
   * Returns the claims that must be released instead of started. Returns early if all claims end, for example at a
   * shutdown.
   */
  async findRefused(waiting: readonly HeldClaim[]): Promise<ReadonlySet<HeldClaim>> {
    const claims = [...waiting]
    const over = new AbortController()
    void abortWhenOver(claims, over)
    const refused = [...new Set(claims.map(({ queue }) => queue))].map((queue) => {
      const ofQueue = claims.filter((held) => held.queue === queue)
      // If the store cannot be asked, release all waiting messages of this queue, because the store would not grant a
      // new claim either.
      return this.#findRefusedBy(queue, ofQueue, over.signal).catch(() => ofQueue)
    })
    return new Set((await Promise.all(refused).finally(() => claims.splice(0))).flat())
  }

  async #findRefusedBy(queue: AnyQueue, claims: HeldClaim[], signal: AbortSignal): Promise<HeldClaim[]> {
    if (lacksVerb(queue.driver, 'findPauses')) return []
    const keys = [...new Set(claims.flatMap(({ claim }) => claim.key ?? []))]
    const [pauses] = await Promise.all([
      queue.request((driver) => driver.findPauses(keys), { signal }),
      queue.refreshSettings(signal, 0),
    ])
    const limits = limitsOf(queue)
    const haveChanged = limits !== this.#limits.get(queue)
    this.#limits.set(queue, limits)
    if (haveChanged || pauses.isQueuePaused) return claims
    const pausedKeys = new Set<string | undefined>(keys.filter((_, index) => pauses.areKeysPaused[index]))
    return claims.filter(({ claim }) => pausedKeys.has(claim.key))
  }
}

/**
 * Aborts `over` when all claims have ended. It awaits one claim at a time, and stops when the caller empties the list.
 * Awaiting all at once would add a listener to every buffered claim each second.
 */
async function abortWhenOver(claims: readonly HeldClaim[], over: AbortController): Promise<void> {
  for (const held of claims) await held.whenOver()
  over.abort()
}

/** The settings that decide whether a message may start. */
function limitsOf({ settings }: AnyQueue): string {
  return JSON.stringify([settings?.rate, settings?.limits.maxClaimed, settings?.perKey?.concurrency])
}
