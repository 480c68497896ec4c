/**
 * Diagnoses `run.do` callbacks ("closures") for the findings of a workflow: finds a callback that seems to hang, and
 * reads the last error of a callback that has failed. Both read only the end of one run's history.
 */
import type { WorkflowFinding } from '../contract/monitoring/finding.ts'
import { describeName } from '../contract/text/safe-text.ts'
import type { ListedRun } from '../workflow/listing/list-reader.ts'
import { QUIET_MS } from '../workflow/reading/step-troubles.ts'
import type { Records } from '../workflow/records.ts'
import { type HistoryEvent, readParts } from '../workflow/stored/events.ts'
import { Ids } from '../workflow/stored/record.ts'
import { byStart, type RunSample } from './run-samples.ts'
import { age } from './words.ts'

/**
 * How many chunks to read from the end of a run's history. A step's last failure may be followed by the start of its
 * next attempt, and by events of other steps.
 */
const LAST_PARTS = 4

export async function findLongClosure(
  records: Records,
  workflow: string,
  { runs }: RunSample,
): Promise<WorkflowFinding | undefined> {
  const isOld = (instant = Infinity): boolean => Date.now() - instant >= QUIET_MS
  const [oldest] = runs.toSorted(byStart).flatMap((run) => {
    const { end, error, steps, startedAt } = run.record
    const step = steps.find((each) => each.running && !each.end)
    return step && !end && error === undefined && isOld(startedAt) ? { ...run, step } : []
  })
  const lastAt = oldest && (await readLastEvents(records, oldest)).at(-1)?.at
  if (!oldest || !lastAt || !isOld(lastAt)) return undefined
  const { id, step } = oldest
  return {
    code: 'stuck',
    severity: 'note',
    sentence: `Step ${describeName(step.name)} of run ${describeName(id)} has been running for at least ${age(lastAt)}, without progress.`,
    remedy: { text: 'If its run.do callback hangs, set a timeoutMs.', action: { verb: 'why-run', workflow, id } },
  }
}

/** Reads the last error of a step. Resolves to `''` if the failure is older than the chunks that are read. */
export async function readLastError(records: Records, run: ListedRun, step: string): Promise<string> {
  const events = await readLastEvents(records, run)
  return events.flatMap((event) => (event.type === 'requeued' && event.name === step ? event.reason : [])).at(-1) ?? ''
}

/**
 * Reads the last events of a run's history, including events that a worker has stored without updating the run's state
 * yet.
 */
async function readLastEvents(records: Records, { id, record }: ListedRun): Promise<HistoryEvent[]> {
  const { firstPart = 0, nextPart = 0, allowsCheckpoints } = record
  const reader = { ids: new Ids(records.name, id, record), read: records.read.bind(records) }
  const from = Math.max(firstPart, nextPart - LAST_PARTS)
  return (await readParts(reader, from, allowsCheckpoints ? undefined : nextPart)).flat()
}
