/**
 * Waits for a locked file with timers, because a wait inside SQLite would block this thread.
 *
 * Even a read meets a lock: the last connection to close takes the whole file for a moment, to remove the log.
 */
import { performance } from 'node:perf_hooks'
import { setTimeout } from 'node:timers'
import { isBusy } from './errors.ts'

/** The first and the longest pause between two tries to get the lock. */
const FIRST_PAUSE_MS = 1
const MAX_PAUSE_MS = 20

/** A growing pause. It is random, so that processes which wait for the same lock do not try at the same time. */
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
