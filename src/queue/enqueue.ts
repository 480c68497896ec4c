import type { NewMessage } from '../contract/driver.js'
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
  entries: readonly Entry<unknown>[],
  { signal, after, isWithdrawn }: Conditions = {},
): Promise<Enqueued[]> {
  if (signal?.aborted) throw cancelled(signal)
  if (entries.length === 0) return []
  const isCodecKnown = queue.codec !== undefined
  const prepared = entries.map((entry) => prepare(queue, entry))
  let messages = prepared as NewMessage[]
  const complete = async () => {
    ;[messages] = await Promise.all([Promise.all(prepared), after])
  }
  const mustWait = after !== undefined || prepared.some((message) => message instanceof Promise)
  const storing = queue.calls.change((driver, token) => driver.enqueue(isWithdrawn?.() ? [] : messages, token), {
    before: mustWait ? untilAbort(complete(), signal) : undefined,
    check() {
      if (!isCodecKnown) for (const { payload } of entries) confirmCodec(queue, payload)
      if (signal?.aborted) throw cancelled(signal)
    },
  })
  const statuses = await untilAbort(storing, signal)
  return messages.map(({ id }, index) => ({ id, status: statuses[index] ?? 'enqueued' }))
}

/** Stops waiting when the signal aborts. The store call goes on. */
function untilAbort<R>(pending: Promise<R>, signal: AbortSignal | undefined): Promise<R> {
  if (!signal) return pending
  return new Promise((resolve, reject) => {
    const forget = onAbort(signal, () => reject(cancelled(signal)))
    pending.then(resolve, reject).finally(forget)
  })
}

export function cancelled(signal: AbortSignal | undefined): CancelledError {
  return new CancelledError('idle', { cause: signal?.reason })
}
