/** Finds the seeks to a checkpoint that have passed over an edit of the file, and so explain a harm. */
import type { Harm } from './breach.ts'
import { isSame, type Line } from './file.ts'
import type { Entry, Journal } from './journal.ts'
import { itemsFor, linesFor } from './reader.ts'
import type { Split } from './scenario.ts'

interface Seek {
  /** The same item follows the checkpoint before and after the edit. */
  readonly keepsNextItem: boolean
  /** The checkpoint was stored before its next item was read. */
  readonly isBlind: boolean
  /** The file was a dead letter just before. */
  readonly isRequeued: boolean
}

type Place = Entry<'checkpoint' | 'opened'>

export function seeksPastEdit(harm: Harm, journal: Journal): Seek[] {
  const { split, kind } = harm
  if (kind === 'changed') return []
  const checkpoints = journal.all('checkpoint', split.job)
  return journal.all('opened', split.job).flatMap((opened) =>
    checkpoints
      .filter(({ cursor, setting }) => cursor === opened.cursor && setting.number < opened.setting.number)
      .filter((stored) => passesOverEdit(harm, stored, opened))
      .map((stored) => ({
        keepsNextItem: nextItemAt(stored, split) === nextItemAt(opened, split),
        isBlind: isBlind(stored, journal),
        isRequeued: journal.all('died').some(({ setting }) => setting.number === opened.setting.number - 1),
      })),
  )
}

/** A later delivery of the same worker may read the next item, but a kill keeps that delivery from storing anything. */
function isBlind({ job, index, setting, start }: Entry<'checkpoint'>, journal: Journal): boolean {
  const isKilled = journal.all('killed').some((kill) => kill.setting === setting)
  const reopened = isKilled ? journal.all('opened', job).find((each) => each.index > index) : undefined
  const isInTime = (taken: Entry<'taken'>) => taken.setting === setting && taken.index < (reopened?.index ?? Infinity)
  return !journal.all('taken', job).some((taken) => taken.start === start && isInTime(taken))
}

/** A harm without a line, such as a wrong count, can come from each edit before the checkpoint. */
function passesOverEdit({ split, line }: Harm, stored: Place, opened: Place): boolean {
  const [then, now] = [stored, opened].map(({ setting, start }) => linesFor(split, setting.lines).slice(0, start))
  const hasLine = (lines: readonly Line[]) => lines.some((each) => isSame(each, line))
  return line ? hasLine(now) && !hasLine(then) : JSON.stringify(then) !== JSON.stringify(now)
}

function nextItemAt({ setting, start }: Place, split: Split): string {
  const [item = []] = itemsFor(split, setting.lines, start)
  return JSON.stringify(split.resumable?.by === 'id' ? item.map(({ id }) => id) : item)
}
