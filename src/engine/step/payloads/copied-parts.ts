/**
 * Keeps the payload that `mapParts` emits consistent when the engine has replaced some of its inner objects with
 * copies.
 *
 * Say `mapParts` splits an order into its lines, an inner operator fills in each line by mutating it, and a handler
 * then saves the order. One call fails halfway in an outage, so the engine repeats it with a fresh copy of that line.
 * The order still refers to the half-finished original line. So this file gives the handler a copy of the order that
 * refers to the finished line.
 */
import type { HeldClaim } from '../../claim/held-claim.ts'
import { type Fields, fieldsOf, hasFields, isSame } from './fields.ts'
import { canRebuild, type Recorded, rebuild, withReferrers } from './rebuild.ts'

/**
 * Maps each object of a payload that was replaced by a copy to that copy, with a snapshot of the copy's initial fields.
 */
type Copies = WeakMap<object, Recorded>

const copiesOfParts = new WeakMap<HeldClaim, Copies>()

/**
 * Records that objects in the payload of a part (such as one line of an order) were replaced by copies. The record is
 * kept for the message `whole` that was split, and for each message or part that contains it.
 */
export function noteCopies(whole: HeldClaim | undefined, copies: ReadonlyMap<unknown, object>): void {
  if (!whole || copies.size === 0) return
  const known: Copies = copiesOfParts.getOrInsertComputed(whole, () => new WeakMap())
  for (const [original, object] of copies) known.set(original as object, { object, fields: fieldsOf(object) as Fields })
  noteCopies(whole.parent, copies)
}

/**
 * Returns a version of the payload in which inner objects are replaced by the copies that user code has changed.
 * Returns the payload itself if there are no such copies.
 */
export function withCopiedParts(payload: unknown, whole: HeldClaim): unknown {
  const copies = copiesOfParts.get(whole)
  if (!copies) return payload
  const newest = (value: unknown): unknown => (hasFields(value) && changedCopyOf(value, copies)) || value
  const top = newest(payload)
  const reached = new Set([top].filter(hasFields))
  const records: Recorded[] = []
  for (const object of reached) {
    if (!canRebuild(object)) continue
    const fields = (fieldsOf(object) as Fields).map(newest)
    records.push({ object, fields })
    for (const child of fields.filter(hasFields)) reached.add(child)
  }
  const rebuilt = rebuild(withReferrers(records.filter(differs), records))
  noteCopies(whole.parent, rebuilt)
  return rebuilt.get(top) ?? top
}

/**
 * Returns the newest copy of `object` that user code has changed, if any. An unchanged copy is ignored: any change to
 * the original then probably came from other code, and must be kept.
 */
function changedCopyOf(object: object, copies: Copies): object | undefined {
  const copy = copies.get(object)
  return copy && (changedCopyOf(copy.object, copies) ?? (differs(copy) ? copy.object : undefined))
}

function differs({ object, fields }: Recorded): boolean {
  return !isSame(fieldsOf(object), fields)
}
