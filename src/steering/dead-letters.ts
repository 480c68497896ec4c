/**
 * Chooses and groups the dead letters of a queue, and later requeues or purges exactly these. `retries.ts` is the twin for retries.
 */
import type { StoredDeadLetter } from '../contract/driver/driver.ts'
import { ErrorGroups, type Grouping } from '../diagnosis/error-groups.ts'
import { type Choice, fitsChoice, isLeftOut } from '../diagnosis/matching.ts'
import { type DeadLetterVerb, scanOfAll } from '../queue/dead-scan.ts'
import type { Scan } from './scan.ts'
import { Selection } from './selection.ts'

interface Reading {
  readonly grouping: Grouping
  /** Remembers each chosen letter, for `changeChosenLetters`. */
  readonly willChange?: boolean
  /** Whether the sample of a group needs its payload. */
  readonly withPayloads?: boolean
  /** Gets each letter that was read, chosen or not. */
  onRead?(letter: StoredDeadLetter): void
}

export interface ChosenLetters {
  readonly choice: Choice
  readonly groups: ErrorGroups<StoredDeadLetter>
  /** The letters of other groups, whose errors contain the text of the chosen one. */
  readonly leftOut: number
  readonly selection: Selection | undefined
}

/** Reads until the end, or the bound of the scan. The queue has `count` dead letters. */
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

/** Resolves to the number of the changed letters, also if an `error` has ended the work. */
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
