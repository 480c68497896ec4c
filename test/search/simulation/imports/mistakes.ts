/** The mistakes of a user that excuse a wrong result. No other mistake does. */
import type { Harm } from './breach.ts'
import type { Entry, Journal, Setting } from './journal.ts'
import { isFlat } from './pipeline.ts'
import { itemsFor } from './reader.ts'
import type { ImportScenario, Split } from './scenario.ts'
import { seeksPastEdit } from './seeks.ts'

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
    warning: /look equal/,
    isMade: looksEqual,
    explains: ({ kind }) => kind !== 'changed',
  },
  'a dead letter is edited before a checkpoint that was stored before its next item was read': {
    warning: /cannot notice an edit/,
    isMade: ({ reader }) => reader.checkpoints !== undefined,
    explains: (harm, journal) => seeksPastEdit(harm, journal).some(({ isBlind, isRequeued }) => isBlind && isRequeued),
  },
  'a file is edited before its checkpoint while it is no dead letter': {
    warning: /trusts that checkpoint/,
    isMade: ({ reader }) => reader.checkpoints !== undefined,
    explains: (harm, journal) => seeksPastEdit(harm, journal).some(({ isRequeued }) => !isRequeued),
  },
  'several splits have no name': {
    warning: /a name of its own/,
    isMade: (split, { splits }) => !split.isNamed && splits.some((other) => other !== split && !other.isNamed),
    explains: (harm, journal) => replacesNamesake(harm, journal, (count) => count > 1),
  },
}

/** The only mistake that excuses endless repeats. A scroll API rightly returns the same token for each page. */
export const ENDLESS = 'a reader that ignores its cursor, if its rows look equal or its first row was edited'

/** Millrace cannot see these mistakes, so they excuse a harm without a warning. Keep each as narrow as it can be. */
export const UNSEEN: Record<string, Mistake> = {
  'an edit before a stored checkpoint that leaves the next item in its place': (harm, journal) =>
    seeksPastEdit(harm, journal).some(({ keepsNextItem }) => keepsNextItem),
  'an edit before a checkpoint that was stored before its next item was read, unless the file is dead': (
    harm,
    journal,
  ) => seeksPastEdit(harm, journal).some(({ isBlind, isRequeued }) => isBlind && !isRequeued),
  'an edit of a finished row that keeps the id that `by` returns': ({ split, kind }) =>
    split.resumable?.by === 'id' && kind === 'stale',
  'a deploy that replaces the only unnamed split of an operator with another one': (harm, journal) =>
    replacesNamesake(harm, journal, (count) => count === 1),
  'a step that changes a private field in place': ({ split, kind }, _, { shape }) =>
    kind === 'changed' && (shape === 'private' || shape === 'opaque') && changesInPlace(split),
  'a file of one item, whose reader empties that item or whose private fields are edited': (harm, journal, scenario) =>
    (harm.split.reader.reusesChunk === true || (harm.kind !== 'changed' && looksEqual(harm.split, scenario))) &&
    journal.all('opened', harm.split.job).some(({ setting }) => itemsFor(harm.split, setting.lines).length === 1),
  [ENDLESS]: ({ split, kind }, journal, scenario) => {
    const heads = journal
      .all('opened', split.job)
      .map(({ setting }) => JSON.stringify(itemsFor(split, setting.lines)[0]))
    return kind === 'endless' && (looksEqual(split, scenario) || new Set(heads).size > 1)
  },
}

export function changesInPlace({ reader, stage, handler }: Split): boolean {
  return Boolean(reader.reusesChunk || stage?.changesInPlace || handler.changesInPlace || handler.splices)
}

export function looksEqual({ resumable }: Split, { shape }: ImportScenario): boolean {
  return resumable !== undefined && (resumable.by ? resumable.by === 'NaN' : shape === 'opaque')
}

/** Up to this entry, the split has met no kill, edit or other pipeline, has not started over, and makes no mistake. */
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
    !journal
      .all('died')
      .some((death) => death.setting.number < setting.number && /each part was set aside/.test(death.reason)) &&
    !journal.all('killed').some(isBefore) &&
    !journal.all('started').filter(isBefore).some(isOther)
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
