/**
 * Counts the routed letters of one holder by their home, and then by their errors. Rows have groups of their own.
 */
import type { Origin } from '../../contract/reserved/origin.ts'
import { ErrorGroups, type Grouping } from '../error-groups.ts'

export interface LettersOfHome<Sample> {
  readonly home: string
  readonly areRows: boolean
  readonly letters: ErrorGroups<Sample>
}

export class RoutedGroups<Sample> {
  readonly grouping: Grouping
  readonly #homes = new Map<string, LettersOfHome<Sample>>()

  /** Any producer can write headers, so `maxGroups` also bounds the homes. */
  constructor(grouping: Grouping) {
    this.grouping = grouping
  }

  add({ queue: home, part, reason }: Origin, deadAt: number, sample: Sample): void {
    const areRows = part !== undefined
    const key = `${areRows} ${home}`
    if (!this.#homes.has(key) && this.#homes.size < this.grouping.maxGroups)
      this.#homes.set(key, { home, areRows, letters: new ErrorGroups(this.grouping) })
    this.#homes.get(key)?.letters.add(reason, deadAt, sample)
  }

  /** The home with the most letters comes first. */
  get homes(): LettersOfHome<Sample>[] {
    return [...this.#homes.values()].sort((one, other) => other.letters.count - one.letters.count)
  }
}
