/**
 * Counts failed messages by their errors: dead letters by the time of their death, and retries by the time at which they are due.
 */
import { groupOf } from './errors.ts'
import { lineOf } from './matching.ts'

/** The messages whose errors differ only in numbers and ids. */
export interface ErrorGroup<Sample> {
  readonly error: string
  /** The first line of their errors, if they all have the same. */
  readonly line: string | undefined
  readonly count: number
  readonly firstAt: number
  readonly lastAt: number
  /** The one that was added last. */
  readonly sample: Sample
}

/** How a face groups errors. */
export interface Grouping {
  /** Errors that quote a name may all differ, and all their groups would not fit in memory. */
  readonly maxGroups: number
  /** The error as the user sees it. Default: as it is. */
  show?(reason: string): string
}

export class ErrorGroups<Sample> {
  readonly grouping: Grouping
  count = 0
  lastAt = 0
  readonly #groups = new Map<string, ErrorGroup<Sample>>()

  constructor(grouping: Grouping) {
    this.grouping = grouping
  }

  add(reason: string, at: number, sample: Sample): void {
    this.count += 1
    this.lastAt = Math.max(this.lastAt, at)
    const [error, line] = [groupOf(this.grouping.show?.(reason) ?? reason).trimEnd(), lineOf(reason)]
    const before = this.#groups.get(error) ?? { line, count: 0, firstAt: at, lastAt: at }
    if (before.count === 0 && this.#groups.size === this.grouping.maxGroups) return
    this.#groups.set(error, {
      error,
      line: before.line === line ? line : undefined,
      count: before.count + 1,
      firstAt: Math.min(before.firstAt, at),
      lastAt: Math.max(before.lastAt, at),
      sample,
    })
  }

  /** The largest group comes first. `ungrouped` counts the messages of no returned group. */
  largest(limit?: number): { groups: ErrorGroup<Sample>[]; ungrouped?: number } {
    const groups = [...this.#groups.values()]
      .sort((one, other) => other.count - one.count || other.lastAt - one.lastAt)
      .slice(0, limit)
    const ungrouped = groups.reduce((rest, { count }) => rest - count, this.count)
    return { groups, ...(ungrouped > 0 && { ungrouped }) }
  }
}
