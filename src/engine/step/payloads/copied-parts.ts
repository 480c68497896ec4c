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

/** The copy of each original, with the fields that the copy had at its start. */
type Copies = WeakMap<object, Recorded>

const copiesOfParts = new WeakMap<HeldClaim, Copies>()

/** Records that these copies have replaced their originals, on the claim `whole` and on each of its ancestors. */
export function noteCopies(whole: HeldClaim | undefined, copies: ReadonlyMap<unknown, object>): void {
  if (!whole || copies.size === 0) return
  const known: Copies = copiesOfParts.getOrInsertComputed(whole, () => new WeakMap())
  for (const [original, object] of copies) known.set(original as object, { object, fields: fieldsOf(object) as Fields })
  noteCopies(whole.parent, copies)
}

/**
 * Returns a version of the payload that refers to the copies that steps have changed. Returns the payload itself if
 * there are none.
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
 * Returns the newest copy of an object that a step has changed. An unchanged copy is ignored, because any change to its
 * original probably came from other code, and must be kept.
 */
function changedCopyOf(object: object, copies: Copies): object | undefined {
  const copy = copies.get(object)
  return copy && (changedCopyOf(copy.object, copies) ?? (differs(copy) ? copy.object : undefined))
}

function differs({ object, fields }: Recorded): boolean {
  return !isSame(fieldsOf(object), fields)
}
