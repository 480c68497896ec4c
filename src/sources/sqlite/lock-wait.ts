/**
 * Retries work on a locked SQLite file, with a backoff on timers. SQLite's own busy timeout would block the event loop.
 * `SqliteBackend` uses it for reads, and `GroupCommit` uses the same backoff for writes.
 *
 * Even a read can find the file locked, because the last connection to close locks it briefly to remove the write-ahead
 * log.
 */
import { performance } from 'node:perf_hooks'
import { setTimeout } from 'node:timers'
import { isBusy } from './errors.ts'

/** The first and the longest pause between two tries to get the lock. */
const FIRST_PAUSE_MS = 1
const MAX_PAUSE_MS = 20

/**
 * Returns an exponential backoff with jitter, so that processes waiting for the same lock do not retry simultaneously.
 */
export function pauseMsAfter(tries: number): number {
  return Math.min(FIRST_PAUSE_MS * 2 ** tries, MAX_PAUSE_MS) * (0.5 + Math.random() / 2)
}

/** Repeats `work` while the file is locked. After `busyTimeoutMs`, rejects with the error of SQLite. */
export async function whenUnlocked<T>(busyTimeoutMs: number, work: () => T): Promise<T> {
  const endsAt = performance.now() + busyTimeoutMs
  for (let tries = 0; ; tries += 1) {
    try {
      return work()
    } catch (error) {
      if (!isBusy(error) || performance.now() >= endsAt) throw error
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMsAfter(tries)))
  }
}
