import { CancelledError } from '../contract/errors.js'
import type { Enqueued, Entry } from '../contract/queue.js'
import { onAbort } from '../engine/async/signals.js'
import { confirmCodec, prepare } from '../engine/store/messages.js'
import type { OpenQueue } from '../engine/store/open-queue.js'

interface Conditions {
  readonly signal?: AbortSignal | undefined
  /** Nothing is sent before this has fulfilled. */
  readonly after?: Promise<unknown> | undefined
  /** Once this is true, each try sends an empty batch. It stores nothing, and its answer ends the repeats. */
  readonly isWithdrawn?: () => boolean
}

/** Stores all entries in this order, or none. Sends nothing if one of them is not valid. */
export async function enqueue<T>(
  queue: OpenQueue<T>,
  entries: readonly Entry<T>[],
  { signal, after, isWithdrawn }: Conditions = {},
): Promise<Enqueued[]> {
  if (signal?.aborted) throw cancelled(signal)
  if (entries.length === 0) return []
  const prepared = entries.map((entry) => prepare(queue, entry))
  // Awaits only an async schema. So messages are sent in the turn of their call, and arrive in the order of the calls.
  const messages = prepared.some((message) => message instanceof Promise)
    ? await Promise.all(prepared)
    : (prepared as Awaited<(typeof prepared)[number]>[])
  const store = () => queue.call((driver, token) => driver.enqueue(isWithdrawn?.() ? [] : messages, token))
  const storeLater = async () => {
    if (after !== undefined) await after
    if (!queue.isReady) await queue.ready()
    for (const { payload } of entries) confirmCodec(queue, payload)
    if (signal?.aborted) throw cancelled(signal)
    return store()
  }
  const storing = queue.isReady && after === undefined ? store() : storeLater()
  const statuses = await (signal ? untilAbort(storing, signal) : storing)
  return messages.map(({ id }, index) => ({ id, status: statuses[index] ?? 'enqueued' }))
}

/** Stops waiting when the signal aborts. The request goes on. */
function untilAbort<R>(pending: Promise<R>, signal: AbortSignal): Promise<R> {
  return new Promise((resolve, reject) => {
    const forget = onAbort(signal, () => reject(cancelled(signal)))
    pending.then(resolve, reject).finally(forget)
  })
}

function cancelled(signal: AbortSignal): CancelledError {
  return new CancelledError('idle', { cause: signal.reason })
}
