/**
 * Groups failed messages by error, and counts each group. The CLI and the dashboard use it to list dead letters,
 * retries and failed inputs. Each group also tracks a time range: when its dead letters failed, or when its retries are
 * due.
 */
import { groupOf } from './errors.ts'
import { lineOf } from './matching.ts'

/** The messages whose errors differ only in numbers and ids. */
export interface ErrorGroup<Sample> {
  readonly error: string
  /** The first line of the error, if it is identical for all messages of the group. */
  readonly line: string | undefined
  readonly count: number
  readonly firstAt: number
  readonly lastAt: number
  /** The message that was added to the group last. */
  readonly sample: Sample
}

/** The options with which the CLI or the dashboard groups errors. */
export interface Grouping {
  /** The maximum number of groups. It bounds memory, because errors that quote a name may all be different. */
  readonly maxGroups: number
  /** Converts an error to the text that the user sees, before grouping. Default: the error is unchanged. */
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

  /**
   * Returns up to `limit` groups, largest first. `ungrouped` counts the messages that are in none of the returned
   * groups.
   */
  largest(limit?: number): { groups: ErrorGroup<Sample>[]; ungrouped?: number } {
    const groups = [...this.#groups.values()]
      .sort((one, other) => other.count - one.count || other.lastAt - one.lastAt)
      .slice(0, limit)
    const ungrouped = groups.reduce((rest, { count }) => rest - count, this.count)
    return { groups, ...(ungrouped > 0 && { ungrouped }) }
  }
}
