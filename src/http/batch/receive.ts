/**
 * The route `batch/receive`: waits for one message as `receive` does, and then adds further messages that are already
 * ready.
 *
 * The size of the first message limits how many more are claimed. Otherwise each request to a queue of large messages
 * would load a hundred of them, and release nearly all.
 */

import { stringify } from '../../contract/codecs/codec.ts'
import type { Claim } from '../../contract/driver/driver.ts'
import { consumerOptions } from '../../engine/claim/context.ts'
import { Consumer } from '../../engine/source/consumer.ts'
import { isSuspect } from '../../engine/source/quarantine.ts'
import { claimOne, deliverNext, type Handover, RECEIVE_MS, releaseUnsent } from '../claims.ts'
import type { Context } from '../http-call.ts'
import { showDelivery } from '../wire.ts'

/**
 * How long the server may spend adding further messages to a batch. The time is short, because the leases of the
 * messages that it has already claimed are not being renewed.
 */
const FILL_MS = 1_000
const NO_LISTENER = { isObserved: false, emit: () => false }

interface Receive {
  readonly limit: number
  readonly timeoutMs?: number
}

export async function receiveBatch(
  context: Context,
  { limit, timeoutMs = RECEIVE_MS }: Receive,
): Promise<object | undefined> {
  const endsAt = performance.now() + timeoutMs
  await deliverNext(context, () => claimBatch(context, limit, endsAt), endsAt)
  if (context.httpCall.transport.hasBegun) return undefined
  context.httpCall.signal.throwIfAborted()
  return { messages: [] }
}

async function claimBatch(context: Context, limit: number, endsAt: number): Promise<Handover | undefined> {
  const { open, httpCall } = context
  const first = await claimOne(context, endsAt)
  if (!first) return undefined
  const { maxBodyBytes } = httpCall.shared.options
  const texts = [stringify(showDelivery(open, first))]
  let size = bodyOf(texts).length
  const count = isSuspect({ claim: first }) ? 1 : Math.min(limit, Math.floor(maxBodyBytes / size))
  const others = count > 1 ? await claimReady(context, count - 1) : []
  for (const claim of others) {
    const text = stringify(showDelivery(open, claim))
    size += Buffer.byteLength(text) + ','.length
    if (size > maxBodyBytes) break
    texts.push(text)
  }
  const claims = [first, ...others]
  // Ignore a failed release of the surplus messages, because the client must still get those that fit.
  await releaseUnsent(open, claims.splice(texts.length)).catch(() => {})
  return { claims, bytes: bodyOf(texts) }
}

function bodyOf(deliveries: readonly string[]): Buffer {
  return Buffer.from(`{"messages":[${deliveries.join(',')}]}\n`)
}

/**
 * Claims up to `count` ready messages. It stops at a message that must be handled alone, because it may have crashed a
 * worker. After an error or an abort, it returns the claims that it has.
 */
async function claimReady({ open, httpCall: { signal } }: Context, count: number): Promise<Claim[]> {
  if (signal.aborted) return []
  const options = { ...consumerOptions(open, { signal }), leavesProcess: true }
  const consumer = new Consumer(open, options, NO_LISTENER, { triesOnce: true })
  const timer = open.clock.after(FILL_MS, () => void consumer.return())
  const claims: Claim[] = []
  const takeNext = async () => {
    const { done, value } = await consumer.next()
    if (done) return
    if (isSuspect(value.held)) void consumer.return()
    else if (value.held.tryDeliver()) claims.push(value.held.handOver())
  }
  await Promise.allSettled(Array.from({ length: count }, takeNext))
  timer.stop()
  await consumer.return()
  return claims
}
