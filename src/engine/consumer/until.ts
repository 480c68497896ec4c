/**
 * Ends a source when its queue is empty: the option `until`, and the sink `drain`.
 */
import type { ClaimReply, QueueStats } from '../../contract/driver.js'
import { isBroker } from '../claims/context.js'
import type { Context } from '../claims/store-claim.js'
import type { ClaimCalls } from './claim-calls.js'
import type { Drain } from './drain.js'

export interface Ending {
  /** Ends the source together with the others of this drain. */
  readonly drain?: Drain | undefined
  /** The source has `until: 'idle'`, but the default of `drain` ends it when its queue is empty. */
  readonly overridesIdle?: boolean
  /** Ends the source at the first claim that grants less than it wants, whatever the queue holds. */
  readonly triesOnce?: boolean
}

export class Until {
  /** `Drain.endings` when the last claim went out. */
  #endingsBefore = 0
  /** The consumer held a message when the last claim went out. */
  #wasBusy = false
  #leavesRetries = false

  constructor(
    readonly context: Context,
    readonly calls: ClaimCalls,
    readonly ending: Ending,
    readonly stop: () => void,
  ) {
    ending.drain?.join(calls.waiter, () => {
      if (this.#leavesRetries) context.reporter.warn('retries-left')
      stop()
    })
  }

  /** The source would end if its queue were empty. */
  get isWatching(): boolean {
    return this.context.options.until !== undefined && !this.calls.isBusy
  }

  onClaim(): void {
    this.#wasBusy = this.calls.isBusy
    this.#endingsBefore = this.ending.drain?.onClaim(this.calls.waiter) ?? 0
  }

  /** Call it after a short reply. Stops a source that has reached its end. Returns true when another claim must tell. */
  async mustClaimAgain(reply: ClaimReply): Promise<boolean> {
    const { drain, triesOnce, overridesIdle } = this.ending
    if (!triesOnce) {
      const { queue, workload } = this.context
      if (!this.isWatching || queue.clock.now() < workload.expectsReturnsUntil) return false
      // A message that this consumer held during the claim may have held its FIFO group back, and a broker does not say so.
      if (this.#wasBusy && isBroker(queue)) return true
      // A paused queue grants nothing, but may hold messages, and so does one at a limit.
      const mayHoldMore = this.context.options.until === 'idle' || reply.paused || reply.limited
      if (mayHoldMore && !(await this.#isEmpty())) return false
    }
    if (overridesIdle && this.context.reporter.summary.requeued > 0)
      this.#leavesRetries = (await this.#readStats()).delayed > 0
    if (drain) return drain.onEmpty(this.calls.waiter, this.#endingsBefore)
    this.stop()
    return false
  }

  async #isEmpty(): Promise<boolean> {
    const { ready, delayed, claimed } = await this.#readStats()
    return !this.calls.isBusy && ready + (this.context.options.until === 'idle' ? delayed + claimed : 0) === 0
  }

  #readStats(): Promise<QueueStats> {
    return this.context.queue.request((driver) => driver.stats(), { signal: this.calls.withdrawal })
  }
}
