/**
 * The messages of one FIFO group that one answer has brought. Only the first, the head, runs. The followers wait here.
 *
 * The followers share the lease of the head, and have no timer of their own. So when the engine loses the head, their leases end too.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { type Intake, type LeaseVerbs, MAX_AGE_MS, type Message } from '../pull/intake.ts'

export class Group {
  public head: Message
  readonly intake: Intake
  readonly verbs: LeaseVerbs
  readonly followers: Message[] = []
  #leaseEndsAt: number
  /** False once a release has begun. Even a failed one may have reached SQS. */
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

  /** Extends all leases, and fulfils with the answer for the head. */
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

  /** Makes the first follower the head, calls `onHead`, and adds that message to the intake. Releases followers that must not run. */
  advance(onHead: () => void): Promise<void> {
    const { intake } = this
    const leasedAt = (): number => Math.min(clock.now(), this.#leaseEndsAt - intake.leaseMs)
    return this.#inTurn(async () => {
      // The intake would extend an old lease too, but would block the other groups meanwhile. It repeats a failed extension.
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

  /** An extension that SQS gets after a release would hide the message again. */
  #inTurn<R>(call: () => Promise<R>): Promise<R> {
    const result = this.#lastCall.then(call, call)
    this.#lastCall = result
    return result
  }

  /** No message may overtake one whose claim has ended, so one such answer releases all followers. */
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
    // Another worker may hold expired messages by now.
    if (!this.isExpired) await allAnswered(this.followers.map(({ receipt }) => this.verbs.release(receipt, 0)))
    this.followers.length = 0
  }
}

/** As `Promise.all`, but rejects only when no call is in flight. The calls of one group may travel in two requests. */
async function allAnswered(calls: readonly unknown[]): Promise<unknown[]> {
  await Promise.allSettled(calls)
  return Promise.all(calls)
}
