/**
 * Lets requests share a costly read, so that ten tabs cost the store what one does.
 *
 * An answer is kept ten times as long as its read took. So one scan keeps the store busy for a tenth of the time at most.
 * The dashboard polls each view, so a quick one follows the store. A kept answer is marked as stale when the store's counts have changed.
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

/** The dashboard asks again after this time, so a younger answer counts as live. */
const LIVE_MS = 2_000

/** `hasChanged` compares cheap counts with those from before the read. */
interface Followed<R> {
  readonly answer: R
  hasChanged(): Promise<boolean>
}

type ReadStore<R> = (signal: AbortSignal) => Promise<R>

interface Read {
  /** The queue, workflow or schedules that it reads. */
  readonly name: string
  readonly answer: Promise<unknown>
  readonly stop: AbortController
  waiters: number
  /** An instant of `performance.now()`. Absent while the read runs. */
  keptUntil?: number
}

class SharedReads {
  readonly #reads = new Map<string, Read>()
  #running = 0

  /**
   * Fulfils with the answer of `read`, or of an earlier one with the same key. The read aborts when its last request has gone.
   *
   * `waitMs` is the time in which the read only waits. That costs the store nothing, so it keeps the answer no longer.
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

  /** As `share`, for the answer of a view. */
  async follow<R extends object>(context: RouteContext, key: unknown, read: ReadStore<Followed<R>>): Promise<R & Kept> {
    const { answer, hasChanged, at, endedAt } = await this.share(context, key, async (signal) => {
      const at = Date.now()
      return { ...(await read(signal)), at, endedAt: performance.now() }
    })
    const isStale = performance.now() - endedAt > LIVE_MS && (await hasChanged())
    return isStale ? { ...answer, staleFrom: at } : answer
  }

  /** Runs a scan, shared or not. Throws a `Refusal` at once if too many are running. */
  admit<R>(scan: () => Promise<R>): Promise<R> {
    if (this.#running >= MAX_RUNNING_READS)
      throw new Refusal('BUSY', `${MAX_RUNNING_READS} other listings and searches are running: try again later`)
    this.#running += 1
    return scan().finally(() => this.#running--)
  }

  /** Forgets the reads of one name, or all. Also the running ones, because they may have missed the change. */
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

/** Each dashboard has a monitor of its own. */
const ofMonitor = new WeakMap<object, SharedReads>()

export function readsOf({ monitor }: RouteContext): SharedReads {
  return ofMonitor.getOrInsertComputed(monitor, () => new SharedReads())
}
