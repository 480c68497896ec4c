/**
 * Puts the copies of parts into the `whole` of `mapParts`.
 *
 * Say a step fills in the lines of an order in place, and the handler then saves that order. After an outage, one line has run again as a
 * copy, and the order still holds the half-done original. So the handler gets a copy of the order, which leads to the finished line.
 */
import type { HeldClaim } from '../../claim/held-claim.ts'
import { type Fields, fieldsOf, hasFields, isSame } from './fields.ts'
import { canRebuild, type Recorded, rebuild, withReferrers } from './rebuild.ts'

/** The copy of each original, with the fields that the copy had at its start. */
type Copies = WeakMap<object, Recorded>

const copiesOfParts = new WeakMap<HeldClaim, Copies>()

/** Tells a claim, and each claim of which it is a part, that these copies have taken the place of their originals. */
export function noteCopies(whole: HeldClaim | undefined, copies: ReadonlyMap<unknown, object>): void {
  if (!whole || copies.size === 0) return
  const known: Copies = copiesOfParts.getOrInsertComputed(whole, () => new WeakMap())
  for (const [original, object] of copies) known.set(original as object, { object, fields: fieldsOf(object) as Fields })
  noteCopies(whole.parent, copies)
}

/** Returns the payload itself, unless it leads to an object whose copy a step has changed. */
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

/** If no step has changed a copy, the change of its original has probably come from other code, and must stay. */
function changedCopyOf(object: object, copies: Copies): object | undefined {
  const copy = copies.get(object)
  return copy && (changedCopyOf(copy.object, copies) ?? (differs(copy) ? copy.object : undefined))
}

function differs({ object, fields }: Recorded): boolean {
  return !isSame(fieldsOf(object), fields)
}
