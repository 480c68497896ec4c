/**
 * Finds a repair that has begun with the output of a schema, although the queue takes the schema's input.
 *
 * Such a repair only gets a warning. If a schema turns 25 euros into 2,500 cents, a caller may still mean 2,500 euros.
 */
import { inspect, isDeepStrictEqual } from 'node:util'
import { json } from '../../contract/codec.js'
import { decodeBy, unlessRefused } from '../../contract/codec-calls.js'
import type { Problem } from '../events/causes/index.js'
import { decode } from '../store/messages.js'
import type { OpenQueue } from '../store/open-queue.js'
import { bytesForHome } from './letter-payload.js'

export interface RepairedLetter {
  /** The id in the first queue. */
  readonly id: string
  /** The queue that holds the letter, and the letter's bytes in that queue. */
  readonly from: OpenQueue<unknown>
  readonly bytes: Uint8Array
  readonly isTransformed?: boolean
}

/** The values in a payload that contain no fields or items, by their paths. */
type Leaves = ReadonlyMap<string, unknown>

/** Returns the warning for a letter that returns to `home` with the bytes `repaired`, if it needs one. */
export async function checkRepair(
  home: OpenQueue<unknown>,
  letter: RepairedLetter,
  repaired: Uint8Array,
): Promise<Problem | undefined> {
  const { id, from, isTransformed } = letter
  const field = home.options.schema && (await findConvertedTwice(home, letter, repaired))
  if (field) return ['converted-twice', { id, field }]
  // The comparison needs the schema, and cannot see what another codec has changed.
  const isChecked = home.options.schema && from.codec?.name === home.codec?.name
  return isTransformed && !isChecked ? ['unchecked-repair', { id }] : undefined
}

/** Finds a value that the caller was shown and has kept, that was not stored, and that the schema changes again. */
async function findConvertedTwice(
  home: OpenQueue<unknown>,
  { from, bytes, isTransformed }: RepairedLetter,
  repaired: Uint8Array,
): Promise<string | undefined> {
  const codec = home.codec ?? json()
  const given = await leavesOf(() => decodeBy(codec, repaired))
  const delivered = await leavesOf(() => decode(home, repaired))
  const changed = [...given].filter(([path, value]) => !isDeepStrictEqual(delivered.get(path), value))
  if (changed.length === 0) return undefined

  const stored = isTransformed ? undefined : await bytesForHome(home, from, bytes)
  const inputs = new Set([...(await leavesOf(() => stored && decodeBy(codec, stored)))].map(identify))
  const atHome = await leavesOf(() => stored && decode(home, stored))
  const shown = new Set([...atHome, ...(await leavesOf(() => decode(from, bytes)))].map(identify))
  return changed.find((leaf) => shown.has(identify(leaf)) && !inputs.has(identify(leaf)))?.[0]
}

/** Leaves out the indexes of the path, because a repair may remove an item from a list. */
function identify([path, value]: readonly [string, unknown]): string {
  return `${path.replace(/\[\d+]/g, '[]')} ${inspect(value)}`
}

/** A payload that does not decode has no leaves. */
async function leavesOf(read: () => unknown): Promise<Leaves> {
  const leaves = new Map<string, unknown>()
  const seen = new Set<unknown>()
  const open: [path: string, value: unknown][] = [['payload', await unlessRefused(read)]]
  // The loop also visits the values that it adds.
  for (const [path, value] of open) {
    if (!isContainer(value)) {
      if (value !== undefined) leaves.set(path, value)
    } else if (!seen.has(value)) {
      seen.add(value)
      for (const [name, item] of Object.entries(value))
        open.push([Array.isArray(value) ? `${path}[${name}]` : `${path}.${name}`, item])
    }
  }
  return leaves
}

/** An instance of a user's class counts, but no `Date`, `Map` or `Uint8Array`. */
function isContainer(value: unknown): value is object {
  return Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]'
}
