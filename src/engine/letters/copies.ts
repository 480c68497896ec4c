/**
 * Stores the copies that forwards and moves make. Those of one tick, such as the members of a batch, go with one call.
 */
import type { EnqueueStatus, NewMessage } from '../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../contract/errors/errors.ts'
import { gathering } from '../../contract/runtime/gathering.ts'
import type { AnyQueue } from '../store/open-queue.ts'
import { rethrowRefusal } from '../store/room.ts'

export type StoreCopy = (target: AnyQueue, message: NewMessage) => Promise<EnqueueStatus>

const gather = gathering(storeAllOrEach)

export const storeTogether: StoreCopy = async (target, message) => gather(target, message)

/** Several messages go without `isCopy`. With it, a queue that lacks room for one of them would make dead letters of them all. */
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

/** A store refuses a whole call, although it may have room for some of its messages. And in one call, no message replaces another. */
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
