/**
 * Enqueues the copy of a message into another queue, for a forward or a move that cannot be done atomically with the
 * ack of the original, for example between two backends. `forward.ts` and `toQueue` call it. Copies from the same tick,
 * such as those of one batch, share one store call.
 */
import type { EnqueueStatus, NewMessage } from '../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../contract/errors/errors.ts'
import { gathering } from '../../contract/runtime/gathering.ts'
import type { AnyQueue } from '../store/open-queue.ts'
import { rethrowRefusal } from '../store/room.ts'

export type StoreCopy = (target: AnyQueue, message: NewMessage) => Promise<EnqueueStatus>

const gather = gathering(storeAllOrEach)

export const storeTogether: StoreCopy = async (target, message) => gather(target, message)

/**
 * Enqueues messages with one store call. With the flag `isCopy`, a full queue turns messages into dead letters instead
 * of rejecting them. The flag is cleared if there are several messages, because all of them would become dead letters
 * even if some fit.
 */
export function storeAll(target: AnyQueue, messages: readonly NewMessage[]): Promise<readonly EnqueueStatus[]> {
  const sent = messages.length > 1 ? messages.map(asRefusable) : messages
  return target.calls
    .change((driver, token) => driver.enqueue(sent, token))
    .catch((error) => rethrowRefusal(error, sent))
}

function asRefusable(message: NewMessage): NewMessage {
  return message.isCopy ? { ...message, isCopy: false } : message
}

export const storeAlone: StoreCopy = async (target, message) => (await storeAll(target, [message]))[0] ?? 'enqueued'

/**
 * Tries one store call for all messages, and falls back to one call each if the store rejects it, because some of them
 * may still fit. Also uses separate calls if one message must replace another, which does not work within one call.
 */
async function storeAllOrEach(
  target: AnyQueue,
  messages: readonly NewMessage[],
): Promise<readonly (EnqueueStatus | Promise<EnqueueStatus>)[]> {
  const storeEach = (): Promise<EnqueueStatus>[] => messages.map((message) => storeAlone(target, message))
  const replaces = messages.some(({ ifExists }) => ifExists === 'replace')
  if (replaces && new Set(messages.map(({ id }) => id)).size < messages.length) return storeEach()
  try {
    return await storeAll(target, messages)
  } catch (error) {
    if (messages.length === 1 || error instanceof BackendUnavailableError) throw error
    return storeEach()
  }
}
