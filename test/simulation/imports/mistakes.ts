/** The mistakes of a user that excuse a wrong result. No other mistake does. */
import type { Harm } from './breach.js'
import { isSame, type Line } from './file.js'
import type { Entry, Journal, Setting } from './journal.js'
import { isFlat } from './pipeline.js'
import { itemsFor, linesFor } from './reader.js'
import type { ImportScenario, Split } from './scenario.js'

type Mistake = (harm: Harm, journal: Journal, scenario: ImportScenario) => boolean

interface Warned {
  readonly warning: RegExp
  isMade(split: Split, scenario: ImportScenario): boolean
  explains(harm: Harm): boolean
}

/** Millrace cannot prevent these mistakes. Each excuses a harm only if a worker has given its warning. */
export const WARNED: Record<string, Warned> = {
  'code changes a payload in place': {
    warning: /in place/,
    isMade: changesInPlace,
    explains: ({ split, kind }) => kind === 'changed' || Boolean(split.handler.splices || split.reader.reusesChunk),
  },
  'all rows look equal': {
    warning: /look equal/,
    isMade: looksEqual,
    explains: ({ kind }) => kind !== 'changed',
  },
}

/** No library can see these mistakes, because all that it gets to see is the same as in a right program. */
export const UNSEEN: Record<string, Mistake> = {
  'an edit before a stored checkpoint that leaves the next item in its place': editedBeforeCheckpoint,
  'an edit of a finished row that keeps the id that `by` returns': ({ split, kind }) =>
    kind === 'stale' && split.resumable?.by === 'id',
  'a deploy that puts one unnamed split in the place of another, in a pipeline that looks the same': tookPlaceOfTwin,
  'a step that changes a private field in place': ({ split, kind }, _, { shape }) =>
    kind === 'changed' && shape === 'private' && changesInPlace(split),
}

export function changesInPlace({ reader, stage, handler }: Split): boolean {
  return Boolean(reader.reusesChunk || stage?.changesInPlace || handler.changesInPlace || handler.splices)
}

export function looksEqual({ resumable }: Split, { shape }: ImportScenario): boolean {
  return resumable !== undefined && (resumable.by ? resumable.by === 'NaN' : shape === 'private')
}

/** Up to this entry, the split has met no kill, no edit and no other pipeline, and its reader and its steps make no mistake. */
export function isUndisturbed(split: Split, { index, setting }: Entry, journal: Journal): boolean {
  const { ignoresCursor } = split.reader.checkpoints ?? {}
  const isBefore = (entry: Entry): boolean => entry.index < index
  const isOther = ({ setting: { lines, splits } }: Entry): boolean =>
    lines !== setting.lines ||
    splits.length !== setting.splits.length ||
    splits.some((each, at) => each !== setting.splits[at])
  return (
    !ignoresCursor &&
    !changesInPlace(split) &&
    !journal.all('killed').some(isBefore) &&
    !journal.all('started').filter(isBefore).some(isOther)
  )
}

function editedBeforeCheckpoint({ split, kind, line }: Harm, journal: Journal): boolean {
  const identityOf = (item: Line[] = []) => JSON.stringify(split.resumable?.by ? item.map(({ id }) => id) : item)
  const viewOf = ({ setting, start }: { setting: Setting; start: number }) => ({
    passed: linesFor(split, setting.lines).slice(0, start),
    next: identityOf(itemsFor(split, setting.lines, start)[0]),
  })
  const checkpoints = journal.all('checkpoint', split.job)
  const hidesEdit = (then: ReturnType<typeof viewOf>, now: ReturnType<typeof viewOf>): boolean => {
    const has = ({ passed }: typeof now) => passed.some((each) => isSame(each, line))
    if (then.next !== now.next) return false
    return line ? has(now) && !has(then) : JSON.stringify(then.passed) !== JSON.stringify(now.passed)
  }
  return (
    kind !== 'changed' &&
    journal
      .all('opened', split.job)
      .some((opened) =>
        checkpoints
          .filter(({ cursor, setting }) => cursor === opened.cursor && setting.number < opened.setting.number)
          .some((stored) => hidesEdit(viewOf(stored), viewOf(opened))),
      )
  )
}

function tookPlaceOfTwin({ split, kind }: Harm, journal: Journal): boolean {
  const settings = [...new Set(journal.all('opened').map(({ setting }) => setting))]
  const replaces = (now: Setting, then: Setting): boolean =>
    then.number < now.number &&
    outlineOf(then) === outlineOf(now) &&
    now.splits.some((each, at) => each === split && then.splits[at] !== split)
  return kind !== 'changed' && settings.some((now) => settings.some((then) => replaces(now, then)))
}

/** What a library sees of the splits of a pipeline. */
function outlineOf({ splits }: Setting): string {
  return splits.map((split) => `${split.isNamed && split.job} ${isFlat(split, splits)} ${!split.resumable}`).join()
}
