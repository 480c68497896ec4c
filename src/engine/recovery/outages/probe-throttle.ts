/**
 * Rule 3: while nothing succeeds in a step, its consumer claims one message at a time. The backlog stays in the store, for workers that succeed.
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
  /** The latest claim has met the outage. One that a `filter` drops, or that is simply bad, delays no other. */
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

/** Each claim uses a quota, but a message takes its room only once. */
export interface Waste {
  claims: number
  messages: number
}

/**
 * How many claims an outage may waste. Each counts towards a long quota, and `'dropOldest'` cannot drop a message that is delayed. With a
 * twentieth each, ten workers leave half of a limit. A run of 500s may only be a run of bad messages, so it gets half of a length.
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
