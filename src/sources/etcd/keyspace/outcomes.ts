import { type Message, NEVER } from '../../lifecycle/message.ts'
import type { QueueStore } from '../../lifecycle/queue-store.ts'
import type { Plan, Whereabouts } from '../plan.ts'
import { decode, decodeMessage, type EndedPage, encode, endOf, type Head, type Keys } from '../records.ts'

/** The approximate maximum number of records of finished messages that one transaction deletes. */
const FORGOTTEN_AT_ONCE = 500

/**
 * Deletes a queue's *outcomes* (the records of finished messages) on etcd, once they are past their retention.
 * `EtcdQueue` uses it.
 *
 * Each transaction stores the ids of the messages that it has finished in one etcd value, a *page*. Old outcomes are
 * deleted a page at a time, usually without being read.
 *
 * That would be unsafe if a newer message has reused one of the ids, because it is stored under the same etcd key. So
 * `highestReused` records the highest sequence number of an outcome whose id was reused. Pages that start at or below
 * that number are checked id by id.
 */
export class Outcomes {
  readonly keys: Keys
  readonly plan: Plan
  readonly queue: QueueStore
  #forgetAt: number
  #pagesEndAfter: number
  #highestReused: number
  readonly #storedPagesEndAfter: number
  /** The messages that the planned transaction finishes. Their ids are stored together, in one etcd value. */
  readonly #ended: Message[] = []
  #deleted = 0

  constructor(keys: Keys, plan: Plan, queue: QueueStore, head: Head | undefined) {
    this.keys = keys
    this.plan = plan
    this.queue = queue
    this.#forgetAt = head?.forgetAt ?? NEVER
    this.#pagesEndAfter = head?.pagesEndAfter ?? 0
    this.#highestReused = head?.highestReused ?? 0
    this.#storedPagesEndAfter = this.#pagesEndAfter
  }

  /** The fields that are stored with the queue's counters, in its head key. */
  get state(): Pick<Head, 'forgetAt' | 'pagesEndAfter' | 'highestReused'> {
    const forgetAt = this.#forgetAt === NEVER ? null : this.#forgetAt
    return { forgetAt, pagesEndAfter: this.#pagesEndAfter, highestReused: this.#highestReused }
  }

  /** Whether some records of finished messages may be past their retention. */
  get areDue(): boolean {
    return this.#forgetAt <= this.queue.now
  }

  add(outcome: Message): void {
    this.#ended.push(outcome)
  }

  /**
   * Records that a new message has reused the id of this finished message. The id stays in the list of ids to delete
   * later, so that deletion must now check each id first.
   */
  onReuse({ ending }: Message): void {
    this.#highestReused = Math.max(this.#highestReused, ending?.number ?? 0)
  }

  /** Schedules the next retention check for `ms` from now, unless an earlier one is scheduled. */
  forgetAfter(ms: number): void {
    this.#forgetAt = Math.min(this.#forgetAt, this.queue.now + ms)
  }

  /**
   * Writes the *page* for the planned transaction: the list of the messages that it finishes. If the next transaction
   * will have to delete old pages, this one also prefetches them.
   */
  putPage(): void {
    const first = this.#ended[0]?.ending?.number
    if (first === undefined) return
    const { now, counters, settings } = this.queue
    const page: EndedPage = { at: now, first, last: counters.ends, ids: this.#ended.map(({ id }) => id) }
    this.plan.put(this.keys.row('ended', [page.last]), encode(page))
    this.forgetAfter(settings.retention.outcomesMs)
    if (!this.#areTooMany(counters.ends)) return
    const start = this.keys.rows('ended')
    this.plan.prefetch(start, endOf(start), FORGOTTEN_AT_ONCE, this.#pagesAfter(this.#pagesEndAfter))
  }

  /**
   * Deletes the oldest records of finished messages that are past their retention. Does nothing before the time
   * `forgetAt`, unless the queue is well over `maxOutcomes`.
   */
  forget(): void {
    const { now, counters, settings } = this.queue
    const { outcomesMs, maxOutcomes } = settings.retention
    // Do not count the messages that this transaction finishes. The previous transaction decided without them whether
    // to prefetch the old records, so this way both reach the same decision.
    const areTooMany = this.#forgetAt !== NEVER && this.#areTooMany(counters.ends - this.#ended.length)
    if (this.#forgetAt > now && !areTooMany) return
    while (this.#deleted < FORGOTTEN_AT_ONCE && !this.queue.isFull) {
      const page = this.#oldestPage()
      const isPast = page && (page.at + outcomesMs <= now || page.last <= counters.ends - maxOutcomes)
      if (!isPast) return this.#waitFor(page)
      this.#deletePage(page)
    }
  }

  /** Schedules the next retention check for the time when the oldest finished messages pass their retention. */
  #waitFor(oldest: EndedPage | undefined): void {
    const { now, settings } = this.queue
    const { outcomesMs } = settings.retention
    // Wait at least a twentieth of the retention, so that each check deletes the records of several transactions
    // together. Otherwise nearly every transaction would need an extra read.
    this.#forgetAt = oldest ? Math.max(oldest.at + outcomesMs, now + outcomesMs / 20) : NEVER
    // Skip the sequence numbers before the oldest stored page of finished messages. Replies to `request()` use up
    // numbers, but are in no page. They would otherwise keep `#areTooMany` true.
    if (oldest) this.#pagesEndAfter = oldest.last - 1
  }

  #areTooMany(ends: number): boolean {
    const { maxOutcomes } = this.queue.settings.retention
    return ends - this.#pagesEndAfter > maxOutcomes + Math.max(FORGOTTEN_AT_ONCE, maxOutcomes / 10)
  }

  #oldestPage(): EndedPage | undefined {
    const start = this.keys.rows('ended')
    const [row] = this.plan.range(start, endOf(start), 1, this.#pagesAfter(this.#storedPagesEndAfter))
    return row && decode<EndedPage>(row.value).value
  }

  #pagesAfter(number: number): Whereabouts {
    const keyOf = (last: number) => this.keys.row('ended', [last])
    return { from: keyOf(number + 1), likelyEnds: [keyOf(number + 2 * FORGOTTEN_AT_ONCE)] }
  }

  /**
   * Deletes a *page* (the list of messages that one transaction has finished) and the records of those messages. The
   * records are only read first if one of their ids may have been reused.
   */
  #deletePage({ first, last, ids }: EndedPage): void {
    for (const id of ids) {
      const key = this.keys.message(id)
      if (this.#highestReused < first || this.#holdsOutcomeUpTo(key, last)) this.plan.delete(key)
    }
    this.plan.delete(this.keys.row('ended', [last]))
    this.#deleted += ids.length
    this.#pagesEndAfter = last
  }

  /**
   * Whether the etcd key `key` holds a finished message whose sequence number is at most `last`.
   *
   * If the id was reused and has finished again, that later record must stay until its own page is deleted. Suppose
   * that it were deleted now. A third message could then take the id without `highestReused` being raised, and deleting
   * the later page would delete that live message.
   */
  #holdsOutcomeUpTo(key: string, last: number): boolean {
    const stored = this.plan.get(key)
    if (!stored) return false
    const { state, ending } = decodeMessage(stored)
    return state !== 'dead' && ending !== undefined && ending.number <= last
  }
}
