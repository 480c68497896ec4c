/**
 * Keeps the set of consumers that feed one sink, loop or subscription (one `Scope`), and adds up their statistics, such
 * as the number of acks. `repeat` and `switchMap` start a new consumer in each round, so the set could grow for ever. A
 * closed consumer is therefore held only by a weak reference, and its statistics are added to a running total.
 */
import type { Summary } from '../../contract/monitoring/events.ts'
import { addUp, NOTHING_DONE } from '../observe/reporter.ts'
import { WeakList } from '../store/weak-list.ts'
import type { Consumer } from './consumer.ts'

type Member = Pick<
  Consumer<never>,
  'stop' | 'closed' | 'summary' | 'context' | 'stalls' | 'isStopping' | 'wasStopped' | 'graceEndsAt' | 'graceEndOf'
>

export class Members {
  readonly #open = new Set<Member>()
  /**
   * The closed consumers that are still reachable. An RxJS operator may still be working on a message that one of them
   * has acked, and a cancel must be able to abort that work.
   */
  readonly #closed = new WeakList<Member>()
  #ofClosed = { summary: NOTHING_DONE, graceEndsAt: 0, wasStopped: false, hasSettled: false }

  get open(): Member[] {
    return [...this.#open]
  }

  /** The open consumers, and the closed ones that have not been garbage-collected. */
  get all(): Member[] {
    return [...this.#closed, ...this.#open]
  }

  get summary(): Summary {
    return addUp(
      this.#ofClosed.summary,
      this.open.map(({ summary }) => summary),
    )
  }

  get wasStopped(): boolean {
    return this.#ofClosed.wasStopped || this.open.some(({ wasStopped }) => wasStopped)
  }

  get hasSettled(): boolean {
    return this.#ofClosed.hasSettled || this.open.some(({ context }) => context.reporter.hasSettled)
  }

  get graceEndsAt(): number {
    return this.all.reduce((last, { graceEndsAt = 0 }) => Math.max(last, graceEndsAt), this.#ofClosed.graceEndsAt)
  }

  add(member: Member): void {
    this.#open.add(member)
    void member.closed.then(() => this.#onClosed(member))
  }

  #onClosed(member: Member): void {
    const before = this.#ofClosed
    this.#open.delete(member)
    this.#closed.add(member)
    this.#ofClosed = {
      summary: addUp(before.summary, [member.summary]),
      graceEndsAt: Math.max(before.graceEndsAt, member.graceEndsAt ?? 0),
      wasStopped: before.wasStopped || member.wasStopped,
      hasSettled: before.hasSettled || member.context.reporter.hasSettled,
    }
  }
}
