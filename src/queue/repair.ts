/**
 * Gives a dead letter another payload. The letter becomes a new message, so no cursor of the old payload survives.
 */
import type { NewMessage, StoredDeadLetter, TakeBackRequest, TakeBackResult } from '../contract/driver.js'
import { UnsupportedError } from '../contract/errors.js'
import { prepare } from '../engine/store/messages.js'
import type { OpenQueue } from '../engine/store/open-queue.js'

/** Checks and encodes a payload as an enqueue does. */
export async function encodePayload<T>(queue: OpenQueue<T>, payload: unknown): Promise<Uint8Array> {
  if (!queue.isReady) await queue.ready()
  return Buffer.from((await prepare(queue, { payload })).bytes)
}

/** Replaces a dead letter of the queue itself. Fulfils with false if the queue has no such letter, or no longer. */
export async function repairOwn<T>(queue: OpenQueue<T>, id: string, bytes: Uint8Array): Promise<boolean> {
  const letter = await queue.call((driver) => driver.inspect(id, { isBrief: true }))
  const dead = letter?.state === 'dead' ? [letter] : []
  const letters = dead.map((each) => ({ id, enqueuedAt: each.enqueuedAt, message: asNewMessage(each, bytes) }))
  const [result] = await takeBack(queue, { from: queue.name, letters })
  if (result?.state === 'refused') throw result.error
  return result?.state === 'returned'
}

/** Makes the message that takes a letter's place. Like each requeued letter, the message has no time to live. */
export function asNewMessage({ id, priority, key, headers = {} }: StoredDeadLetter, bytes: Uint8Array): NewMessage {
  const ownHeaders = Object.keys(headers).length > 0 && { headers: Object.freeze({ ...headers }) }
  return { id, bytes, priority, delayMs: 0, ...(key !== undefined && { key }), ...ownHeaders }
}

export function takeBack<T>(queue: OpenQueue<T>, request: TakeBackRequest): Promise<readonly TakeBackResult[]> {
  return queue.calls.change(
    (driver, token) =>
      driver.takeBack?.(request, token) ?? Promise.reject(new UnsupportedError(queue.backend.name, 'takeBack')),
  )
}
