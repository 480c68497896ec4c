import { type Message, NEVER } from '../lifecycle/message.js'
import type { QueueStore } from '../lifecycle/queue-store.js'
import type { Plan } from './plan.js'
import { decode, decodeMessage, type EndedPage, encode, endOf, type Head, type Keys } from './records.js'

/** About how many outcomes one transaction deletes. */
const FORGOTTEN_AT_ONCE = 500
const PAGES = 500

/**
 * The outcomes of one queue. Each transaction stores the ids of the messages that it has ended in one page. Old
 * outcomes are deleted by the page.
 */
export class Outcomes {
  /** The next instant at which an outcome is past its retention, or an earlier one. */
  #forgetAt: number
  /** Outcomes up to this number are deleted. */
  #forgotten: number
  readonly #ended: string[] = []

  constructor(
    readonly keys: Keys,
    readonly plan: Plan,
    readonly queue: QueueStore,
    head: Head | undefined,
  ) {
    this.#forgetAt = head?.forgetAt ?? NEVER
    this.#forgotten = head?.forgotten ?? 0
  }

  /** The fields that the head stores. */
  get state(): Pick<Head, 'forgetAt' | 'forgotten'> {
    return { forgetAt: this.#forgetAt === NEVER ? null : this.#forgetAt, forgotten: this.#forgotten }
  }

  add({ id }: Message): void {
    this.#ended.push(id)
    this.forgetAfter(this.queue.settings.retention.outcomesMs)
  }

  /** Makes `forget` check the outcomes after this time. */
  forgetAfter(ms: number): void {
    this.#forgetAt = Math.min(this.#forgetAt, this.queue.now + ms)
  }

  putPage(): void {
    if (this.#ended.length === 0) return
    const { now, numbers } = this.queue
    const page: EndedPage = { at: now, ends: numbers.ends, ids: this.#ended }
    this.plan.put(this.keys.row('ended', [numbers.ends]), encode(page))
  }

  /** Deletes the oldest pages that are past their retention. Does nothing while there are few. */
  forget(): void {
    const { now, numbers, settings } = this.queue
    const { outcomesMs, maxOutcomes } = settings.retention
    const tooMany = numbers.ends - this.#forgotten > maxOutcomes + Math.max(FORGOTTEN_AT_ONCE, maxOutcomes / 10)
    if (this.#forgetAt > now && (this.#forgetAt === NEVER || !tooMany)) return
    const start = this.keys.rows('ended')
    let ids = 0
    let next: EndedPage | undefined
    const pages = this.plan.range(start, endOf(start), PAGES)
    for (const { key, value } of pages) {
      next = decode<EndedPage>(value).value
      ids += next.ids.length
      const isRetained = next.at + outcomesMs > now && next.ends > numbers.ends - maxOutcomes
      if (isRetained || ids > Math.max(FORGOTTEN_AT_ONCE, next.ids.length)) break
      for (const id of next.ids) this.#forgetId(id)
      this.plan.delete(key)
      this.#forgotten = next.ends
      next = undefined
    }
    if (next) this.#forgetAt = Math.max(next.at + outcomesMs, now + outcomesMs / 20)
    else this.#forgetAt = pages.length < PAGES ? NEVER : now
  }

  /** Deletes an outcome, unless a newer message has its id. */
  #forgetId(id: string): void {
    const key = this.keys.message(id)
    const stored = this.plan.get(key)
    if (stored && this.queue.isForgotten(decodeMessage(stored))) this.plan.delete(key)
  }
}
