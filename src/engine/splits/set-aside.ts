/**
 * The option `setAside`, for one message: it stores the item of a bad part in another queue. The part then counts as done.
 *
 * A part is bad if user code or a policy says so, or if `suspects.ts` finds that out. All other failures fail the message.
 */
import { LimitError, PipelineError } from '../../contract/errors.js'
import type { ForwardTarget } from '../../contract/queue.js'
import { describeName } from '../../contract/safe-text.js'
import { lastingId, partId } from '../claims/copy-id.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import { endSignalOf } from '../claims/end-signal.js'
import { type DeadLetterRule, fail, fatalVerdict } from '../claims/failure.js'
import {
  type Aside,
  type PartCall,
  type PartClaim,
  type PartEnd,
  type PartFailure,
  POSTPONED,
  type Verdict,
} from '../claims/part-claim.js'
import { indexesOf, placeOf, withPlace } from '../claims/place.js'
import { describeReason } from '../reporting/describe.js'
import { fingerprintOf } from './fingerprint.js'
import type { FinishedParts } from './finished-parts.js'
import { Suspects } from './suspects.js'

export interface SetAsidePlan {
  readonly to: ForwardTarget<never>
  readonly max: number
  readonly when: DeadLetterRule['when'] | undefined
}

interface SplitMessage {
  /** The message, with the policies that decide on a failure of its split. */
  readonly whole: DeliveryHandle<unknown>
  readonly finished: FinishedParts | undefined
  identityOf(item: unknown): unknown
  runAgain(item: unknown, index: number): void
}

/** An error may hold a whole page of HTML, and the headers of a message are limited. */
const MAX_REASON_LENGTH = 4_096

export class SetAside implements Aside {
  readonly #plan: SetAsidePlan
  readonly #split: SplitMessage
  /** The items of the unfinished parts, as the split has made them. */
  readonly #items = new Map<number, unknown>()
  readonly #suspects: Suspects | undefined
  /** Includes earlier deliveries, and the items on their way to the queue. */
  #count: number
  #lastReason = ''

  constructor(plan: SetAsidePlan, split: SplitMessage) {
    this.#plan = plan
    this.#split = split
    this.#count = split.finished?.setAside ?? 0
    const runAgain = (index: number): void => split.runAgain(this.#items.get(index), index)
    if (!plan.when) this.#suspects = new Suspects(split.finished?.suspects ?? [], runAgain)
  }

  get hasOpenParts(): boolean {
    return this.#items.size > 0
  }

  /** Adds `when` to the policies that the parts inherit. So a bad part gets no retry in place, and opens no circuit. */
  withRule<T>(whole: DeliveryHandle<T>): DeliveryHandle<T> {
    const { when } = this.#plan
    const { payload, policies } = whole
    if (!when) return whole
    const deadLetters = [{ when, to: undefined }, ...(policies.deadLetters ?? [])]
    return whole.with(payload, { policies: { ...policies, deadLetters } })
  }

  onAdded(index: number, item: unknown): void {
    this.#items.set(index, item)
  }

  onDone(index: number): void {
    this.#items.delete(index)
    this.#suspects?.onDone(index)
  }

  onSuccess(call: PartCall): void {
    this.#suspects?.onSuccess(call)
  }

  async judge(failure: PartFailure): Promise<PartEnd> {
    const finding = failure.isBlamed ? 'bad' : this.#suspects?.judge(failure)
    if (finding === 'bad') return this.#setAside(failure)
    return finding === 'suspect' ? POSTPONED : failure.verdict
  }

  /** No part is left. The suspects may become parts again. */
  onIdle(): void {
    this.#suspects?.runLastOnes()
  }

  /** Call it when all `count` parts have ended, and none has failed the message. Returns a verdict if the message fails now. */
  finish(count: number): Verdict | undefined {
    const { whole } = this.#split
    const unproven = this.#suspects?.unproven
    if (unproven) return this.#giveUp(unproven)
    if (count === 0 || this.#count < count || whole.held.parent) return undefined
    return fatalVerdict(whole, new PipelineError(`each part was set aside, ${count} in all${this.#lastReason}`))
  }

  /** Call it before the message returns to its queue. */
  keepSuspects(): void {
    const overtaken = this.#suspects?.overtaken ?? []
    if (overtaken.length > 0) this.#split.finished?.keepSuspects(overtaken)
  }

  #giveUp({ part, verdict }: PartFailure): Verdict {
    const message =
      `part ${part.index} of message ${describeName(part.claim.id)} is not set aside: no later part has succeeded, so its failure ` +
      'may be an outage. To say which errors mean a bad part, pass setAside.when.'
    part.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_FAILED', message })
    return { ...verdict, part }
  }

  /** Fulfils with a verdict if the part cannot be set aside. */
  async #setAside({ part, error }: PartFailure): Promise<Verdict | undefined> {
    const { whole, finished } = this.#split
    const { to, max } = this.#plan
    const reason = withPlace(part, describeReason(error)).slice(0, MAX_REASON_LENGTH)
    this.#lastReason = `. The last has failed with ${reason}`
    if (this.#count >= max) {
      const message = `setAside.max is ${max}, but more parts are bad${this.#lastReason}`
      return fatalVerdict(whole, new LimitError('setAside.max', max, this.#count + 1, message))
    }
    this.#count += 1
    try {
      await this.#store(part, reason)
    } catch (refusal) {
      this.#count -= 1
      // The queue `setAside.to` may be full or unreachable for now, so the message gets its usual retries.
      const failure = new PipelineError(`setAside.to has refused part ${part.index}: ${describeReason(refusal)}`)
      return { as: 'requeued', settle: () => fail(whole, failure) }
    }
    finished?.onDone(part.index, true)
    const { id, attempt } = whole
    part.reporter.onFailed({ ...placeOf(part), id, attempt, error, next: 'none', delayMs: 0, setAsideTo: to.name })
    return undefined
  }

  async #store(part: PartClaim, reason: string): Promise<void> {
    const { whole } = this.#split
    const { key, priority } = whole
    const payload = this.#items.get(part.index) as never
    const headers = {
      ...whole.headers,
      'millrace-reason': reason,
      'millrace-queue': whole.queue,
      'millrace-id': whole.id,
      'millrace-part': indexesOf(part).join('.'),
    }
    // Not the encoded item, because a codec that encrypts gives other bytes each time.
    const id = partId(part, await lastingId(part), Buffer.from(`${fingerprintOf(0, this.#split.identityOf(payload))}`))
    const signal = endSignalOf(whole.held)
    await this.#plan.to.enqueue(payload, { id, headers, priority, signal, ...(key !== undefined && { key }) })
  }
}
