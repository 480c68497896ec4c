/** Finds the fields in which two plays of one seed differ, and says which of them the accepted kinds allow. */
import { isDeepStrictEqual } from 'node:util'

/** What a user sees of a play. `faults` names the rules that the play has broken. */
export interface Fields {
  readonly faults: readonly string[]
}

/** A change of behaviour that is meant. All fields that no kind names must stay equal, and no kind allows a new fault. */
export interface Kind<Drawn, Seen extends Fields, Bound = never> {
  /** Words of the entry or the upgrade step in the changelog. */
  readonly changelog: string
  readonly fields: readonly (Exclude<keyof Seen, 'faults'> | Bound)[]
  /** Whether the play meets the trigger that the entry names. */
  when(drawn: Drawn, before: Seen, after: Seen): boolean
}

export interface Difference {
  readonly field: string
  /** The first value that differs, as in `calls[3]: 2 before, 5 after`. */
  readonly detail: string
  /** The `changelog` of the first kind that allows it. */
  readonly acceptedBy?: string | undefined
}

export function differencesOf(before: Fields, after: Fields): Difference[] {
  const fields = Object.keys({ ...before, ...after }).filter((field) => field !== 'faults')
  return [
    ...after.faults
      .filter((rule) => !before.faults.includes(rule))
      .map((rule) => ({ field: 'faults', detail: `faults: breaks "${rule}"` })),
    ...fields
      .filter((field) => !isDeepStrictEqual(before[field], after[field]))
      .map((field) => ({ field, detail: describeFirst(field, before[field], after[field]) })),
  ]
}

function describeFirst(path: string, before: unknown, after: unknown): string {
  if (!(before instanceof Object && after instanceof Object))
    return `${path}: ${JSON.stringify(before) ?? 'nothing'} before, ${JSON.stringify(after) ?? 'nothing'} after`
  const key = Object.keys({ ...before, ...after }).find((each) => !isDeepStrictEqual(before[each], after[each]))
  return describeFirst(`${path}[${key}]`, before[key], after[key])
}

/** Marks each difference that one of these kinds allows. */
export function accepting(
  kinds: readonly { readonly changelog: string; readonly fields: readonly unknown[] }[],
  differences: readonly Difference[],
): Difference[] {
  const kindOf = (field: string) => kinds.find(({ fields }) => field !== 'faults' && fields.includes(field))
  return differences.map((each) => ({ ...each, acceptedBy: kindOf(each.field)?.changelog }))
}
