/**
 * Keeps the order within each SQS FIFO group when `fifoBatch` lets one request return several messages of a group. Only
 * the first message of a group (its *head*) runs, and the others (its *followers*) wait in memory. `sqs.ts` routes
 * `ack`, `release` and `extend` through this class, which applies them to the followers too:
 *
 *     the head is deleted, or its last delivery ends       the first follower becomes the head
 *     the head is extended                                 the followers are extended
 *     the head is released or lost, or a shutdown begins   the followers are released
 */
import type { Broker } from '../broker.ts'
import type { Intake, Message } from '../pull/intake.ts'
import { Group } from './group.ts'
import type { Redrive } from './redrive.ts'
import { FailurePredictor } from './setbacks.ts'

export type Verbs = Pick<Broker<string>, 'ack' | 'release' | 'extend'>

export class Groups implements Verbs {
  readonly verbs: Verbs
  readonly redrive: Redrive
  readonly failurePredictor = new FailurePredictor()
  /**
   * The FIFO groups that have messages waiting in memory, by the receipt handle of each group's running message. A
   * group is kept after a failed call, because the engine retries that call.
   */
  readonly #byHead = new Map<string, Group>()
  readonly #advancing = new Set<Group>()

  constructor(verbs: Verbs, redrive: Redrive) {
    this.verbs = verbs
    this.redrive = redrive
  }

  /**
   * Sorts the messages of one response into FIFO groups. Returns the first message of each group, and keeps the others
   * in memory.
   */
  admit(messages: readonly Message[], intake: Intake): Message[] {
    // Forget expired groups, because the engine never acks or releases a message whose lease has expired.
    for (const [receipt, group] of this.#byHead) if (group.isExpired) this.#byHead.delete(receipt)
    const groups = new Map<string | undefined, Group>()
    for (const message of messages) {
      const group = groups.get(message.key)
      if (group) group.followers.push(message)
      else groups.set(message.key, new Group(message, intake, this.verbs))
    }
    for (const group of groups.values()) {
      this.#track(group)
      this.failurePredictor.onReceived(group.head, intake.leaseMs)
    }
    return [...groups.values()].map(({ head }) => head)
  }

  /**
   * Returns how many waiting messages are about to become the first of their FIFO group, and so be added to the buffer
   * `intake`.
   */
  countComing(intake: Intake): number {
    return [...this.#advancing].filter((group) => group.intake === intake).length
  }

  readonly ack = (receipt: string): unknown => {
    const group = this.#byHead.get(receipt)
    const answer = this.verbs.ack(receipt)
    this.failurePredictor.onAcked(receipt)
    if (group) void this.#advanceAfter(answer, group)
    return answer
  }

  readonly extend = (receipt: string, leaseMs: number): unknown => {
    this.failurePredictor.onHidden(receipt, leaseMs)
    return this.#byHead.get(receipt)?.extend(leaseMs) ?? this.verbs.extend(receipt, leaseMs)
  }

  readonly release = (receipt: string, delayMs: number): unknown => {
    const group = this.#byHead.get(receipt)
    this.failurePredictor.onReleased(receipt, delayMs)
    return group ? this.#releaseHead(group, delayMs) : this.verbs.release(receipt, delayMs)
  }

  async releaseFollowers(intake: Intake): Promise<void> {
    const groups = [...this.#byHead.values()].filter((group) => group.intake === intake)
    await Promise.allSettled(groups.map((group) => group.releaseFollowers()))
  }

  async #releaseHead(group: Group, delayMs: number): Promise<unknown> {
    const { receipt, deliveryCount = 1 } = group.head
    // After a message's last delivery, SQS moves it to its dead-letter queue. Run the later messages of its FIFO group
    // now instead of releasing them. SQS would otherwise move them there too, although they have never run.
    if (!group.intake.isStopped && (await this.redrive.isLastDelivery(deliveryCount))) {
      const answer = this.verbs.release(receipt, delayMs)
      void this.#advanceAfter(answer, group)
      return answer
    }
    // Release the later messages of the FIFO group first, while its first message is still hidden and so locks the
    // group. If the first message became visible earlier, SQS could deliver the group with a gap.
    await group.releaseFollowers()
    this.#byHead.delete(receipt)
    return this.verbs.release(receipt, delayMs)
  }

  /**
   * Lets the next message of a FIFO group run, once SQS has answered the ack or the release of the previous one. The
   * wait is registered like a pending receive request, so that `receive()` and a shutdown both wait for that next
   * message.
   */
  async #advanceAfter(answer: unknown, group: Group): Promise<void> {
    const { receipt } = group.head
    const request = group.intake.open(0)
    this.#advancing.add(group)
    try {
      await ((await answer) === false ? group.releaseFollowers() : group.advance(() => this.#track(group)))
      this.#byHead.delete(receipt)
    } catch {
      // Ignore the error. The caller already gets the error for the group's first message. Later messages whose release
      // has failed return when their leases expire.
    }
    this.#advancing.delete(group)
    request.end()
  }

  #track(group: Group): void {
    if (group.followers.length > 0) this.#byHead.set(group.head.receipt, group)
  }
}
