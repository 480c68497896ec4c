/**
 * Lets a move keep the stored JSON of a message. A decode may have rounded its numbers.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ForwardTarget } from '../../contract/api/queue.ts'
import { type AsyncCodec, Encoded } from '../../contract/codecs/codec.ts'
import { decodeBy } from '../../contract/codecs/codec-calls.ts'
import type { Claim } from '../../contract/driver/driver.ts'
import { endSignalOf } from '../claim/end-signal.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { openQueueOf } from '../store/open-queue.ts'

/** A message that was decoded anew, because user code may have changed its payload in place. */
interface Original {
  readonly value: unknown
  readonly size: number
}

/** Without these, each part would decode its whole message, and count its fields. */
const originalsOfSplit = new WeakMap<Claim, Original>()

/** Returns the stored JSON of a message instead of its payload, if both are still equal. */
export async function asStored<U>(
  held: HeldClaim,
  to: ForwardTarget<U>,
  payload: unknown,
  mayDiffer = true,
): Promise<U> {
  const { codec } = held.queue
  const target = openQueueOf(to)
  // With `autoAck` the claim is over.
  if (target && !target.isReady) await target.ready(held.options.autoAck ? undefined : endSignalOf(held))
  if (codec?.name !== 'json' || target?.codec?.name !== 'json') return payload as U
  const isChanged = mayDiffer && !isEqual(payload, originalsOfSplit.get(held.claim) ?? (await decodeAnew(held, codec)))
  return (isChanged ? payload : new Encoded(held.claim.bytes)) as U
}

async function decodeAnew({ claim, parent }: HeldClaim, codec: AsyncCodec<unknown>): Promise<Original> {
  const value = await decodeBy(codec, claim.bytes)
  const original = { value, size: countFields(value) }
  if (parent) originalsOfSplit.set(claim, original)
  return original
}

/** A payload may be too deep for the comparison. It then counts as changed, and is encoded anew. */
function isEqual(payload: unknown, { value, size }: Original): boolean {
  try {
    return countFields(payload) === size && isDeepStrictEqual(payload, value)
  } catch {
    return false
  }
}

function countFields(value: unknown): number {
  if (Array.isArray(value)) return value.length
  return typeof value === 'object' && value !== null ? Object.keys(value).length : 0
}
