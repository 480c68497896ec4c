import type { Entry } from '../../contract/api/queue.ts'
import type { NewMessage } from '../../contract/driver/driver.ts'
import { LimitError } from '../../contract/errors/errors.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import { dateNow } from '../../contract/validation/instants.ts'
import { prepare } from './messages.ts'
import type { OpenQueue } from './open-queue.ts'

/**
 * Prepares the entries of a batch, and throws as soon as they are more than the store takes. Otherwise a batch that is far too large
 * would fill the heap before its refusal. Only the store can count the messages of an async codec or schema.
 */
export function prepareAll<T>(
  queue: OpenQueue<T>,
  entries: readonly Entry<unknown>[],
): (NewMessage | Promise<NewMessage>)[] {
  const { maxBatch, maxBatchBytes } = queue.backend.features
  if (entries.length > maxBatch) throw new LimitError('maxBatch', maxBatch, entries.length)
  let bytes = 0
  // With one reading of the clock, entries of the same `runAt` also keep their order in a store that takes their delays.
  let now: number | undefined
  return entries.map((entry) => {
    if (entry.runAt) now ??= dateNow(queue.clock)
    const message = prepare(queue, entry, now)
    // If a later entry throws, no caller awaits this one.
    if (message instanceof Promise) message.catch(() => {})
    else if (entries.length > 1) bytes += sizeOf(message)
    if (bytes > maxBatchBytes) throw new LimitError('maxBatchBytes', maxBatchBytes, bytes)
    return message
  })
}
