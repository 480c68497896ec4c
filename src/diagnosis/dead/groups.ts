/**
 * Counts dead letters by their errors.
 */
import type { Origin } from '../../contract/origin.js'
import { groupOf } from '../errors.js'
import { lineOf } from '../matching.js'

/** The dead letters whose errors differ only in numbers and ids. */
export interface LetterGroup<Sample> {
  readonly error: string
  /** The first line of their errors, if they all have the same. */
  readonly line: string | undefined
  readonly count: number
  readonly firstDeadAt: number
  readonly lastDeadAt: number
  readonly newest: Sample
}

export class LetterGroups<Sample> {
  count = 0
  lastDeadAt = 0
  readonly #groups = new Map<string, LetterGroup<Sample>>()

  /** Errors that quote a name may all differ, and all their groups would not fit in memory. */
  constructor(readonly maxGroups = Number.POSITIVE_INFINITY) {}

  /** Takes the letters in the order of their deaths. `shown` is the reason as the user sees it. */
  add({ reason, deadAt }: { readonly reason: string; readonly deadAt: number }, newest: Sample, shown = reason): void {
    this.count += 1
    this.lastDeadAt = Math.max(this.lastDeadAt, deadAt)
    const [error, line] = [groupOf(shown).trimEnd(), lineOf(reason)]
    const before = this.#groups.get(error) ?? { line, count: 0, firstDeadAt: deadAt, lastDeadAt: deadAt }
    if (before.count === 0 && this.#groups.size === this.maxGroups) return
    this.#groups.set(error, {
      error,
      line: before.line === line ? line : undefined,
      count: before.count + 1,
      firstDeadAt: Math.min(before.firstDeadAt, deadAt),
      lastDeadAt: Math.max(before.lastDeadAt, deadAt),
      newest,
    })
  }

  /** The largest group comes first. `ungrouped` counts the letters of no returned group. */
  largest(limit?: number): { groups: LetterGroup<Sample>[]; ungrouped?: number } {
    const groups = [...this.#groups.values()]
      .sort((one, other) => other.count - one.count || other.lastDeadAt - one.lastDeadAt)
      .slice(0, limit)
    const ungrouped = groups.reduce((rest, { count }) => rest - count, this.count)
    return { groups, ...(ungrouped > 0 && { ungrouped }) }
  }
}

/** Counts the routed letters of one holder by their home, and then by their errors. Rows have groups of their own. */
export class RoutedGroups<Sample> {
  readonly #homes = new Map<string, { home: string; areRows: boolean; letters: LetterGroups<Sample> }>()

  /** Any producer can write headers, so `limit` bounds the homes, and the groups of each. */
  constructor(readonly limit: number) {}

  add({ queue: home, part, reason }: Origin, deadAt: number, newest: Sample, shown = reason): void {
    const areRows = part !== undefined
    const key = `${areRows} ${home}`
    if (!this.#homes.has(key) && this.#homes.size < this.limit)
      this.#homes.set(key, { home, areRows, letters: new LetterGroups(this.limit) })
    this.#homes.get(key)?.letters.add({ reason, deadAt }, newest, shown)
  }

  /** The home with the most letters comes first. */
  get homes(): { home: string; areRows: boolean; letters: LetterGroups<Sample> }[] {
    return [...this.#homes.values()].sort((one, other) => other.letters.count - one.letters.count)
  }
}
