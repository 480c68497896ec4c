/**
 * The route `batch/push`: enqueues all messages of a batch, or none. `enqueueAll()` does not say which payload it
 * refused, so this file finds that payload's index for the error response.
 */

import type { Enqueued, Entry } from '../../contract/api/queue.ts'
import { LimitError, PayloadError, QueueFullError, SchemaError } from '../../contract/errors/errors.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'
import { isTransientRefusal } from '../../engine/store/room.ts'
import { enqueue } from '../../queue/enqueue.ts'
import { Topic } from '../../topic.ts'
import { Refusal } from '../errors.ts'
import type { Context } from '../http-call.ts'
import type { Batch } from '../input/arguments.ts'
import { checkPush, entryOf, type Push } from '../push.ts'

export async function pushBatch(context: Context, batch: Batch<Push>): Promise<undefined> {
  const { open, httpCall } = context
  try {
    const entries = await Promise.all(batch.messages.map((message) => entryOf(open, message)))
    httpCall.confirm({ results: await store(context, entries) })
  } catch (error) {
    if (payloadFaultOf(error)) await checkPushBatch(open, batch)
    // Report a batch that can never fit as a `LIMIT` error, because status 429 would make the client retry forever.
    if (!isTransientRefusal(error) && error instanceof QueueFullError) throw new Refusal('LIMIT', error.message)
    throw error
  }
}

async function store({ queue, open }: Context, entries: readonly Entry<unknown>[]): Promise<Enqueued[]> {
  if (!(queue instanceof Topic)) return queue.enqueueAll(entries)
  // As `publish()` does, wait until the store has the groups that this process has just opened.
  return queue.groups().then(() => enqueue(open, entries))
}

/**
 * Validates each payload without writing anything. Rejects with an error that names the index of the first invalid
 * payload.
 */
export async function checkPushBatch(open: OpenQueue<unknown>, { messages }: Batch<Push>): Promise<void> {
  const checks = await Promise.allSettled(messages.map((message) => checkPush(open, message)))
  for (const [index, check] of checks.entries()) {
    if (check.status === 'fulfilled') continue
    const fault = payloadFaultOf(check.reason)
    if (!fault) throw check.reason
    const { message, problem } = check.reason as Error & Partial<Pick<PayloadError, 'problem'>>
    const namesField = fault === 'SCHEMA' || problem !== undefined
    throw new Refusal(fault, `messages[${index}].${namesField ? '' : 'payload: '}${message}`)
  }
}

function payloadFaultOf(error: unknown): 'PAYLOAD' | 'SCHEMA' | 'LIMIT' | undefined {
  if (error instanceof PayloadError) return 'PAYLOAD'
  if (error instanceof SchemaError) return 'SCHEMA'
  return error instanceof LimitError ? 'LIMIT' : undefined
}
