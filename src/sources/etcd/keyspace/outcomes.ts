import { type Message, NEVER } from '../../lifecycle/message.ts'
import type { QueueStore } from '../../lifecycle/queue-store.ts'
import type { Plan, Whereabouts } from '../plan.ts'
import { decode, decodeMessage, type EndedPage, encode, endOf, type Head, type Keys } from '../records.ts'

/** About how many outcomes one transaction deletes. */
const FORGOTTEN_AT_ONCE = 500

/**
 * The outcomes of one queue. Each transaction stores the ids of the messages that it has ended in one page. Old
 * outcomes are deleted by the page.
 *
 * Each id in a page still has the outcome of that page, unless a newer message has taken the id. Then `highestReused` is at
 * least the page's `first`. All other pages are deleted without a read.
 */
export class Outcomes {
  readonly keys: Keys
  readonly plan: Plan
  readonly queue: QueueStore
  #forgetAt: number
  #pagesEndAfter: number
  #highestReused: number
  readonly #storedPagesEndAfter: number
  /** The messages that the plan has ended, for its page. */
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

  /** The fields that the head stores. */
  get state(): Pick<Head, 'forgetAt' | 'pagesEndAfter' | 'highestReused'> {
    const forgetAt = this.#forgetAt === NEVER ? null : this.#forgetAt
    return { forgetAt, pagesEndAfter: this.#pagesEndAfter, highestReused: this.#highestReused }
  }

  /** Whether some outcomes may be past their time. */
  get areDue(): boolean {
    return this.#forgetAt <= this.queue.now
  }

  add(outcome: Message): void {
    this.#ended.push(outcome)
  }

  /** A new message takes the id of this outcome. The id stays in its page. */
  onReuse({ ending }: Message): void {
    this.#highestReused = Math.max(this.#highestReused, ending?.number ?? 0)
  }

  /** Makes `forget` check the outcomes after this time. */
  forgetAfter(ms: number): void {
    this.#forgetAt = Math.min(this.#forgetAt, this.queue.now + ms)
  }

  /** Stores the page of the plan. If the next plan has to delete pages, lets the transaction read them. */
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

  /** Deletes the oldest pages that are past their retention. Does nothing before `forgetAt`, unless there are too many. */
  forget(): void {
    const { now, counters, settings } = this.queue
    const { outcomesMs, maxOutcomes } = settings.retention
    // Leave out the outcomes of this plan. The last transaction has read pages only if there were too many without them.
    const areTooMany = this.#forgetAt !== NEVER && this.#areTooMany(counters.ends - this.#ended.length)
    if (this.#forgetAt > now && !areTooMany) return
    while (this.#deleted < FORGOTTEN_AT_ONCE && !this.queue.isFull) {
      const page = this.#oldestPage()
      const isPast = page && (page.at + outcomesMs <= now || page.last <= counters.ends - maxOutcomes)
      if (!isPast) return this.#waitFor(page)
      this.#deletePage(page)
    }
  }

  /** Stops deleting until the oldest page is past its retention. */
  #waitFor(oldest: EndedPage | undefined): void {
    const { now, settings } = this.queue
    const { outcomesMs } = settings.retention
    // The pause lets several pages grow old. Otherwise nearly each transaction would have to read one first.
    this.#forgetAt = oldest ? Math.max(oldest.at + outcomesMs, now + outcomesMs / 20) : NEVER
    // Requests count as ends, but have no page. Without this, they would keep `#areTooMany` true.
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

  /** Reads the outcomes first only if a newer message may have one of their ids. */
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
   * A later outcome of the id must stay until its own page goes. Otherwise the next message would find the id free, and not
   * raise `highestReused`. The later page would then delete that message.
   */
  #holdsOutcomeUpTo(key: string, last: number): boolean {
    const stored = this.plan.get(key)
    if (!stored) return false
    const { state, ending } = decodeMessage(stored)
    return state !== 'dead' && ending !== undefined && ending.number <= last
  }
}
