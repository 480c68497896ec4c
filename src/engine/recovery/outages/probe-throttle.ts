/**
 * Makes a consumer claim only one message at a time while all calls of one operator fail. Each such message tests
 * whether the service is back. The backlog stays in the store, available to workers whose calls succeed. This is rule 3
 * in `step-outages.ts`.
 */

import type { Timer } from '../../../contract/runtime/clock.ts'
import { sizeOf } from '../../../contract/settings/ceilings.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { AnyDelivery } from '../../delivery/delivery.ts'
import type { Claimant, ClaimThrottle } from '../../source/throttles.ts'
import type { Service } from './service.ts'
import { GONE_AFTER_MS } from './waits.ts'

export class ProbeThrottle implements ClaimThrottle {
  readonly worker: Service
  /** The time from one claim to the next. */
  gapMs = 0
  /**
   * `true` if the latest claimed message has run into the outage. If it was dropped by a `filter`, or failed for
   * another reason, the next claim is not delayed.
   */
  hasMetOutage = false
  #claimedAt = Number.NEGATIVE_INFINITY
  #waiting: { readonly claimant: Claimant; readonly timer: Timer } | undefined

  constructor(worker: Service) {
    this.worker = worker
  }

  admit(claimant: Claimant, wanted: number): number {
    this.#waiting?.timer.stop()
    this.#waiting = undefined
    if (!this.worker.isDown || wanted === 0) return wanted
    const ms = this.#claimedAt + this.gapMs - claimant.clock.now()
    if (ms <= 0) return 1
    this.#waiting = { claimant, timer: claimant.clock.after(Math.ceil(ms), this.resume) }
    return 0
  }

  onAnswer(_requested: number, [probe]: readonly HeldClaim[]): void {
    if (!probe || !this.worker.isDown) return
    this.hasMetOutage = false
    this.#claimedAt = probe.queue.clock.now()
    void probe.whenOver().then(() => {
      if (!this.hasMetOutage) this.#claimedAt = Number.NEGATIVE_INFINITY
      this.resume()
    })
  }

  readonly resume = (): void => this.#waiting?.claimant.resume()
}

/**
 * Counts the claims that an outage has wasted, and the distinct messages that it has delayed. Each claim uses up some
 * of a rate limit's quota. Each delayed message occupies some of the queue's maximum length, however often it is
 * claimed.
 */
export interface Waste {
  claims: number
  messages: number
}

/**
 * Returns how many claims and delayed messages an outage may waste before the worker slows down to occasional test
 * calls. The limits exist because each claim uses up some of a long-term rate quota, and because a full queue with
 * `'dropOldest'` cannot drop delayed messages.
 *
 * A worker may use a twentieth of each limit, so that ten workers leave half of it. If the errors are ambiguous, such
 * as 500s, they may only come from a series of bad messages. The worker may then delay up to half of the queue's
 * maximum length, to get past them.
 */
export function claimsToSpare({ root, passage }: AnyDelivery, { mayBeUp }: Service): Waste {
  const { limits, perKey, rate } = root.queue.settings ?? {}
  const rates = (passage.charges ?? []).map(({ burst, cost, burstMs }) => ({ limit: burst / cost, perMs: burstMs }))
  const quotas = rates.concat(rate ?? []).filter(({ perMs }) => perMs > GONE_AFTER_MS)
  const fitting = limits?.maxBytes && limits.maxBytes / sizeOf(root.claim)
  const lengths = limits?.whenFull === 'dropOldest' ? [limits.maxLength, perKey?.maxLength, fitting] : []
  return {
    claims: Math.min(...quotas.map(({ limit }) => limit / 20)),
    messages: Math.min(...lengths.map((length) => (length || Number.POSITIVE_INFINITY) / (mayBeUp ? 2 : 20))),
  }
}
