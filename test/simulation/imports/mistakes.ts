/** The mistakes of a user that excuse a wrong result. No other mistake does. */
import type { Harm } from './breach.js'
import { isSame, type Line } from './file.js'
import type { Entry, Journal, Setting } from './journal.js'
import { isFlat } from './pipeline.js'
import { itemsFor, linesFor } from './reader.js'
import type { ImportScenario, Split } from './scenario.js'

type Mistake = (harm: Harm, journal: Journal, scenario: ImportScenario) => boolean

interface Warned {
  /** Matches the code and the text of the warning. */
  readonly warning: RegExp
  isMade(split: Split, scenario: ImportScenario): boolean
  readonly explains: Mistake
}

/** Millrace cannot prevent these mistakes. Each excuses a harm only if a worker has given its warning. */
export const WARNED: Record<string, Warned> = {
  'code changes a payload in place': {
    warning: /^MILLRACE_PAYLOAD_CHANGED/,
    isMade: changesInPlace,
    explains: ({ split, kind }) => kind === 'changed' || Boolean(split.handler.splices || split.reader.reusesChunk),
  },
  'all rows look equal': {
    warning: /look (equal|alike)/,
    isMade: looksEqual,
    explains: ({ kind }) => kind !== 'changed',
  },
  'several splits have no name': {
    warning: /a name of its own/,
    isMade: (split, { splits }) => !split.isNamed && splits.some((other) => other !== split && !other.isNamed),
    explains: (harm, journal) => replacesNamesake(harm, journal, (count) => count > 1),
  },
}

/** No library can see these mistakes, because a right program can look just the same. */
export const UNSEEN: Record<string, Mistake> = {
  'an edit before a stored checkpoint that leaves the next item in its place': editedBeforeCheckpoint,
  'an edit of a finished row that keeps the id that `by` returns': ({ split, kind }, journal) =>
    split.resumable?.by === 'id' && (kind === 'stale' || (kind === 'dead' && diedOfBadRowsTwice(journal))),
  'a deploy that replaces the only unnamed split of an operator with another one': (harm, journal) =>
    replacesNamesake(harm, journal, (count) => count === 1),
  'a change of a private field that only a method shows, by a step or in a file of one item': changedOpaqueRow,
}

export function changesInPlace({ reader, stage, handler }: Split): boolean {
  return Boolean(reader.reusesChunk || stage?.changesInPlace || handler.changesInPlace || handler.splices)
}

export function looksEqual({ resumable }: Split, { shape }: ImportScenario): boolean {
  return resumable !== undefined && (resumable.by ? resumable.by === 'NaN' : shape === 'opaque')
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

/** Each row was set aside, so a correction that stays unseen leaves the file dead. */
function diedOfBadRowsTwice(journal: Journal): boolean {
  return journal.all('died').filter(({ reason }) => reason.includes('each part was set aside')).length > 1
}

function changedOpaqueRow({ split, kind }: Harm, journal: Journal, { shape }: ImportScenario): boolean {
  const hadOneItem = journal.all('opened', split.job).some(({ setting }) => itemsFor(split, setting.lines).length === 1)
  return shape === 'opaque' && (kind === 'changed' ? changesInPlace(split) : hadOneItem && !split.resumable?.by)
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

/** The split stands where another one stood, among as many resumable splits without a name and with the same operator. */
function replacesNamesake({ split, kind }: Harm, journal: Journal, isCount: (count: number) => boolean): boolean {
  const settings = [...new Set(journal.all('opened').map(({ setting }) => setting))]
  const replaces = (now: Setting, then: Setting): boolean => {
    const [after, before] = [now, then].map(({ splits }) =>
      splits.filter((each) => each.resumable && !each.isNamed && isFlat(each, splits) === isFlat(split, now.splits)),
    ) as [Split[], Split[]]
    const at = after.indexOf(split)
    return at >= 0 && before[at] !== split && before.length === after.length && isCount(after.length)
  }
  return kind !== 'changed' && settings.some((now, at) => settings.slice(0, at).some((then) => replaces(now, then)))
}
