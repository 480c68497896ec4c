/**
 * Tracks one call of a user's async function in an operator that has no concurrency of its own: a `filter`, a
 * `mapPayload` without options, or the `by` of a `batch`.
 *
 * At a shutdown, the message of such a call is normally released at once, which aborts the call. That is impossible if
 * the message is already acked, as under `autoAck`, and the message would be lost. So this class registers the call as
 * running work, and a shutdown waits until the call ends or its signal aborts.
 */
import type { HeldClaim } from '../claim/held-claim.ts'
import { Listener } from '../claim/listener.ts'

export class CallWithoutLane {
  readonly held: HeldClaim
  #hasEnded = false
  /**
   * Whether the message was unsettled when the call began. It is `false` under `autoAck` if the message has already
   * passed an RxJS operator, because it was acked when it entered that operator.
   */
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
   * Awaits `outcome`, but resolves with `undefined` as soon as the result can no longer go downstream, for example
   * because the message was released. So a function that hangs does not block the downstream handler for ever.
   */
  whileWanted<A>(outcome: Promise<A>): Promise<A | undefined> {
    if (this.#wasHeld || this.#hasEnded) return this.held.whileLive(outcome)
    return new Promise((resolve, reject) => {
      this.#stopWaiting = () => resolve(undefined)
      outcome.then(resolve, reject)
    })
  }

  /** Call it when the function has returned or thrown. */
  end(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#stopWaiting = undefined
    this.held.handlers.isInLoneCall = false
    this.held.endWork()
  }
}
