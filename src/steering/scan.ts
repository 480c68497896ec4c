/**
 * Reads listings for one request or one command, and bounds that work. A queue may hold a million messages, or thousands of a megabyte each.
 */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type {
  HistoryPage,
  InspectedMessage,
  Page,
  Paged,
  QueueStats,
  StoredDeadLetter,
  StoredFinished,
  StoredMessage,
} from '../contract/driver/driver.ts'
import { readRetries, type WholeDriver } from '../contract/driver/whole-driver.ts'
import { withoutQuotes } from '../contract/text/hidden-quotes.ts'
import { MAX_NAME_BYTES } from '../contract/validation/check-options.ts'
import { type OpenQueue, openQueueOf } from '../engine/store/open-queue.ts'
import { finishedAsMoved } from '../queue/moved.ts'
import { PAGE_BYTES, PAGE_SIZE, safePageSize } from '../queue/paging.ts'
import type { Queue } from '../queue.ts'

/** The number of messages that one search, grouping or listing reads. It then stops, and says how many it has read. @limit The dashboard */
const MAX_SCANNED_MESSAGES = 10_000
/** The total size of the payloads that one search, grouping or listing reads. @limit The dashboard */
const MAX_SCANNED_BYTES = 64 * 1_048_576
/** The duration of one search, grouping or listing. @limit The dashboard */
const MAX_SCAN_MS = 2_000
/** The same, while it passes over messages that no index can leave out: beside retries on etcd, or beside routed letters. @limit The dashboard */
const MAX_PASSING_MS = 30_000
/** A scan that cannot read all dead letters also reads this many of the newest. They show the trouble of the moment. */
const NEWEST_LETTERS = 100

export type MessageState = 'ready' | 'delayed' | 'claimed' | 'dead' | 'finished'
export type Stored = StoredMessage | StoredDeadLetter | StoredFinished

/** Only the history has an index of keys. */
type Wanted = { readonly [Field in 'after' | 'limit' | 'key']?: HistoryPage[Field] | undefined } & Pick<
  Page,
  'withoutPayloads'
>

export class Scan {
  readonly open: OpenQueue<unknown>
  readonly signal: AbortSignal | undefined
  readonly hidePayloads: boolean
  /** How many messages it has read. */
  messages = 0
  #bytes = 0
  #largestPayload: number | undefined
  /** The time counts from the first page. Otherwise a scan that has waited for the store's return would end there. */
  #beganAt = Number.POSITIVE_INFINITY
  #maxMs = MAX_SCAN_MS

  constructor(open: OpenQueue<unknown>, signal: AbortSignal | undefined, hidePayloads = false) {
    this.open = open
    this.signal = signal
    this.hidePayloads = hidePayloads
  }

  get isSpent(): boolean {
    return (
      this.messages >= MAX_SCANNED_MESSAGES ||
      this.#bytes >= MAX_SCANNED_BYTES ||
      performance.now() >= this.#beganAt + this.#maxMs
    )
  }

  stats(): Promise<QueueStats> {
    return this.open.request((driver) => driver.stats())
  }

  /** Counts messages that were read. Rejects if the request has aborted. */
  async spend(page: readonly { readonly bytes?: Uint8Array }[]): Promise<void> {
    this.#beganAt = Math.min(this.#beganAt, performance.now())
    this.messages += page.length
    for (const { bytes } of page) this.#bytes += bytes?.byteLength ?? 0
    // The memory backend answers without a tick of the event loop. Other requests, and the abort of this one, need a tick.
    await yieldToEventLoop(undefined, { signal: this.signal })
  }

  /** Takes back the cost of a message that the caller neither wants nor keeps. */
  passOver({ bytes }: Stored): void {
    this.messages -= 1
    this.#bytes -= bytes.byteLength
    this.#maxMs = MAX_PASSING_MS
  }

  /** Reads one page, which may be shorter than `limit`. */
  async read<S extends Stored>(
    state: MessageState | 'retries',
    { after, key, limit = PAGE_SIZE, withoutPayloads = false }: Wanted,
  ): Promise<Paged<S>> {
    const page: Page = {
      limit: Math.min(limit, this.#pageSize),
      withoutPayloads,
      ...(after !== undefined && { after }),
    }
    const list = async (driver: WholeDriver) => {
      if (state === 'retries') return readRetries(driver, page)
      if (state !== 'finished') return state === 'dead' ? driver.deadLetters(page) : driver.list(state, page)
      const finished = await driver.finished({ ...page, key })
      return { ...finished, items: finished.items.map(finishedAsMoved) }
    }
    const paged = await this.open.request<Paged<Stored>>(list)
    this.#largestPayload = Math.max(this.#largestPayload ?? 1, ...paged.items.map(({ bytes }) => bytes.byteLength))
    if (state === 'retries' && paged.items.length === 0) this.#maxMs = MAX_PASSING_MS
    await this.spend(paged.items)
    return { ...paged, items: this.#shown(paged.items) } as Paged<S>
  }

  /** Yields the messages of one state until the scan is spent. The queue has `count` of them. */
  async *messagesIn<S extends Stored>(
    state: MessageState,
    count: number,
    withoutPayloads = false,
  ): AsyncGenerator<S, undefined> {
    let after: string | undefined
    let unread = count
    while (!this.isSpent) {
      const { items, next } = await this.read<S>(state, { after, withoutPayloads })
      yield* items
      if (next === undefined) return
      after = next
      unread -= items.length
    }
    if (state === 'dead') yield* (await this.newestDeadLetters(unread)) as S[]
  }

  /** Reads the waiting, claimed or dead message with this id, which may be any text of a search. */
  async find(id = ''): Promise<InspectedMessage[]> {
    if (id === '' || Buffer.byteLength(id) > MAX_NAME_BYTES) return []
    const found = await this.open.request((driver) => driver.inspect(id))
    return found ? [this.hidePayloads ? withoutQuotes(found) : found] : []
  }

  /** Adds its payload to a message that was read without it, unless the message has gone since. */
  async withPayload(stored: Stored): Promise<Stored> {
    const found = await this.open.request((driver) => driver.inspect(stored.id, { isBrief: true }), {
      signal: this.signal,
    })
    return found ? { ...stored, bytes: found.bytes } : stored
  }

  /** Reads the last few of the `unread` dead letters, in the order of their deaths. */
  async newestDeadLetters(unread: number): Promise<Stored[]> {
    const limit = Math.min(unread, NEWEST_LETTERS, this.#pageSize)
    if (limit <= 0) return []
    return this.#shown(await this.open.request((driver) => driver.lastDeadLetters(limit))).toReversed()
  }

  /** An error as the client sees it. */
  errorOf(error: string): string {
    return this.hidePayloads ? withoutQuotes(error) : error
  }

  /** Filters and groups must see errors as the client does. Otherwise it could guess a hidden payload letter by letter. */
  #shown(items: readonly Stored[]): readonly Stored[] {
    return this.hidePayloads ? withoutQuotes(items) : items
  }

  /** etcd fetches all payloads of a page, however large they are. So only small payloads get long pages. */
  get #pageSize(): number {
    const largest = this.#largestPayload
    return Math.min(PAGE_SIZE, largest === undefined ? safePageSize(this.open) : Math.ceil(PAGE_BYTES / largest))
  }
}

/** A scan without bounds, for a person who can wait, and press Ctrl-C. */
export class WholeScan extends Scan {
  constructor(queue: Queue) {
    super(openQueueOf(queue) as OpenQueue<unknown>, undefined)
  }

  override get isSpent(): boolean {
    return false
  }
}
