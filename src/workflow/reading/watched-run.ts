/**
 * Polls the store for one workflow run, so that all `watch()` calls for that run on one `Workflow` object share the
 * same reads. `stream.ts` uses it. The first watcher that needs new data calls the store, and the others share the
 * result.
 *
 * Each watcher pulls at its own pace, so no events are buffered for a slow watcher. Polling is necessary because a
 * store sends no notification when a run's history grows. The interval grows while the run is idle.
 */
import type { Records } from '../records.ts'
import { Ids, type RunRecord, series } from '../stored/record.ts'
import type { PartCache } from './part-cache.ts'
import { endedInputsOf, MIN_PROGRESS_MS } from './progress.ts'
import { readRecordWith } from './read-record.ts'

/** The polling interval as a fraction of the time for which the run has been idle, within the bounds below. */
const POLL_SHARE = 1 / 4
const MIN_POLL_MS = 25
const MAX_POLL_MS = 1_000
/** The maximum polling interval in virtual time, where a test may simulate weeks. */
const MAX_VIRTUAL_POLL_MS = 3_600_000
const PARTS_PER_READ = 16
/** Stands in for the text of a history message that is not in the store. */
const MISSING = ''

/** The result of one poll. */
export interface Poll {
  readonly record: RunRecord | undefined
  /**
   * One more than the number of the last known history message. It can be higher than `nextPart` in the run's state,
   * because a worker may store history ahead of the state.
   */
  readonly nextPart: number
  readonly answeredAt: number
  /** When a poll last found new history events. */
  readonly changedAt: number
  /** When a poll last found that a map had made progress. */
  readonly progressAt: number
  readonly nextPollAt: number
}

export class WatchedRun {
  readonly records: Records
  readonly id: string
  readonly cache: PartCache
  readonly #closing = new AbortController()
  /** The reads of older history messages that are in flight, so that watchers can share them. */
  readonly #blocks = new Map<string, Promise<string[]>>()
  #polling: Promise<Poll> | undefined
  #last: Poll | undefined

  constructor(records: Records, id: string, cache: PartCache) {
    this.records = records
    this.id = id
    this.cache = cache
  }

  /**
   * Resolves to the run's current state for a new watcher. A recent poll's result is reused only if it showed an
   * unfinished run, because a missing or ended run may have been started or retried since.
   */
  async firstPoll(): Promise<Poll> {
    const earlier = await (this.#polling ?? this.#last)
    if (!earlier?.record || earlier.record.end) return this.#poll()
    const isFresh = this.records.queue.clock.now() < Math.min(earlier.nextPollAt, earlier.answeredAt + MAX_POLL_MS)
    return isFresh ? earlier : this.#poll()
  }

  async pollAfter(seen: Poll): Promise<Poll> {
    return this.#last && this.#last !== seen ? this.#last : this.#poll()
  }

  /**
   * Resolves to the JSON of one or more consecutive *parts* (the numbered messages that store a run's history),
   * starting at `from` and ending before `to`. The list is empty if the part `from` is missing.
   */
  async readParts(record: RunRecord, from: number, to: number): Promise<string[]> {
    if (from >= to) return []
    const cached = this.cache.get(keyOf(record, from))
    if (cached !== undefined) return upToMissing([cached])
    // Read history messages in blocks with fixed boundaries, so that watchers which resume at different events still
    // share their reads.
    const start = from - (from % PARTS_PER_READ)
    const end = Math.min(to, start + PARTS_PER_READ)
    const key = keyOf(record, end)
    const block = this.#blocks.get(key) ?? this.#readBlock(record, start, end).finally(() => this.#blocks.delete(key))
    this.#blocks.set(key, block)
    return upToMissing((await block).slice(from - start))
  }

  /** Aborts the pending reads. During an outage of the store, their retries would otherwise keep the process alive. */
  close(): void {
    this.#closing.abort()
  }

  #poll(): Promise<Poll> {
    this.#polling ??= this.#readChanges().finally(() => {
      this.#polling = undefined
    })
    return this.#polling
  }

  /** Reads the run's state and the next messages of its history in one call. */
  async #readChanges(): Promise<Poll> {
    const last = this.#last
    const from = last?.nextPart ?? 0
    const count = last?.changedAt === last?.answeredAt ? PARTS_PER_READ : 1
    const ids = last?.record ? this.#partIds(last.record, from, from + count) : []
    const { record, values } = await readRecordWith(this.records, this.id, ids, this.#closing.signal)
    let nextPart = record?.nextPart ?? 0
    if (record && record.historyId === last?.record?.historyId) {
      const texts = upToMissing(values.map(textOf))
      for (const [at, text] of texts.entries()) this.cache.add(keyOf(record, from + at), text)
      nextPart = Math.max(nextPart, from + texts.length)
    }
    this.#last = this.#answer(record, nextPart, last)
    return this.#last
  }

  #answer(record: RunRecord | undefined, nextPart: number, last: Poll | undefined): Poll {
    const now = this.records.queue.clock.now()
    const changedAt = last?.nextPart === nextPart ? last.changedAt : now
    const isSame = last && endedInputsOf(last.record?.steps ?? []) === endedInputsOf(record?.steps ?? [])
    const progressAt = isSame ? last.progressAt : now
    const delayMs = Math.min(
      this.#delayAfter(now - changedAt),
      Math.max(MIN_PROGRESS_MS, this.#delayAfter(now - progressAt)),
    )
    return { record, nextPart, answeredAt: now, changedAt, progressAt, nextPollAt: now + delayMs }
  }

  #delayAfter(quietMs: number): number {
    const maxMs = this.records.queue.backend.scheduler ? MAX_VIRTUAL_POLL_MS : MAX_POLL_MS
    return Math.min(maxMs, Math.max(MIN_POLL_MS, POLL_SHARE * quietMs))
  }

  async #readBlock(record: RunRecord, start: number, end: number): Promise<string[]> {
    const ids = this.#partIds(record, start, end)
    const cached = ids.map((_, at) => this.cache.get(keyOf(record, start + at)))
    const lacking = ids.filter((_, at) => cached[at] === undefined)
    const stored = await this.records.read(lacking, this.#closing.signal)
    const texts = cached.map((text) => text ?? textOf(stored.shift()))
    for (const [at, text] of texts.entries()) this.cache.add(keyOf(record, start + at), text)
    return texts
  }

  #partIds(record: RunRecord, from: number, to: number): string[] {
    return series(new Ids(this.records.name, this.id, record).partPrefix, from, to)
  }
}

/**
 * The cache key of one history message. It includes the run's random `tag`, which `run.restart()` changes, so that the
 * cache stops serving the history that the restart deletes.
 */
function keyOf({ tag }: RunRecord, part: number): string {
  return `${tag}/${part}`
}

function textOf(part: unknown): string {
  return part === undefined ? MISSING : JSON.stringify(part)
}

function upToMissing(texts: string[]): string[] {
  return texts.includes(MISSING) ? texts.slice(0, texts.indexOf(MISSING)) : texts
}
