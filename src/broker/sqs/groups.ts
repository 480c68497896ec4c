/**
 * Keeps the order of each FIFO group under `fifoBatch`. Wraps the verbs of a single message, so that they cover its followers.
 *
 *     the head is deleted, or its last delivery ends   the first follower becomes the head
 *     the head is extended                             the followers are extended
 *     the head is released or lost, or a stop begins   the followers are released
 */
import type { Broker } from '../broker.ts'
import type { Intake, Message } from '../pull/intake.ts'
import { Group } from './group.ts'
import type { Redrive } from './redrive.ts'
import { Setbacks } from './setbacks.ts'

export type Verbs = Pick<Broker<string>, 'ack' | 'release' | 'extend'>

export class Groups implements Verbs {
  readonly verbs: Verbs
  readonly redrive: Redrive
  readonly setbacks = new Setbacks()
  /** The groups that have followers, by the receipts of their heads. After an error a group stays, because the engine repeats the call. */
  readonly #byHead = new Map<string, Group>()
  readonly #advancing = new Set<Group>()

  constructor(verbs: Verbs, redrive: Redrive) {
    this.verbs = verbs
    this.redrive = redrive
  }

  /** Keeps the followers in an answer, and returns the heads. */
  admit(messages: readonly Message[], intake: Intake): Message[] {
    // The engine never settles a head whose lease has ended.
    for (const [receipt, group] of this.#byHead) if (group.isExpired) this.#byHead.delete(receipt)
    const groups = new Map<string | undefined, Group>()
    for (const message of messages) {
      const group = groups.get(message.key)
      if (group) group.followers.push(message)
      else groups.set(message.key, new Group(message, intake, this.verbs))
    }
    for (const group of groups.values()) {
      this.#track(group)
      this.setbacks.onReceived(group.head, intake.leaseMs)
    }
    return [...groups.values()].map(({ head }) => head)
  }

  /** How many followers are about to enter the intake. */
  countComing(intake: Intake): number {
    return [...this.#advancing].filter((group) => group.intake === intake).length
  }

  readonly ack = (receipt: string): unknown => {
    const group = this.#byHead.get(receipt)
    const answer = this.verbs.ack(receipt)
    this.setbacks.onAcked(receipt)
    if (group) void this.#advanceAfter(answer, group)
    return answer
  }

  readonly extend = (receipt: string, leaseMs: number): unknown => {
    this.setbacks.onHidden(receipt, leaseMs)
    return this.#byHead.get(receipt)?.extend(leaseMs) ?? this.verbs.extend(receipt, leaseMs)
  }

  readonly release = (receipt: string, delayMs: number): unknown => {
    const group = this.#byHead.get(receipt)
    this.setbacks.onReleased(receipt, delayMs)
    return group ? this.#releaseHead(group, delayMs) : this.verbs.release(receipt, delayMs)
  }

  async releaseFollowers(intake: Intake): Promise<void> {
    const groups = [...this.#byHead.values()].filter((group) => group.intake === intake)
    await Promise.allSettled(groups.map((group) => group.releaseFollowers()))
  }

  async #releaseHead(group: Group, delayMs: number): Promise<unknown> {
    const { receipt, deliveryCount = 1 } = group.head
    // SQS will move this head to the dead letter queue. It would move released followers too, although they have never run.
    if (!group.intake.isStopped && (await this.redrive.isLastDelivery(deliveryCount))) {
      const answer = this.verbs.release(receipt, delayMs)
      void this.#advanceAfter(answer, group)
      return answer
    }
    // The hidden head locks the group. If it became visible first, SQS could deliver the group with a gap.
    await group.releaseFollowers()
    this.#byHead.delete(receipt)
    return this.verbs.release(receipt, delayMs)
  }

  /** Counts as a request of the intake, so that a receive and a stop both wait for the follower. */
  async #advanceAfter(answer: unknown, group: Group): Promise<void> {
    const { receipt } = group.head
    const request = group.intake.open(0)
    this.#advancing.add(group)
    try {
      await ((await answer) === false ? group.releaseFollowers() : group.advance(() => this.#track(group)))
      this.#byHead.delete(receipt)
    } catch {
      // The caller gets the error of the head. Followers whose release has failed come back when their lease ends.
    }
    this.#advancing.delete(group)
    request.end()
  }

  #track(group: Group): void {
    if (group.followers.length > 0) this.#byHead.set(group.head.receipt, group)
  }
}
