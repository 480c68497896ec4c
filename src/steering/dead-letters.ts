/**
 * Selects and groups the dead letters of a queue, and then requeues or purges exactly that selection. `millrace dead`
 * uses all of this file, and the dashboard uses only the grouping. `retries.ts` is the counterpart for messages that
 * wait for a retry.
 */
import type { StoredDeadLetter } from '../contract/driver/driver.ts'
import { ErrorGroups, type Grouping } from '../diagnosis/error-groups.ts'
import { type Choice, fitsChoice, isLeftOut } from '../diagnosis/matching.ts'
import { type DeadLetterVerb, scanOfAll } from '../queue/dead-scan.ts'
import type { Scan } from './scan.ts'
import { Selection } from './selection.ts'

interface Reading {
  readonly grouping: Grouping
  /** Set this to record each selected dead letter, which `changeChosenLetters` requires. */
  readonly willChange?: boolean
  /** Whether to load the payload of the example dead letter of each error group. */
  readonly withPayloads?: boolean
  /** Called for each dead letter that is read, whether or not it is selected. */
  onRead?(letter: StoredDeadLetter): void
}

export interface ChosenLetters {
  readonly choice: Choice
  readonly groups: ErrorGroups<StoredDeadLetter>
  /** The number of unselected dead letters whose error contains the text of the selected group. */
  readonly leftOut: number
  readonly selection: Selection | undefined
}

/**
 * Reads and groups the matching dead letters, until the list ends or the scan reaches its limit. `count` is the queue's
 * total number of dead letters.
 */
export async function chooseLetters(
  scan: Scan,
  count: number,
  choice: Choice,
  reading: Reading,
): Promise<ChosenLetters> {
  const groups = new ErrorGroups<StoredDeadLetter>(reading.grouping)
  const selection = reading.willChange ? new Selection() : undefined
  let leftOut = 0
  for await (const letter of scan.messagesIn<StoredDeadLetter>('dead', count, !reading.withPayloads)) {
    reading.onRead?.(letter)
    if (isLeftOut(letter, choice)) leftOut += 1
    if (fitsChoice(letter, choice)) {
      selection?.add(letter)
      groups.add(letter.reason, letter.deadAt, letter)
    }
    if (letter.id === choice.id) break
  }
  return { choice, groups, leftOut, selection }
}

/**
 * Requeues or purges the selected dead letters. Resolves to how many it changed, together with the `error` if one
 * stopped it early.
 */
export async function changeChosenLetters(
  { open }: Scan,
  { choice, selection }: ChosenLetters,
  verb: DeadLetterVerb,
): Promise<{ count: number; error?: unknown }> {
  const isSelected = selection?.filter()
  const isChosen = (letter: StoredDeadLetter) => fitsChoice(letter, choice) && isSelected?.(letter) === true
  const scan = await scanOfAll(open, { verb, isChosen })
  return scan.run().then(
    (count) => ({ count }),
    (error) => ({ count: scan.count, error }),
  )
}
