/**
 * Caches the dashboard's expensive reads, and shares them among requests, so that ten browser tabs load the store no
 * more than one.
 *
 * A result is cached for ten times as long as its read took, between 1 and 20 s. So a repeated scan keeps the store
 * busy for about a tenth of the time, and a fast view stays nearly live. `follow` marks a cached result as stale if it
 * is more than 2 s old, and the store's counters have changed.
 */
import { abortable } from 'abort-controller-x'
import type { QueueStats } from '../../../contract/driver/driver.ts'
import { onDriver } from '../../../diagnosis/open.ts'
import { Refusal } from '../../errors.ts'
import type { Kept } from '../answers.ts'
import type { RouteContext } from '../route.ts'

/**
 * The number of searches, groupings and listings that run at once, each with a page of payloads. One more gets status 429.
 * @limit The dashboard
 */
const MAX_RUNNING_READS = 16
const MAX_KEPT_ANSWERS = 32
const MIN_KEEP_MS = 1_000
const MAX_KEEP_MS = 20_000
const ALL_COUNTS = ['ready', 'delayed', 'claimed', 'dead', 'enqueuedTotal'] as const

/** The web UI's polling interval. A cached result younger than this is never marked as stale. */
const LIVE_MS = 2_000

/** The result of a read, with a cheap check of whether the store's counters have changed since before that read. */
interface Followed<R> {
  readonly answer: R
  hasChanged(): Promise<boolean>
}

type ReadStore<R> = (signal: AbortSignal) => Promise<R>

interface Read {
  /** The name of the queue, workflow or `Schedules` that is read. */
  readonly name: string
  readonly answer: Promise<unknown>
  readonly stop: AbortController
  waiters: number
  /** When the cached result expires, as a `performance.now()` time. Absent while the read is running. */
  keptUntil?: number
}

class SharedReads {
  readonly #reads = new Map<string, Read>()
  #running = 0

  /**
   * Resolves to the result of `read`, or of a running or cached read with the same `key`. The read is aborted when all
   * requests that wait for it have been aborted.
   *
   * `waitMs` is the time for which the read only sleeps. That costs the store nothing, so it does not extend the
   * caching time.
   */
  async share<R>({ name, signal }: RouteContext, key: unknown, read: ReadStore<R>, waitMs = 0): Promise<R> {
    signal.throwIfAborted()
    this.#forgetOld()
    const id = JSON.stringify([name, key])
    const shared = this.#reads.get(id) ?? this.#start(id, name, read, waitMs)
    shared.waiters += 1
    try {
      return (await abortable(signal, shared.answer)) as R
    } finally {
      shared.waiters -= 1
      if (shared.waiters === 0 && shared.keptUntil === undefined) {
        shared.stop.abort()
        if (this.#reads.get(id) === shared) this.#reads.delete(id)
      }
    }
  }

  /** Like `share`, but adds `staleFrom` to a cached result if the store has changed since it was read. */
  async follow<R extends object>(context: RouteContext, key: unknown, read: ReadStore<Followed<R>>): Promise<R & Kept> {
    const { answer, hasChanged, at, endedAt } = await this.share(context, key, async (signal) => {
      const at = Date.now()
      return { ...(await read(signal)), at, endedAt: performance.now() }
    })
    const isStale = performance.now() - endedAt > LIVE_MS && (await hasChanged())
    return isStale ? { ...answer, staleFrom: at } : answer
  }

  /**
   * Runs a scan, whether shared or not. Throws a `Refusal` immediately if `MAX_RUNNING_READS` scans are already
   * running.
   */
  admit<R>(scan: () => Promise<R>): Promise<R> {
    if (this.#running >= MAX_RUNNING_READS)
      throw new Refusal('BUSY', `${MAX_RUNNING_READS} other listings and searches are running: try again later`)
    this.#running += 1
    return scan().finally(() => this.#running--)
  }

  /**
   * Drops the cached reads of one name, or all of them. Running reads are dropped too, because they may have missed the
   * change.
   */
  invalidate(name?: string): void {
    for (const [id, read] of this.#reads) if (name === undefined || read.name === name) this.#reads.delete(id)
  }

  #start(id: string, name: string, read: ReadStore<unknown>, waitMs: number): Read {
    const stop = new AbortController()
    const startedAt = performance.now()
    const run = async () => {
      const answer = await read(stop.signal)
      const now = performance.now()
      shared.keptUntil = now + Math.min(Math.max(10 * (now - startedAt - waitMs), MIN_KEEP_MS), MAX_KEEP_MS)
      return answer
    }
    const shared: Read = { name, stop, waiters: 0, answer: this.admit(run) }
    this.#reads.set(id, shared)
    return shared
  }

  #forgetOld(): void {
    for (const [id, { keptUntil }] of this.#reads) {
      if (keptUntil === undefined) continue
      if (keptUntil <= performance.now() || this.#reads.size > MAX_KEPT_ANSWERS) this.#reads.delete(id)
    }
  }
}

/** Reads the counts of a queue. Resolves to a function that says whether the `named` ones have changed since. */
export async function noteCounts(
  { backend }: RouteContext,
  queue: string,
): Promise<(named?: readonly (keyof QueueStats)[]) => Promise<boolean>> {
  const read = () => onDriver(backend, queue, (driver) => driver.stats())
  const before = await read()
  return async (named = ALL_COUNTS) => {
    const now = await read()
    return named.some((name) => now[name] !== before[name])
  }
}

/** The cache of each dashboard, keyed by its monitor, which is unique to that dashboard. */
const ofMonitor = new WeakMap<object, SharedReads>()

export function readsOf({ monitor }: RouteContext): SharedReads {
  return ofMonitor.getOrInsertComputed(monitor, () => new SharedReads())
}
