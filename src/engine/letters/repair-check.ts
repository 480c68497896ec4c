/**
 * Refuses a repair that has begun with the output of a schema, although the queue takes the schema's input.
 *
 * If a schema turns 25 euros into 2,500 cents, a caller who does mean 2,500 euros says so with the option `repair`.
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
  /** The id in the first queue. */
  readonly id: string
  /** The queue that holds the letter. */
  readonly from: OpenQueue<unknown>
}

const CONVERTED_TWICE =
  "has the schema's output, which the schema would convert again. Repair the stored input instead, with " +
  'deadLetters.requeue(id, { repair }). A routed dead letter keeps that input if you use deadLetter({ to, all: true }), ' +
  'and a worker of the "to" queue receives that input if that queue has no schema'

/** Checks a letter that returns to `home` with the bytes `repaired`. Returns a warning if this process cannot check it. */
export async function checkRepair(
  home: OpenQueue<unknown>,
  letter: RepairedLetter,
  repaired: Uint8Array,
): Promise<Problem | undefined> {
  const { id, from } = letter
  // An outage of the other queue's codec must not stop a repair that does not need that codec.
  const field = home.options.schema && (await findConvertedTwice(home, letter, repaired).catch(() => undefined))
  if (field) throw new PayloadError(field, undefined, CONVERTED_TWICE)
  // The comparison needs the schema, and cannot see what another codec has changed.
  const isChecked = home.options.schema && from.codec?.name === home.codec?.name
  return isTransformed(letter) && !isChecked ? ['unchecked-repair', { id }] : undefined
}

/** Finds a value that the caller was shown and has kept, that was not stored, and that the schema changes again. */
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

/** Uses the place and not the path, because a repair may remove an item from a list. */
function identify(place: string, value: unknown): string {
  return `${place} ${typeof value} ${typeof value === 'object' ? inspect(value) : String(value)}`
}

/** A payload that does not decode has no leaves. */
async function leavesOf(read: () => unknown): Promise<ReadonlySet<string>> {
  const leaves = differingLeaves(await unlessRefused(read), undefined)
  return new Set(Array.from(leaves, ({ place, value }) => identify(place, value)))
}
