/**
 * Matches the progress that is stored with a message to the operator that stored it. A message may pass several
 * resumable splits (`flatMapPayload` or `mapParts` with `resumable`), and each stores its own entry. A deploy may have
 * added, removed or moved such operators since then.
 *
 * A unique `name` option identifies the operator. But several `mapParts` can have the same name, for example the
 * default name. So an entry also lists a hash of the code of each operator with that name (`among`), and its own
 * position in that list (`at`):
 *
 *     { "name": "mapParts", "among": [81, 52], "at": 0 }
 *
 * Any bug fix changes a hash, so the position is still trusted if only one hash differs. If several differ, or the list
 * has another length, an operator takes only the entry with its own hash.
 */
import type { AnyDelivery } from '../delivery/delivery.ts'
import type { SplitCode } from '../source/scope-state.ts'
import type { StoredSplit } from '../store/stored-cursor.ts'

export type Owner = Pick<StoredSplit, 'name' | 'among' | 'at'>

/**
 * Returns the identity under which a resumable `mapParts` stores its progress with a message. `later` lists the
 * resumable `mapParts` operators downstream of it.
 */
export function ownerOf({ root }: AnyDelivery, { name, code }: SplitCode, later: readonly SplitCode[]): Owner {
  const earlier = root.lease.cursor.splits.flatMap(({ owner }) => (owner.name === name && codeOf(owner)) || [])
  const namesakes = later.filter((other) => other.name === name).map((other) => other.code)
  return { name, among: [...earlier, code, ...namesakes], at: earlier.length }
}

/**
 * Returns the progress that this operator has stored with the message. Returns `undefined` if there is none, or if it
 * is unclear which entry is this operator's, so that all rows are processed again. Warns if a unique `name` option
 * would have resolved that.
 */
export function findProgress(whole: AnyDelivery, owner: Owner): StoredSplit | undefined {
  const entries = whole.root.lease.cursor.unresumed.filter(({ name }) => name === owner.name)
  const found = entries.find((entry) => isOwn(entry, owner, entries.length))
  const facts = { id: whole.id, name: owner.name }
  if (found && hasTwin(found)) whole.held.reporter.warn('ambiguous-splits', facts)
  else if (!found && entries.length > 0) whole.held.reporter.warn('changed-splits', facts)
  return found
}

/**
 * Whether a stored progress entry belongs to the operator `owner`. `count` is the number of entries with the same name
 * that upstream operators have not taken.
 */
function isOwn(entry: StoredSplit, owner: Owner, count: number): boolean {
  const { among: now, at = 0 } = owner
  const { among: before } = entry
  if (!now) return true
  // Entries from version 0.8.0 have no list of hashes.
  if (!before) return count <= now.length - at
  const changed = before.filter((code, index) => code !== now[index])
  const isInPlace = before.length === now.length && changed.length <= 1 && !changed.some((code) => now.includes(code))
  return isInPlace ? entry.at === at : hasSameCode(entry, owner)
}

/**
 * Whether two identities refer to an operator with the same code. That counts only if no other operator of the same
 * name has that code too.
 */
function hasSameCode(one: Owner, other: Owner): boolean {
  return codeOf(one) === codeOf(other) && !hasTwin(one) && !hasTwin(other)
}

function hasTwin(owner: Owner): boolean {
  return (owner.among ?? []).filter((code) => code === codeOf(owner)).length > 1
}

function codeOf({ among, at = 0 }: Owner): number | undefined {
  return among?.[at]
}
