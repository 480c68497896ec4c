/**
 * Implements `enqueueWithin()` and `enqueueAllWithin()`, which enqueue inside the caller's PostgreSQL transaction.
 * Workflows and schedules use it for their transactional methods too.
 *
 * These calls bypass `queue.calls`, which orders and retries the queue's other calls. Those other calls need a
 * connection from the pool, and the caller's transaction may be holding the last connection. Waiting for them could
 * therefore deadlock.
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

/** The latest call on each transaction. The next call waits for it, so that the messages are stored in call order. */
const lastCalls = new WeakMap<SqlTransaction, Promise<unknown>>()

/** Passed by a caller such as a workflow, which has its own middleware, and has already encoded its messages. */
interface Origin {
  readonly hooked: HookedQueue
  readonly messages: readonly NewMessage[]
  /** A validation that runs once the queue's settings are loaded, before the messages are written. */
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
  // Prevent an unhandled rejection: a middleware may throw before `store` awaits this promise.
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
