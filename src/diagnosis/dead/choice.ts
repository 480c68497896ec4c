/**
 * Finds the dead letters that a person chooses, and later changes exactly these.
 *
 * The text of a group chooses that group alone, also if other errors contain it. Any other text is a part of an error.
 * Only a whole listing shows whether there is such a group, so one pass collects both ways.
 */
import type { DeadLetter } from '../../contract/queue.js'
import { printable } from '../../contract/safe-text.js'
import { type OpenQueue, openQueueOf } from '../../engine/store/open-queue.js'
import { type DeadLetterVerb, scanOfAll } from '../../queue/dead-scan.js'
import type { Queue } from '../../queue.js'
import { type ErrorFilter, fitsError, lineOf } from '../matching.js'
import { LetterGroups } from './groups.js'
import { Selection } from './selection.js'

export const MAX_GROUPS = 1_000

export interface Choice {
  readonly error?: string
  readonly id?: string
  readonly key?: string
}

export class Chosen {
  /** The sample of a group is an id. */
  readonly groups = new LetterGroups<string>(MAX_GROUPS)
  last: DeadLetter<unknown> | undefined
  readonly #selection: Selection | undefined

  constructor(
    readonly filter: ErrorFilter,
    readonly choice: Choice,
    willChange: boolean,
  ) {
    this.#selection = willChange ? new Selection() : undefined
  }

  /** Returns whether the letter fits. */
  offer(letter: DeadLetter<unknown>): boolean {
    if (!this.#fits(letter)) return false
    this.#selection?.add(letter)
    this.last = letter
    // Masks passwords first, because a URL with a `#` for its port does not look like one.
    this.groups.add(letter, letter.id, printable(lineOf(letter.reason)))
    return true
  }

  /** Changes the letters that this object has counted. Fulfils with their number, also if an `error` has ended the work. */
  async change(queue: Queue, verb: DeadLetterVerb): Promise<{ count: number; error?: unknown }> {
    const isSelected = this.#selection?.filter()
    const scan = await scanOfAll(openQueueOf(queue) as OpenQueue<unknown>, {
      verb,
      isChosen: (letter) => this.#fits(letter) && isSelected?.(letter) === true,
    })
    return scan.run().then(
      (count) => ({ count }),
      (error) => ({ count: scan.count, error }),
    )
  }

  #fits({
    id,
    key,
    reason,
  }: {
    readonly id: string
    readonly key?: string | undefined
    readonly reason: string
  }): boolean {
    return id === (this.choice.id ?? id) && key === (this.choice.key ?? key) && fitsError(reason, this.filter)
  }
}

/** `others` counts the letters that contain the text of the chosen group, but belong to another. */
export async function choose(
  queue: Queue,
  choice: Choice,
  willChange: boolean,
): Promise<{ chosen: Chosen; others: number }> {
  const { error, id } = choice
  const byGroup = new Chosen({ error }, choice, willChange)
  const byPart = new Chosen({ text: error }, choice, willChange)
  for await (const letter of queue.deadLetters) {
    if (!byGroup.offer(letter)) byPart.offer(letter)
    if (letter.id === id) break
  }
  return byGroup.last ? { chosen: byGroup, others: byPart.groups.count } : { chosen: byPart, others: 0 }
}
