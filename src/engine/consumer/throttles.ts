/**
 * An operator's gate stands between the consumers of a part of a flow and their queues. It decides when they claim, and how
 * many messages. The limits that a store keeps for all processes are in `sources/lifecycle/gate.ts`.
 *
 * Without a gate, a consumer claims a message for each `next()` that waits. Such a request cannot be taken back. So an operator
 * that may not want the message any more, because another queue was faster, say, closes its gate instead.
 */
import type { SettledAs } from '../../contract/events.js'
import type { Clock } from '../async/clock.js'

/** A claim loop, as a gate sees it. */
export interface GatedLoop {
  readonly clock: Clock
  /** How many calls of `next()` wait for a message. */
  readonly demand: number
  /** Makes the loop ask its gates again. */
  resume(): void
}

/** A claim, as a gate sees it. */
export interface GrantedClaim {
  readonly isHeld: boolean
  /** A handler, a loop or an operator of RxJS has received the message. */
  readonly isSeen: boolean
  readonly endedAs: SettledAs | undefined
  whenOver(): Promise<void>
}

export interface ClaimThrottle {
  /**
   * Returns how many of the `wanted` messages a loop may claim now. If it may claim none, the gate resumes the loop later, and
   * never within this call. A loop that wants none does not wait any more.
   */
  admit(loop: GatedLoop, wanted: number): number
  /** A claim for `requested` messages goes out. */
  onClaim?(requested: number, loop: GatedLoop): void
  /** The claim was answered. In an outage, a call with no claims comes first. The real answer may follow, for 0 `requested`. */
  onAnswer?(requested: number, granted: readonly GrantedClaim[], loop: GatedLoop): void
}
