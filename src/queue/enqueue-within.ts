/**
 * Enqueues inside a caller's transaction on a SQL server.
 *
 * These calls bypass the order and the repeats of the queue's other calls. Those need a connection of the pool, and the caller may
 * hold the last one.
 */

import type { Enqueued, Entry } from '../contract/api/queue.ts'
import type { NewMessage, SqlTransaction } from '../contract/driver/driver.ts'
import { asyncVerbsOf } from '../engine/delivery/own-transaction.ts'
import { prepareAll } from '../engine/store/batches.ts'
import { passEnqueue, withHeaders } from '../engine/store/enqueue-hooks.ts'
import type { HookedQueue } from '../engine/store/hooks.ts'
import { checkSize, confirmCodec } from '../engine/store/messages.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'

type Entries = readonly Entry<unknown>[]

/** The last call on each transaction. The next call waits for it, so that the messages keep the order of the calls. */
const lastCalls = new WeakMap<SqlTransaction, Promise<unknown>>()

/** A workflow has its own middleware, and makes its own messages. */
interface Origin {
  readonly hooked: HookedQueue
  readonly messages: readonly NewMessage[]
  /** Runs before the write, when the settings are known. */
  readonly check?: () => void
}

export async function enqueueWithin<T>(
  queue: OpenQueue<T>,
  transaction: SqlTransaction,
  entries: Entries,
  origin?: Origin,
): Promise<Pick<Enqueued, 'id'>[]> {
  queue.assertUsable()
  const verbs = asyncVerbsOf(queue, transaction)
  if (entries.length === 0) return []
  const prepared = (async () => Promise.all(origin?.messages ?? prepareAll(queue, entries)))()
  // A middleware may refuse the entries before `store` awaits this.
  prepared.catch(() => {})
  const isCodecGuessed = !origin && queue.codec === undefined

  const store = async (passed: Entries): Promise<Enqueued[]> => {
    const messages = await prepared
    if (!queue.settings) queue.adoptSettings(await verbs.settings(transaction, queue.proposedSettings))
    origin?.check?.()
    if (isCodecGuessed) for (const { payload } of entries) confirmCodec(queue, payload)
    for (const { bytes } of messages) checkSize(queue, bytes)
    await verbs.enqueue(transaction, withHeaders(messages, passed), queue.proposedSettings)
    return messages.map(({ id }) => ({ id, status: 'enqueued' }))
  }
  const stored = await passEnqueue(origin?.hooked ?? queue, { entries }, (passed) =>
    inOrder(transaction, () => store(passed)),
  )
  return stored.map(({ id }) => ({ id }))
}

export function inOrder<R>(transaction: SqlTransaction, call: () => Promise<R>): Promise<R> {
  const running = lastCalls.get(transaction)?.then(call, call) ?? call()
  lastCalls.set(transaction, running)
  return running
}
