/**
 * Retries an enqueue that a full queue has rejected, for the `waitForRoom` option and for `toQueue`.
 *
 * No store sends a notification when capacity frees up, so this polls with a growing delay. It reserves nothing in the
 * store meanwhile.
 */

import type { NewMessage } from '../../contract/driver/driver.ts'
import { describeFullQueue, QueueFullError } from '../../contract/errors/errors.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import { onAbort } from '../async/signals.ts'

const FIRST_PAUSE_MS = 5
export const LONGEST_PAUSE_MS = 500

/**
 * Flags a `QueueFullError` for an enqueue that is too large even for an empty queue, so that retrying is useless. It is
 * a global symbol, because the error may come from another copy of Millrace.
 */
const PERMANENT = Symbol.for('millrace.permanentRefusal')

/** Calls `store` until the queue accepts it. `onFull` pauses between two tries, or throws to give up. */
export async function retryWhileFull<R>(
  store: () => Promise<R>,
  onFull: (pauseMs: number, refusal: QueueFullError) => Promise<void>,
): Promise<R> {
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
    try {
      return await store()
    } catch (error) {
      if (!isTransientRefusal(error)) throw error
      await onFull(pauseMs, error)
    }
  }
}

export function isTransientRefusal(error: unknown): error is QueueFullError {
  return error instanceof QueueFullError && !(PERMANENT in error)
}

/**
 * Rethrows the error of an enqueue. If `messages` alone exceed the queue's limit, first marks the error as permanent,
 * so that nobody retries it.
 */
export function rethrowRefusal(error: unknown, messages: readonly NewMessage[]): never {
  if (!isTransientRefusal(error)) throw error
  const counted = messages.filter(({ key }) => error.key === undefined || key === error.key)
  const distinct = [...new Map(counted.map((message) => [message.id, message])).values()]
  const needed = distinct.reduce((sum, message) => sum + (error.limit === 'maxBytes' ? sizeOf(message) : 1), 0)
  if (needed > error.maximum) {
    Object.defineProperty(error, PERMANENT, { value: true })
    error.message = describeFullQueue(error, `This call alone needs ${needed}. Split it into smaller calls`)
  }
  throw error
}

/** Fulfils after `ms`, or when one of the signals aborts. */
export async function pause(clock: Clock, ms: number, ...signals: (AbortSignal | undefined)[]): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = clock.after(ms, resolve)
  const listeners = signals.map((signal) => onAbort(signal, resolve))
  await promise
  timer.stop()
  for (const forget of listeners) forget()
}
