/**
 * Finds the dead letters that a person chooses, and later changes exactly these.
 */
import type { DeadLetter } from '../contract/queue.js'
import { printable } from '../contract/safe-text.js'
import { LetterGroups } from '../diagnosis/dead/groups.js'
import { type Choice, fitsChoice, isLeftOut, lineOf } from '../diagnosis/matching.js'
import { type OpenQueue, openQueueOf } from '../engine/store/open-queue.js'
import { type DeadLetterVerb, scanOfAll } from '../queue/dead-scan.js'
import type { Queue } from '../queue.js'
import { Selection } from './selection.js'

export const MAX_GROUPS = 1_000

export class Chosen {
  /** The sample of a group is an id. */
  readonly groups = new LetterGroups<string>(MAX_GROUPS)
  /** The letters of other groups, whose errors contain the text of the chosen one. */
  others = 0
  last: DeadLetter<unknown> | undefined
  readonly #selection: Selection | undefined

  constructor(
    readonly choice: Choice,
    willChange: boolean,
  ) {
    this.#selection = willChange ? new Selection() : undefined
  }

  offer(letter: DeadLetter<unknown>): void {
    if (isLeftOut(letter, this.choice)) this.others += 1
    if (!fitsChoice(letter, this.choice)) return
    this.#selection?.add(letter)
    this.last = letter
    // Masks passwords first, because a URL with a `#` for its port does not look like one.
    this.groups.add(letter, letter.id, printable(lineOf(letter.reason)))
  }

  /** Changes the letters that this object has counted. Fulfils with their number, also if an `error` has ended the work. */
  async change(queue: Queue, verb: DeadLetterVerb): Promise<{ count: number; error?: unknown }> {
    const isSelected = this.#selection?.filter()
    const scan = await scanOfAll(openQueueOf(queue) as OpenQueue<unknown>, {
      verb,
      isChosen: (letter) => fitsChoice(letter, this.choice) && isSelected?.(letter) === true,
    })
    return scan.run().then(
      (count) => ({ count }),
      (error) => ({ count: scan.count, error }),
    )
  }
}

export async function choose(queue: Queue, choice: Choice, willChange: boolean): Promise<Chosen> {
  const chosen = new Chosen(choice, willChange)
  for await (const letter of queue.deadLetters) {
    chosen.offer(letter)
    if (letter.id === choice.id) break
  }
  return chosen
}
