/**
 * Checks the corrected ("repaired") payload with which a user requeues a dead letter, and rejects it if the queue's
 * schema would convert a value twice. That happens if the user has edited the payload as the handler saw it, after the
 * schema's conversion, because the queue applies its schema again at the next delivery.
 *
 * For example, a schema turns 25 euros into 2,500 cents, and sending 2,500 back would turn it into 250,000. A caller
 * who really means 2,500 euros uses the `repair` option.
 */
import { inspect } from 'node:util'
import { decodeBy, unlessRefused } from '../../contract/codecs/codec-calls.ts'
import { PayloadError } from '../../contract/errors/errors.ts'
import { isTransformed } from '../../contract/reserved/origin.ts'
import type { Problem } from '../observe/causes/index.ts'
import { decode } from '../store/messages.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import { bytesForHome, codecOf, type LetterContent } from './letter-format.ts'
import { differingLeaves, findLeaf } from './payload-walks.ts'

export interface RepairedLetter extends LetterContent {
  /** The message's id in its original queue. */
  readonly id: string
  /** The queue that holds the dead letter now. */
  readonly from: OpenQueue<unknown>
}

const CONVERTED_TWICE =
  "has the schema's output, which the schema would convert again. Repair the stored input instead, with " +
  'deadLetters.requeue(id, { repair }). To keep the unconverted input when a dead letter moves to another queue, ' +
  'use deadLetter({ to, all: true }). A worker of the "to" queue receives that input if the "to" queue has no ' +
  'schema'

/**
 * Checks the corrected payload `repaired` with which a dead letter returns to its original queue, `home`. Throws if the
 * queue's schema would convert a value twice. Returns a warning if this process cannot check that.
 */
export async function checkRepair(
  home: OpenQueue<unknown>,
  letter: RepairedLetter,
  repaired: Uint8Array,
): Promise<Problem | undefined> {
  const { id, from } = letter
  // Ignore errors, so that an outage of the dead-letter queue's codec does not block a repair that does not need it.
  const field = home.options.schema && (await findConvertedTwice(home, letter, repaired).catch(() => undefined))
  if (field) throw new PayloadError(field, undefined, CONVERTED_TWICE)
  // The check is only reliable with the schema, and if both queues have the same codec.
  const isChecked = home.options.schema && from.codec?.name === home.codec?.name
  return isTransformed(letter) && !isChecked ? ['unchecked-repair', { id }] : undefined
}

/**
 * Looks for a value in the corrected payload that the queue's schema would convert twice, and returns its path. Such a
 * value was copied from the schema's output, does not occur in the stored payload, and would be changed by the schema
 * again.
 */
async function findConvertedTwice(
  home: OpenQueue<unknown>,
  letter: RepairedLetter,
  repaired: Uint8Array,
): Promise<string | undefined> {
  const { from, bytes } = letter
  const codec = codecOf(home)
  const [given, delivered] = [await decodeBy(codec, repaired), await decode(home, repaired)]
  if (!findLeaf(given, delivered, () => true)) return undefined

  const stored = await bytesForHome(codec, codecOf(from), letter)
  const inputs = await leavesOf(() => stored && decodeBy(codec, stored))
  if (!findLeaf(given, delivered, (place, value) => !inputs.has(identify(place, value)))) return undefined

  const shown = [await leavesOf(() => stored && decode(home, stored)), await leavesOf(() => decode(from, bytes))]
  return findLeaf(given, delivered, (place, value) => {
    const leaf = identify(place, value)
    return !inputs.has(leaf) && shown.some((leaves) => leaves.has(leaf))
  })
}

/**
 * Identifies a value by its path without array indexes, because the user's correction may remove items from an array.
 */
function identify(place: string, value: unknown): string {
  return `${place} ${typeof value} ${typeof value === 'object' ? inspect(value) : String(value)}`
}

/**
 * Returns an identifying string (path and value) for each leaf of a payload. A leaf is a value without fields or items.
 * The set is empty if the payload does not decode.
 */
async function leavesOf(read: () => unknown): Promise<ReadonlySet<string>> {
  const leaves = differingLeaves(await unlessRefused(read), undefined)
  return new Set(Array.from(leaves, ({ place, value }) => identify(place, value)))
}
