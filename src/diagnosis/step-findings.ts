/**
 * Builds the findings for workflow steps that are held up: by a failing `run.do` callback, by the queue that handles
 * their messages, or by a child run. `workflow-findings.ts` calls it.
 */

import { FIX_THE_BUG } from '../contract/errors/bugs.ts'
import type { WorkflowFinding } from '../contract/monitoring/finding.ts'
import { WORKFLOW } from '../contract/reserved/names.ts'
import { describeName } from '../contract/text/safe-text.ts'
import { looksLikeBug } from '../engine/recovery/symptoms/stored-errors.ts'
import { heldByOf } from '../workflow/reading/hold-ups.ts'
import type { Records } from '../workflow/records.ts'
import { readLastError } from './closure-findings.ts'
import { headlineOf } from './errors.ts'
import { measureRetries, type Retry } from './failing-steps.ts'
import { severityOf } from './failing-work.ts'
import { byStart, counting, type Held, type RunSample, readHeld, spreadOverQueues } from './run-samples.ts'
import { partlyRead, unreadable } from './unchecked.ts'
import { age, count, duration, MINUTE_MS } from './words.ts'

const OUTAGE = { predicate: 'wait out an outage', wait: 'has been in an outage', cure: 'Bring the service back.' }
const BUG = { predicate: 'wait for a fix', wait: 'has had a bug', cure: FIX_THE_BUG }

/**
 * The parts of a finding's text. `rest` follows the step's name, `predicate` follows the number of runs, and `cure` is
 * the advice.
 */
type Words = Pick<WorkflowFinding, 'code' | 'severity'> & Record<'predicate' | 'rest' | 'cure', string>

/** Returns the wording for a step that waits for a bug fix, or for a service outage to end. */
export function wordsOfOutage(isBug: boolean | undefined): typeof OUTAGE {
  return isBug ? BUG : OUTAGE
}

/**
 * Returns one finding for each kind of problem in each queue. Outages of `run.do` callbacks are omitted, because
 * `findOutages` reads those from the index of runs.
 */
export async function findStepTroubles(records: Records, sample: RunSample): Promise<WorkflowFinding[]> {
  const workflow = records.name.slice(WORKFLOW.length)
  const spread = spreadOverQueues(sample.runs.toSorted(byStart))
  const all = await readHeld(records, spread.runs)
  const groups = Map.groupBy(
    all.filter(({ kind, queue }) => kind !== 'outage' || queue !== records.name),
    (each) => JSON.stringify([heldByOf(each), each.queue]),
  )
  const findings = groups.values().map(async (group): Promise<WorkflowFinding | undefined> => {
    const [first] = group as [Held]
    if (first.kind === 'unreadable') return unreadable(`The steps in ${placeOf(first)}`, first.cause)
    const [named, words] =
      first.kind === 'retry' ? await judge(records, group as Retry[], sample) : [first, wordsOf(first)]
    if (!words) return undefined
    const { code, severity, predicate, rest, cure } = words
    const { id } = named.run
    const runs = { count: new Set(group.map(({ run }) => run.id)).size, isWhole: sample.isWhole && spread.isWhole }
    const sentence = `Step ${describeName(named.step)} of run ${describeName(id)} ${rest}`
    return {
      code,
      severity,
      ...counting(runs, predicate, sentence, { heldBy: heldByOf(first) ?? 'any', heldIn: first.queue }),
      remedy: { text: cure, action: { verb: 'why-run', workflow, id } },
    }
  })
  const gap: WorkflowFinding = {
    ...partlyRead('The runs that are due within an hour', 'List the runs that are held up.'),
    runs: { heldBy: 'any' },
  }
  return [...(await Promise.all(findings)).filter((each) => each !== undefined), ...(sample.isWhole ? [] : [gap])]
}

/**
 * Picks the step that has failed most often, and builds the text of its finding. Returns no text if the retries are too
 * harmless to report.
 */
async function judge(records: Records, retries: readonly Retry[], sample: RunSample): Promise<[Held, Words?]> {
  const worst = retries.reduce((one, other) => (other.failures > one.failures ? other : one))
  const isClosure = worst.queue === records.name
  const error = isClosure ? await readLastError(records, worst.run, worst.step) : worst.error
  const severity = severityOf(await measureRetries(records, retries, sample.runs, error))
  if (!severity) return [worst]
  const place = isClosure ? '' : ` in ${placeOf(worst)}`
  const rest = `has failed ${count(worst.failures, 'time')}${place}${error ? `: ${headlineOf(error)}` : '.'}`
  const cure = 'Fix the cause before the attempts run out.'
  return [worst, { code: 'failing', severity, predicate: 'wait for a retry', rest, cure }]
}

function placeOf({ queue }: Held): string {
  return queue.startsWith(WORKFLOW)
    ? `workflow ${describeName(queue.slice(WORKFLOW.length))}`
    : `queue ${describeName(queue)}`
}

function wordsOf(held: Exclude<Held, { readonly kind: 'retry' | 'unreadable' }>): Words {
  const place = placeOf(held)
  const stuck = { code: 'stuck', severity: 'warning', predicate: `wait for ${place}` } as const
  switch (held.kind) {
    case 'outage': {
      const { predicate, wait, cure } = wordsOfOutage(looksLikeBug(held.error))
      const rest = `${wait} for ${age(held.since)}, in ${place}: ${headlineOf(held.error)}`
      return { ...stuck, code: 'failing', predicate, rest, cure: `${cure} The runs then continue automatically.` }
    }
    case 'blocked':
      return {
        ...stuck,
        rest: `waits for a blocked run of ${place}: ${headlineOf(held.error)}`,
        cure: 'Fix the cause.',
      }
    case 'paused':
      return { ...stuck, rest: `waits, because ${place} is paused.`, cure: `Resume ${place}.` }
    case 'quiet': {
      const wait = held.isBehind
        ? `waits in ${place} behind calls that have been running`
        : `has been running in ${place}`
      const rest = `${wait} for ${age(held.since)}, without progress.`
      const cure = 'If its handler hangs, set a timeoutMs. If the work is just slow, report its progress.'
      return { ...stuck, severity: 'note', predicate: 'wait for a long call', rest, cure }
    }
    case 'untaken': {
      const rest = `waits, because no worker has taken the work of ${place} for ${duration(held.waitedMs)}.`
      const severity = held.waitedMs < MINUTE_MS ? 'warning' : 'alarm'
      return { ...stuck, code: 'no-consumer', severity, rest, cure: `Start a worker for ${place}.` }
    }
  }
}
