/**
 * Lets a message that is forwarded or moved to another queue keep its stored JSON, if its payload is unchanged.
 * Encoding the decoded payload again could alter it, because decoding rounds very long numbers. `letter-payload.ts`
 * calls it.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ForwardTarget } from '../../contract/api/queue.ts'
import { type AsyncCodec, Encoded } from '../../contract/codecs/codec.ts'
import { decodeBy } from '../../contract/codecs/codec-calls.ts'
import type { Claim } from '../../contract/driver/driver.ts'
import { endSignalOf } from '../claim/end-signal.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { openQueueOf } from '../store/open-queue.ts'

/** A freshly decoded copy of the stored payload, for comparison, because user code may have mutated its own copy. */
interface Original {
  readonly value: unknown
  readonly size: number
}

/**
 * Caches the decoded original of a message that was split into parts (such as rows). Otherwise each part would decode
 * the whole message again.
 */
const originalsOfSplit = new WeakMap<Claim, Original>()

/**
 * Returns the message's stored JSON in place of `payload`, if both queues use JSON and `payload` still equals the
 * stored value.
 */
export async function asStored<U>(
  held: HeldClaim,
  to: ForwardTarget<U>,
  payload: unknown,
  mayDiffer = true,
): Promise<U> {
  const { codec } = held.queue
  const target = openQueueOf(to)
  // Wait for the target queue's settings, and abort that wait when the claim is over. Under `autoAck` the claim is
  // already over, so pass no signal.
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

/** A payload that is nested too deeply to compare counts as changed, and is encoded again. */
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
