/**
 * Follows a call of an async function that has no lane: a `filter`, a `mapPayload` without options, or the `by` of a
 * `batch`.
 *
 * A stop releases the message of such a call at once, which aborts the call. But the message may be settled already,
 * and then never comes again. So the call counts as work, for which a stop waits, until it ends or its signal aborts.
 */
import type { HeldClaim } from '../claim/held-claim.ts'
import { Listener } from '../claim/listener.ts'

export class CallWithoutLane {
  readonly held: HeldClaim
  #hasEnded = false
  /** False under `autoAck`, if an RxJS operator upstream has got the message first. */
  readonly #wasHeld: boolean
  #stopWaiting: (() => void) | undefined

  constructor(held: HeldClaim) {
    this.held = held
    const { handlers } = held
    this.#wasHeld = held.isHeld
    handlers.isInLoneCall = true
    held.beginWork()
    handlers.onGiveUp(new Listener((why) => this.#hasEnded || why === 'overdue' || held.abortGivenUp()))
    handlers.lazySignal.onAbort(() => {
      this.#stopWaiting?.()
      this.end()
    })
  }

  /**
   * Awaits the outcome of the call while that can still go downstream, and then fulfils with `undefined`. So a function
   * that never answers keeps no lane waiting.
   */
  whileWanted<A>(outcome: Promise<A>): Promise<A | undefined> {
    if (this.#wasHeld || this.#hasEnded) return this.held.whileLive(outcome)
    return new Promise((resolve, reject) => {
      this.#stopWaiting = () => resolve(undefined)
      outcome.then(resolve, reject)
    })
  }

  /** Call it when the function has answered. */
  end(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#stopWaiting = undefined
    this.held.handlers.isInLoneCall = false
    this.held.endWork()
  }
}
