/**
 * Finds the entry of a cursor that belongs to a split. A deploy may have added, dropped or moved splits since that entry was stored.
 *
 * A `name` settles the question. But one message can pass several `mapParts` with the same name, as when none has the option. So such
 * an entry also lists the hashes of the code of all its namesakes, and its own position in that list:
 *
 *     { "name": "mapParts", "among": [81, 52], "at": 0 }
 *
 * Code changes with each correction, so one new hash casts no doubt. Several do, and so does a list of another length.
 */
import type { AnyDelivery } from '../delivery/delivery.ts'
import type { SplitCode } from '../source/scope.ts'
import type { StoredSplit } from '../store/stored-cursor.ts'

export type Owner = Pick<StoredSplit, 'name' | 'among' | 'at'>

/** Describes a split that a message is about to enter. `later` are the splits downstream of it. */
export function ownerOf({ root }: AnyDelivery, { name, code }: SplitCode, later: readonly SplitCode[]): Owner {
  const earlier = root.lease.cursor.splits.flatMap(({ owner }) => (owner.name === name && codeOf(owner)) || [])
  const namesakes = later.filter((other) => other.name === name).map((other) => other.code)
  return { name, among: [...earlier, code, ...namesakes], at: earlier.length }
}

/** Returns `undefined` in doubt, so that the parts run again. Warns if only a `name` could have removed a doubt. */
export function findProgress(whole: AnyDelivery, owner: Owner): StoredSplit | undefined {
  const entries = whole.root.lease.cursor.unresumed.filter(({ name }) => name === owner.name)
  const found = entries.find((entry) => isOwn(entry, owner, entries.length))
  const facts = { id: whole.id, name: owner.name }
  if (found && hasTwin(found)) whole.held.reporter.warn('ambiguous-splits', facts)
  else if (!found && entries.length > 0) whole.held.reporter.warn('changed-splits', facts)
  return found
}

/** The splits upstream have taken their entries, so `count` entries are left for this split and the later ones. */
function isOwn(entry: StoredSplit, owner: Owner, count: number): boolean {
  const { among: now, at = 0 } = owner
  const { among: before } = entry
  if (!now) return true
  // Version 0.8.0 has stored no list.
  if (!before) return count <= now.length - at
  const changed = before.filter((code, index) => code !== now[index])
  const isInPlace = before.length === now.length && changed.length <= 1 && !changed.some((code) => now.includes(code))
  return isInPlace ? entry.at === at : hasSameCode(entry, owner)
}

/** A hash identifies a split only if no namesake has it too. */
function hasSameCode(one: Owner, other: Owner): boolean {
  return codeOf(one) === codeOf(other) && !hasTwin(one) && !hasTwin(other)
}

function hasTwin(owner: Owner): boolean {
  return (owner.among ?? []).filter((code) => code === codeOf(owner)).length > 1
}

function codeOf({ among, at = 0 }: Owner): number | undefined {
  return among?.[at]
}
