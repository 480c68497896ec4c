/**
 * Reads message listings with a budget for the number of messages, bytes and time. The dashboard's routes use it,
 * because a queue may hold a million messages, or thousands of a megabyte each. The CLI uses `WholeScan`, which has no
 * budget.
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
/** The maximum duration of one search, grouping or listing. @limit The dashboard */
const MAX_SCAN_MS = 2_000
/**
 * The maximum duration of a search, grouping or listing that must skip messages which no index can exclude: when it
 * looks for retries on etcd, or for routed dead letters. @limit The dashboard
 */
const MAX_PASSING_MS = 30_000
/**
 * A scan that cannot read all dead letters also reads this many of the newest, because those show the current problem.
 */
const NEWEST_LETTERS = 100

export type MessageState = 'ready' | 'delayed' | 'claimed' | 'dead' | 'finished'
export type Stored = StoredMessage | StoredDeadLetter | StoredFinished

/**
 * The options for reading one page. `key` works only for finished messages, because only the history has an index of
 * keys.
 */
type Wanted = { readonly [Field in 'after' | 'limit' | 'key']?: HistoryPage[Field] | undefined } & Pick<
  Page,
  'withoutPayloads'
>

export class Scan {
  readonly open: OpenQueue<unknown>
  readonly signal: AbortSignal | undefined
  readonly hidePayloads: boolean
  /** How many messages this scan has read. */
  messages = 0
  #bytes = 0
  #largestPayload: number | undefined
  /**
   * When the first page arrived. The time budget starts only then, so that waiting for an unavailable store does not
   * use it up.
   */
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

  /** Charges a page of messages to the budget. Rejects if the request has been aborted. */
  async spend(page: readonly { readonly bytes?: Uint8Array }[]): Promise<void> {
    this.#beganAt = Math.min(this.#beganAt, performance.now())
    this.messages += page.length
    for (const { bytes } of page) this.#bytes += bytes?.byteLength ?? 0
    // The memory backend never yields to the event loop. Yield here, so that other requests can run and an abort is
    // noticed.
    await yieldToEventLoop(undefined, { signal: this.signal })
  }

  /**
   * Records that the caller has skipped a message as irrelevant. The message then does not count towards the scan's
   * limits, and the scan's time limit rises to `MAX_PASSING_MS`.
   */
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

  /**
   * Yields the messages of one state until the budget is used up. `count` is the queue's total for that state. A
   * cut-off scan of dead letters also yields the newest.
   */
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

  /** Looks up a waiting, claimed or dead message by id. `id` may be arbitrary search text. */
  async find(id = ''): Promise<InspectedMessage[]> {
    if (id === '' || Buffer.byteLength(id) > MAX_NAME_BYTES) return []
    const found = await this.open.request((driver) => driver.inspect(id))
    return found ? [this.hidePayloads ? withoutQuotes(found) : found] : []
  }

  /**
   * Loads the payload of a message that was listed without it. Returns the message unchanged if it no longer exists.
   */
  async withPayload(stored: Stored): Promise<Stored> {
    const found = await this.open.request((driver) => driver.inspect(stored.id, { isBrief: true }), {
      signal: this.signal,
    })
    return found ? { ...stored, bytes: found.bytes } : stored
  }

  /** Reads the newest dead letters, at most `unread` of them, in the order in which they failed. */
  async newestDeadLetters(unread: number): Promise<Stored[]> {
    const limit = Math.min(unread, NEWEST_LETTERS, this.#pageSize)
    if (limit <= 0) return []
    return this.#shown(await this.open.request((driver) => driver.lastDeadLetters(limit))).toReversed()
  }

  /** Returns an error as the client may see it. With `hidePayloads`, quoted values are removed. */
  errorOf(error: string): string {
    return this.hidePayloads ? withoutQuotes(error) : error
  }

  /**
   * Redacts errors before any filter or grouping sees them. Otherwise a client could guess a hidden payload character
   * by character.
   */
  #shown(items: readonly Stored[]): readonly Stored[] {
    return this.hidePayloads ? withoutQuotes(items) : items
  }

  /**
   * The page size, based on the largest payload so far. etcd fetches all payloads of a page, so large payloads need
   * short pages.
   */
  get #pageSize(): number {
    const largest = this.#largestPayload
    return Math.min(PAGE_SIZE, largest === undefined ? safePageSize(this.open) : Math.ceil(PAGE_BYTES / largest))
  }
}

/** A scan without a budget, for the CLI, whose user can wait or press Ctrl-C. */
export class WholeScan extends Scan {
  constructor(queue: Queue) {
    super(openQueueOf(queue) as OpenQueue<unknown>, undefined)
  }

  override get isSpent(): boolean {
    return false
  }
}
