/** When a file may become a dead letter, and when it must. */
import type { Rule } from './breach.ts'
import { isBad, type Line } from './file.ts'
import type { Entry, Journal } from './journal.ts'
import { isUndisturbed, looksEqual } from './mistakes.ts'
import { itemsFor } from './reader.ts'
import type { ImportScenario, Split } from './scenario.ts'

export const DEATH_RULES: Record<string, Rule> = {
  *'a file whose reader makes progress does not die'(journal, scenario) {
    for (const death of journal.all('died')) {
      const last = journal.all('opened').findLast(({ index }) => index < death.index)
      const harm = last && ({ split: splitOf(last), kind: 'dead' } as const)
      if (!mayDie(death, journal, scenario)) yield { detail: death.reason, harm }
    }
  },

  *'a split sets no more than max rows aside, until a person requeues the file'(journal) {
    for (const rejected of journal.all('rejected')) {
      const split = splitOf(rejected)
      const earlier = sinceRequeue(journal.all('rejected', split.job), rejected, journal).length
      if (split.resumable && earlier >= (split.setAside?.max ?? 100) && isUndisturbed(split, rejected, journal))
        yield { detail: `${split.job} has set ${earlier + 1} items aside` }
    }
  },
}

function splitOf({ job, setting }: Pick<Entry<'opened'>, 'job' | 'setting'>): Split {
  return setting.splits.find((split) => split.job === job) as Split
}

function sinceRequeue<Each extends Entry>(entries: readonly Each[], until: Entry, journal: Journal): Each[] {
  const since = journal.all('died').findLast(({ index }) => index < until.index)?.index ?? -1
  return entries.filter(({ index }) => index > since && index < until.index)
}

/** Since its last requeue, the file has met something that no attempt can pass, or as many mishaps as it has attempts. */
function mayDie(death: Entry<'died'>, journal: Journal, scenario: ImportScenario): boolean {
  const recent = <Type extends Entry['type']>(type: Type) => sinceRequeue(journal.all(type), death, journal)
  const isFatal = (failure: Entry<'failed'>): boolean =>
    failure.why === 'bad row' ? !canSetAside(splitOf(failure), failure.setting.lines) : failure.why !== '429'
  const isHopeless = (opened: Entry<'opened'>): boolean =>
    looksEqual(splitOf(opened), scenario) ||
    itemsFor(splitOf(opened), opened.setting.lines).every((item) => item.some(isBad))
  const cannotResume = ({ resumable, reader }: Split) => !resumable || reader.checkpoints?.ignoresCursor
  if (recent('failed').some(isFatal) || recent('opened').some(isHopeless)) return true
  if (recent('broke off').map(splitOf).some(cannotResume)) return true
  const kills = recent('killed').length
  if (recent('broke off').length === 0) return kills >= scenario.maxDeliveries
  // A 429 or a stop can keep an attempt that breaks off from making progress. An attempt with progress counts as the first.
  const refusals = recent('failed').filter(({ why }) => why === '429').length
  const stops = recent('stopped').filter(({ setting }) => setting.shift.end).length
  return 1 + kills + refusals + stops >= scenario.maxDeliveries
}

/** Without `when`, Millrace may take a bad row for an outage. */
function canSetAside(split: Split, lines: readonly Line[]): boolean {
  const { hasWhen, max = 100 } = split.setAside ?? {}
  return hasWhen === true && itemsFor(split, lines).filter((item) => item.some(isBad)).length <= max
}
