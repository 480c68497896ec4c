/**
 * Finds the closures of `run.do` that keep failing, or that seem to hang. Each finding reads the end of one run's history.
 */
import type { WorkflowFinding } from '../contract/monitoring/finding.ts'
import { describeName } from '../contract/text/safe-text.ts'
import type { ListedRun } from '../workflow/listing/list-reader.ts'
import { QUIET_MS } from '../workflow/reading/step-troubles.ts'
import type { Records } from '../workflow/records.ts'
import { type HistoryEvent, readParts } from '../workflow/stored/events.ts'
import { Ids } from '../workflow/stored/record.ts'
import { postponementOf, type Step } from '../workflow/stored/step.ts'
import { headlineOf } from './errors.ts'
import { FEW } from './rules/facts.ts'
import { byStart, othersOf, type RunSample } from './run-samples.ts'
import { age, count } from './words.ts'

/** The last failure of a step may stand before the start of its next attempt, and before the events of other steps. */
const LAST_PARTS = 4

export async function findClosureTroubles(
  records: Records,
  workflow: string,
  { runs, isWhole }: RunSample,
): Promise<WorkflowFinding[]> {
  const closures = runs.toSorted(byStart).flatMap((run) => {
    const { end, error, steps } = run.record
    const open = end || error !== undefined ? [] : steps.filter((step) => step.kind === 'do' && !step.end)
    return open.map((step) => ({ ...run, step, failures: failuresOf(step) }))
  })
  const nameOf = ({ id, step }: { id: string; step: Step }) =>
    `Step ${describeName(step.name)} of run ${describeName(id)}`
  const remedyOf = ({ id }: ListedRun, text: string) => ({ text, action: { verb: 'why-run', workflow, id } as const })
  const findings: WorkflowFinding[] = []

  const failing = closures.filter(({ failures }) => failures > 0).sort((one, other) => other.failures - one.failures)
  const [worst] = failing
  const failingRuns = new Set(failing.map(({ id }) => id)).size
  if (worst && Math.max(failingRuns, worst.failures) >= FEW) {
    const reasons = (await readLastEvents(records, worst)).flatMap((event) =>
      event.type === 'requeued' && event.name === worst.step.name ? `: ${headlineOf(event.reason)}` : [],
    )
    const others = othersOf({ count: failingRuns, isWhole }, 'wait for a retry')
    findings.push({
      code: 'failing',
      // A busy workflow always has some closures that have failed once.
      severity: worst.failures < FEW ? 'note' : 'warning',
      sentence: `${others}${nameOf(worst)} has failed ${count(worst.failures, 'time')}${reasons.at(-1) ?? '.'}`,
      remedy: remedyOf(worst, 'Fix the cause before the attempts run out.'),
    })
  }

  const isOld = (instant = Infinity): boolean => Date.now() - instant >= QUIET_MS
  const oldest = closures.find(({ step, record }) => step.running && isOld(record.startedAt))
  const lastAt = oldest && (await readLastEvents(records, oldest)).at(-1)?.at
  if (oldest && lastAt && isOld(lastAt))
    findings.push({
      code: 'stuck',
      severity: 'note',
      sentence: `${nameOf(oldest)} has been at work for at least ${age(lastAt)}, without progress.`,
      remedy: remedyOf(oldest, 'If its closure hangs, set a timeoutMs.'),
    })
  return findings
}

/** A postponed attempt waits for its service, which is no retry. */
function failuresOf(step: Step): number {
  return postponementOf(step) ? 0 : (step.attempt ?? 0) - (step.running ? 1 : 0)
}

/** Includes the checkpoints that the record does not have yet. */
async function readLastEvents(records: Records, { id, record }: ListedRun): Promise<HistoryEvent[]> {
  const { firstPart = 0, nextPart = 0, allowsCheckpoints } = record
  const reader = { ids: new Ids(records.name, id, record), read: records.read.bind(records) }
  const from = Math.max(firstPart, nextPart - LAST_PARTS)
  return (await readParts(reader, from, allowsCheckpoints ? undefined : nextPart)).flat()
}
