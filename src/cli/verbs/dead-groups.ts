/**
 * Finds the dead letters that the options choose, and groups them by their errors.
 *
 * `--error` takes a part of an error, or the text of a group. That text chooses its group alone, also if other errors contain it.
 * Only a whole listing shows whether there is such a group, so one pass collects both ways.
 */
import { MASK, printable } from '../../contract/safe-text.js'
import { groupOf } from '../../diagnosis/errors.js'
import type { DeadLetter, Queue } from '../../index.js'
import { Selection } from './selection.js'

/** Errors that quote a name may all differ, and a table of them all would not fit in memory. */
const MAX_GROUPS = 1_000

type Letter = DeadLetter<unknown>

export interface Choice {
  readonly error?: string
  readonly id?: string
}

/** The dead letters whose errors differ only in numbers and ids. */
interface Group {
  /** The first line of their errors. It has a `#` for each number and id, unless they all have the same line. */
  readonly error: string
  readonly count: number
  /** The newest dead letter of the group. */
  readonly id: string
  readonly deadAt: number
}

export class Chosen {
  count = 0
  /** How many dead letters are in no group, because there are too many different errors. */
  ungrouped = 0
  last: Letter | undefined
  readonly #groups = new Map<string, Group>()
  readonly #fits: (letter: Letter) => boolean
  readonly #selection: Selection | undefined

  constructor(fits: (letter: Letter) => boolean, isRemembering: boolean) {
    this.#fits = fits
    this.#selection = isRemembering ? new Selection() : undefined
  }

  /** The largest comes first. */
  get groups(): Group[] {
    return [...this.#groups.values()].sort((a, b) => b.count - a.count)
  }

  /** Returns whether the letter fits. */
  offer(letter: Letter): boolean {
    if (!this.#fits(letter)) return false
    this.#selection?.add(letter)
    this.count += 1
    this.last = letter
    const line = lineOf(letter)
    // Masks passwords first, because a URL with a `#` for its port does not look like one.
    const name = groupOf(printable(line))
    const { count = 0, error = line } = this.#groups.get(name) ?? {}
    if (count === 0 && this.#groups.size === MAX_GROUPS) this.ungrouped += 1
    else
      this.#groups.set(name, {
        error: error === line ? line : name,
        count: count + 1,
        id: letter.id,
        deadAt: letter.deadAt,
      })
    return true
  }

  /** Tests the letters of a second listing. Passes only those that this object has counted. */
  filter(): (letter: Letter) => boolean {
    const isSelected = this.#selection?.filter()
    return (letter) => this.#fits(letter) && isSelected?.(letter) === true
  }
}

/** `others` counts the letters that contain the text of the chosen group, but belong to another. */
export async function choose(queue: Queue, { error, id }: Choice, isRemembering: boolean) {
  const hasId = (letter: Letter) => id === undefined || letter.id === id
  const byGroup = new Chosen(
    (letter) => error !== undefined && hasId(letter) && isOfGroup(letter, error),
    isRemembering,
  )
  const byPart = new Chosen((letter) => hasId(letter) && contains(letter, error ?? ''), isRemembering)
  for await (const letter of queue.deadLetters) {
    if (!byGroup.offer(letter)) byPart.offer(letter)
    if (letter.id === id) break
  }
  return byGroup.count > 0 ? { chosen: byGroup, others: byPart.count } : { chosen: byPart, others: 0 }
}

function lineOf({ reason }: Letter): string {
  return /[^\r\n]+/.exec(reason)?.[0] ?? ''
}

/** The text may come from the table, from JSON or from a finding. A copy from the table loses the blanks at its ends. */
function isOfGroup(letter: Letter, text: string): boolean {
  const line = lineOf(letter)
  const group = groupOf(letter.reason)
  return [line, printable(line), group, printable(group), groupOf(printable(line))].some(
    (each) => each.trim() === text.trim(),
  )
}

function contains({ reason }: Letter, text: string): boolean {
  // Only a text with an escape or a mask may be the shown form. Otherwise `001` would match each ESC.
  const mayBeShown = text.includes('\\') || text.includes(MASK)
  return reason.includes(text) || (mayBeShown && printable(reason).includes(text))
}
