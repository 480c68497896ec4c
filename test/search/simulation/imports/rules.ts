/** What must hold for an import, whatever its user does wrong: in doubt, repeat a row or fail loudly, and never skip one. */
import type { Violation } from '../../workload/checker/check.ts'
import type { Played } from '../play.ts'
import type { Breach, Harm, Rule } from './breach.ts'
import { COUNT_RULES } from './count-rules.ts'
import { DEATH_RULES } from './death-rules.ts'
import { isSame, type Line } from './file.ts'
import type { Journal } from './journal.ts'
import { changesInPlace, ENDLESS, UNSEEN, WARNED } from './mistakes.ts'
import { REPEAT_RULES } from './repeat-rules.ts'
import type { ImportScenario, Split } from './scenario.ts'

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

  ...DEATH_RULES,
  ...REPEAT_RULES,
  ...COUNT_RULES,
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
  if (harm.kind === 'endless')
    return UNSEEN[ENDLESS](harm, journal, scenario) ? `harmed unseen (${ENDLESS})` : undefined
  const warnings = journal.all('warned')
  for (const [mistake, { warning, isMade, explains }] of Object.entries(WARNED))
    if (
      isMade(harm.split, scenario) &&
      explains(harm, journal, scenario) &&
      warnings.some(({ message }) => warning.test(message))
    )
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
