/**
 * Lets a forward take a routed dead letter back to its first queue, under its first id. That queue still knows the id,
 * and would drop the letter as a duplicate of itself.
 */
import { isDeepStrictEqual } from 'node:util'
import { claimedAtOf, sleep } from '../../contract/clock.js'
import { Encoded } from '../../contract/codec.js'
import { encodeBy } from '../../contract/codec-calls.js'
import type { NewMessage } from '../../contract/driver.js'
import { BackendUnavailableError, describeValue } from '../../contract/errors.js'
import { originOf } from '../../contract/origin.js'
import { decode } from '../store/messages.js'
import type { OpenQueue } from '../store/open-queue.js'
import { CALL_BOUND_MS } from '../store/store-call.js'
import { isCopyOf, TICK_MS } from './copy-id.js'
import { endSignalOf } from './end-signal.js'
import type { HeldClaim } from './held-claim.js'

type Located = Pick<OpenQueue<never>, 'backend' | 'name'>

/** Says whether one atomic operation of `queue` can also change `other`. */
export function canReach(queue: Located, other: Located): boolean {
  return queue.backend === other.backend && queue.backend.canReach?.(queue.name, other.name) !== false
}

export function goesBack<U>({ claim }: HeldClaim, target: OpenQueue<U>, { id }: NewMessage): boolean {
  const origin = claim.headers && originOf(claim.headers)
  return origin?.queue === target.name && origin.id === id && origin.part === undefined && !!target.driver.takeBack
}

/** Marks the message as a return, as soon as its first queue can take it. */
export async function asReturn<U>(held: HeldClaim, target: OpenQueue<U>, message: NewMessage): Promise<NewMessage> {
  if (!canReach(held.queue, target)) await untilMoved(held, target, message.id)
  // If the message returned in the millisecond of its first arrival, its next dead letter would have this letter's id.
  if (claimedAtOf(held.claim) - held.claim.enqueuedAt < TICK_MS) await sleep(target.clock, TICK_MS)
  return { ...message, isReturn: true }
}

/** Waits for the second step of the move, which ends the message in its first queue. */
async function untilMoved<U>(held: HeldClaim, home: OpenQueue<U>, id: string): Promise<void> {
  const signal = endSignalOf(held)
  for (let pauseMs = TICK_MS; pauseMs < CALL_BOUND_MS / 2; pauseMs *= 2) {
    const present = await home.request((driver) => driver.inspect(id, { isBrief: true }), { signal })
    if (!present || present.state === 'dead' || !isCopyOf(held.claim.id, home.name, present)) return
    await sleep(home.clock, pauseMs, { signal })
  }
  const what = `message ${describeValue(id)} cannot return to queue ${describeValue(home.name)} yet`
  throw new BackendUnavailableError(`${what}, because its move from there has not ended`)
}

/** Says whether the queue's schema would deliver this moved payload unchanged. A schema that converts units would not. */
export async function survivesSchema({ queue }: HeldClaim, payload: unknown): Promise<boolean> {
  if (!queue.options.schema || !queue.codec || payload instanceof Encoded) return true
  try {
    return isDeepStrictEqual(await decode(queue as OpenQueue<unknown>, await encodeBy(queue.codec, payload)), payload)
  } catch {
    return false
  }
}
