/**
 * Holds the messages of one SQS FIFO group that a single receive request has returned, when `fifoBatch` is above 1.
 * `groups.ts` creates it. To keep the order, only the first message, the *head*, is given to the engine. The others,
 * the *followers*, wait here.
 *
 * The followers' leases are extended together with the head's, and they have no timer of their own. So if the engine
 * loses the head, their leases expire too.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { type Intake, type LeaseVerbs, MAX_AGE_MS, type Message } from '../pull/intake.ts'

export class Group {
  public head: Message
  readonly intake: Intake
  readonly verbs: LeaseVerbs
  readonly followers: Message[] = []
  #leaseEndsAt: number
  /**
   * Becomes false when the release of the FIFO group's waiting messages (the *followers*) begins. It stays false if the
   * release fails, because the request may still have reached SQS.
   */
  #isClaimed = true
  #lastCall: Promise<unknown> = Promise.resolve()

  constructor(head: Message, intake: Intake, verbs: LeaseVerbs) {
    this.head = head
    this.intake = intake
    this.verbs = verbs
    this.#leaseEndsAt = clock.now() + intake.leaseMs
  }

  get isExpired(): boolean {
    return this.#leaseEndsAt <= clock.now()
  }

  /**
   * Extends the leases of the FIFO group's running message (the *head*) and of all messages that wait behind it.
   * Resolves to the result for the head.
   */
  extend(leaseMs: number): Promise<unknown> {
    return this.#inTurn(async () => {
      const ofHead = this.verbs.extend(this.head.receipt, leaseMs)
      await this.#extendFollowers(leaseMs, ofHead)
      return ofHead
    })
  }

  releaseFollowers(): Promise<void> {
    return this.#inTurn(() => this.#releaseFollowers())
  }

  /**
   * Lets the next waiting message of the FIFO group run: makes it the group's *head*, calls `onHead`, and puts it into
   * the buffer from which `receive()` takes messages. If the waiting messages may no longer run, for example during a
   * shutdown, releases them instead.
   */
  advance(onHead: () => void): Promise<void> {
    const { intake } = this
    const leasedAt = (): number => Math.min(clock.now(), this.#leaseEndsAt - intake.leaseMs)
    return this.#inTurn(async () => {
      // Extend an old lease here. The buffer from which `receive()` takes messages would do that too, but would block
      // the other FIFO groups meanwhile. A failure can be ignored, because that buffer then retries the extension.
      if (leasedAt() + MAX_AGE_MS < clock.now()) await this.#extendFollowers(intake.leaseMs).catch(() => {})
      const next = this.#mayRun && this.followers.shift()
      if (!next) return this.#releaseFollowers()
      this.head = next
      onHead()
      intake.add([next], leasedAt())
    })
  }

  get #mayRun(): boolean {
    return this.#isClaimed && !this.isExpired && !this.intake.isStopped
  }

  /**
   * Runs the group's calls to SQS one after the other. An extension that reached SQS after a release would hide the
   * message again.
   */
  #inTurn<R>(call: () => Promise<R>): Promise<R> {
    const result = this.#lastCall.then(call, call)
    this.#lastCall = result
    return result
  }

  /**
   * Extends the leases of the FIFO group's waiting messages. If the claim on any message of the group turns out to be
   * lost, releases all waiting messages, because none may overtake that message.
   */
  async #extendFollowers(leaseMs: number, ofHead?: unknown): Promise<void> {
    if (!this.#mayRun) return
    const endsAt = clock.now() + leaseMs
    this.#leaseEndsAt = Math.min(this.#leaseEndsAt, endsAt)
    const answers = await allAnswered([
      ofHead,
      ...this.followers.map(({ receipt }) => this.verbs.extend(receipt, leaseMs)),
    ])
    this.#leaseEndsAt = endsAt
    if (answers.includes(false)) await this.#releaseFollowers()
  }

  async #releaseFollowers(): Promise<void> {
    this.#isClaimed = false
    // Do not release messages whose leases have expired, because another worker may hold them by now.
    if (!this.isExpired) await allAnswered(this.followers.map(({ receipt }) => this.verbs.release(receipt, 0)))
    this.followers.length = 0
  }
}

/**
 * Like `Promise.all`, but waits for all calls to settle before it rejects. The calls for one group may be spread over
 * two batch requests.
 */
async function allAnswered(calls: readonly unknown[]): Promise<unknown[]> {
  await Promise.allSettled(calls)
  return Promise.all(calls)
}
