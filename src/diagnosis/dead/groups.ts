/**
 * Groups the dead letters that `deadLetter({ to })` has moved into one queue: first by the queue in which they failed
 * (their "home"), and then by error. Failed rows of a message that an operator such as `flatMapPayload` has split are
 * grouped apart from whole messages. The CLI and the dashboard's `dead-groups` route use it.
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

  /**
   * `maxGroups` also limits how many original queues are tracked, because their names come from message headers that
   * any producer can write.
   */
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

  /**
   * The error groups for each queue in which the dead letters failed. The queue with the most dead letters comes first.
   */
  get homes(): LettersOfHome<Sample>[] {
    return [...this.#homes.values()].sort((one, other) => other.letters.count - one.letters.count)
  }
}
