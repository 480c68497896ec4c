/** What must hold for an import, whatever its user does wrong: in doubt, repeat a row or fail loudly, and never skip one. */
import type { Violation } from '../../workload/checker/check.js'
import type { Played } from '../play.js'
import type { Breach, Harm, Rule } from './breach.js'
import { isBad, isSame, type Line } from './file.js'
import type { Entry, Journal } from './journal.js'
import { changesInPlace, looksEqual, UNSEEN, WARNED } from './mistakes.js'
import { itemsFor } from './reader.js'
import { REPEAT_RULES } from './repeat-rules.js'
import type { ImportScenario, Split } from './scenario.js'

const RULES: Record<string, Rule> = {
  *'each row of an acked file was saved or set aside'(journal) {
    for (const breach of wrongRowsOf(journal)) if (breach.harm?.kind !== 'changed') yield breach
  },

  *'a row is saved with its right value'(journal) {
    for (const breach of wrongRowsOf(journal)) if (breach.harm?.kind === 'changed') yield breach
  },

  *'a row is set aside as the split made it'(journal, { splits }) {
    for (const { id, lines } of journal.all('set aside')) {
      if (lines.length > 0 && lines.every((line) => wasInFile(line, journal))) continue
      const split = splits.find((each) => each.setAside && changesInPlace(each)) ?? splits[0]
      yield { detail: `${id} holds ${JSON.stringify(lines)}`, harm: { split, kind: 'changed' } }
    }
  },

  *'a row that is set aside says whether it was converted'(journal, { shape }) {
    for (const { id, lines, converted } of journal.all('set aside'))
      if (lines.length > 0 && (converted === undefined) !== (shape === 'plain'))
        yield { detail: `${id} is of the shape ${shape}, and its header is ${converted}` }
  },

  *'a file whose reader makes progress does not die'(journal, scenario) {
    for (const death of journal.all('died')) if (!mayDie(death, journal, scenario)) yield { detail: death.reason }
  },

  ...REPEAT_RULES,
  // ...COUNT_RULES,
}

export function judge(journal: Journal, scenario: ImportScenario): Pick<Played, 'violations' | 'counts'> {
  const violations: Violation[] = journal.all('broken').map(({ rule, detail }) => ({ rule, detail }))
  const counts: Record<string, number> = {
    'acked files': journal.all('acked').length,
    'dead letters': journal.all('died').length,
    faults: journal.all('killed').length + journal.all('broke off').length,
    'rows set aside': journal.all('set aside').length,
  }
  for (const [rule, breachesOf] of Object.entries(RULES))
    for (const { detail, harm } of breachesOf(journal, scenario)) {
      const excuse = harm && excuseFor(harm, journal, scenario)
      if (excuse) counts[excuse] = 1
      else violations.push({ rule, detail })
    }
  return { violations, counts }
}

function excuseFor(harm: Harm, journal: Journal, scenario: ImportScenario): string | undefined {
  const warnings = journal.all('warned')
  for (const [mistake, { warning, isMade, explains }] of Object.entries(WARNED))
    if (isMade(harm.split, scenario) && explains(harm) && warnings.some(({ message }) => warning.test(message)))
      return `harmed with a warning (${mistake})`
  for (const [mistake, explains] of Object.entries(UNSEEN))
    if (explains(harm, journal, scenario)) return `harmed unseen (${mistake})`
  return undefined
}

function wasInFile(line: Line, journal: Journal): boolean {
  return journal.all('started').some(({ setting }) => setting.lines.some((each) => isSame(each, line)))
}

/** The worker that has acked the file is the last one that has opened it. Each of its jobs needs each row of its file. */
function* wrongRowsOf(journal: Journal): Iterable<Breach> {
  const setting = journal.all('opened').at(-1)?.setting
  if (!setting || journal.all('acked').length === 0) return
  for (const split of setting.splits) yield* wrongRowsIn(split, setting.lines, journal)
}

function* wrongRowsIn(split: Split, file: readonly Line[], journal: Journal): Iterable<Breach> {
  const setAside = journal.all('set aside').flatMap(({ lines }) => lines)
  const table = new Map(journal.all('saved', split.job).flatMap(({ lines }) => lines.map((line) => [line.id, line])))
  for (const line of file) {
    const copies = setAside.filter(({ id }) => id === line.id)
    const saved = table.get(line.id)
    // The rule on rows that are set aside checks a copy that no version of the file has.
    if (isSame(line, saved) || copies.some((copy) => isSame(line, copy) || !wasInFile(copy, journal))) continue
    const found = saved ?? copies[0]
    const kind = found && (wasInFile(found, journal) ? 'stale' : 'changed')
    const detail = `${split.job} has ${found?.price ?? 'nothing'} for row ${line.id}, whose price is ${line.price}`
    yield { detail, harm: { split, kind: kind ?? 'missing', line } }
  }
}

/** Since its last requeue, the file has met something that no attempt can pass. */
function mayDie({ index }: Entry<'died'>, journal: Journal, scenario: ImportScenario): boolean {
  const since = journal.all('died').findLast((earlier) => earlier.index < index)?.index ?? -1
  const isRecent = (entry: Entry): boolean => entry.index > since && entry.index < index
  const splitOf = ({ job, setting }: Entry<'opened'>) => setting.splits.find((split) => split.job === job) as Split
  const isFatal = (failure: Entry<'failed'>): boolean =>
    failure.why === 'bad row' ? !canSetAside(splitOf(failure), failure.setting.lines) : failure.why !== '429'
  const cannotResume = ({ resumable, reader }: Split) => !resumable || reader.checkpoints?.ignoresCursor
  const breaks = journal.all('broke off').filter(isRecent)
  const kills = journal.all('killed').filter(isRecent).length
  return (
    journal.all('failed').filter(isRecent).some(isFatal) ||
    journal
      .all('opened')
      .filter(isRecent)
      .map(splitOf)
      .some((split) => looksEqual(split, scenario)) ||
    breaks.map(splitOf).some(cannotResume) ||
    // An attempt that has made progress still counts as the first.
    (kills > 0 && kills + Math.min(1, breaks.length) >= scenario.maxDeliveries)
  )
}

/** Without `when`, Millrace may take a bad row for an outage. */
function canSetAside(split: Split, lines: readonly Line[]): boolean {
  const { hasWhen, max = 100 } = split.setAside ?? {}
  const items = itemsFor(split, lines)
  const bad = items.filter((item) => item.some(isBad)).length
  return hasWhen === true && bad <= max && bad < items.length
}
