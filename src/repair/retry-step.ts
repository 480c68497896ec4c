/**
 * Runs the open work of a run again now. The command and the dashboard share it.
 *
 * A step that has ended cannot run again, because the function of the run has gone on with its result. `retry-runs.ts`
 * retries a run that has failed.
 */
import type { Backend } from '../contract/driver.js'
import { WORKFLOW } from '../contract/names.js'
import { name as nameRule } from '../contract/options.js'
import { shellWord } from '../contract/safe-text.js'
import { onRecords, onWorkflow, openQueue } from '../diagnosis/open.js'
import { count } from '../diagnosis/words.js'
import { readRecord } from '../workflow/reading/read-record.js'
import { BATCH_SIZE } from '../workflow/records.js'
import { unreported } from '../workflow/steps/checks.js'
import { Ids, type RunReader, type RunRecord, replayMessage } from '../workflow/stored/record.js'
import { hasMessages, isOver, type Step } from '../workflow/stored/step.js'
import { wakeMessages } from '../workflow/stored/wake.js'

/**
 * The number of messages and child runs that one retry of a step makes ready, also in the CLI. The oldest come first.
 * @limit The dashboard
 */
const MAX_RETRIED = 1_000

export interface StepRetry {
  /**
   * - `'retried'`: `count` messages, closures or blocked runs are ready now.
   * - `'ready'`: the work was ready before, and waits for a worker.
   * - `'waiting'`: only time, a value or its closure can end the step.
   * - `'finished'`: the step or the run has ended, or the run stops the step.
   * - `'unknown'`: there is no such run or step.
   */
  readonly state: 'retried' | 'ready' | 'waiting' | 'finished' | 'unknown'
  readonly count: number
  /** Says what the call did. It quotes names, so escape it for a terminal or a page. */
  readonly sentence: string
}

/** The counts of one call, with its child runs. */
interface Tally {
  seen: number
  retried: number
  ready: number
  closures: number
  /** The closures whose wait has ended. */
  woken: number
}

/**
 * Retries the open messages of a step as `queue.retry()` does, also those of its child runs. Without `step` it takes all open
 * steps. A blocked run gets its next replay now, and a closure that waits out an outage or a `RetryAfter` its next call.
 */
export async function retryStep(backend: Backend, workflow: string, id: string, step?: string): Promise<StepRetry> {
  nameRule(id, 'id')
  const tally = { seen: 0, retried: 0, ready: 0, closures: 0, woken: 0 }
  const record = await retryRun(backend, tally, workflow, id, step)
  const run = `Run ${shellWord(id)}`
  const subject = step === undefined ? run : `Step ${shellWord(step)} of run ${shellWord(id)}`
  const answer = (state: StepRetry['state'], sentence: string) => ({
    state,
    count: tally.retried + tally.woken,
    sentence,
  })
  if (!record) return answer('unknown', `${run} is unknown.`)
  const steps = stepsAtWork(record, step)
  const isMissing = step !== undefined && steps.length === 0
  if (isMissing && !(await hasBegun(backend, workflow, id, step)))
    return answer('unknown', `${run} has begun no step ${shellWord(step)}.`)
  if (record.end || isMissing)
    return answer('finished', `${subject} has ended, and cannot run again. You can retry a failed run as a whole.`)
  const pause = (await onWorkflow(backend, workflow, (opened) => opened.isPaused()))
    ? ' But the workflow is paused.'
    : ''
  if (record.error !== undefined)
    return answer('retried', `${run} was blocked. The next free worker tries it again.${pause}`)
  const [state, predicate] = describeTally(tally, steps)
  return answer(state, `${subject} ${predicate}${pause}`)
}

function describeTally(tally: Tally, steps: readonly Step[]): [state: StepRetry['state'], predicate: string] {
  const rest = tally.seen >= MAX_RETRIED ? ` One retry takes only the oldest ${MAX_RETRIED}.` : ''
  if (tally.retried > 0) return ['retried', `runs again: ${count(tally.retried, 'message')}.${rest}`]
  if (tally.woken > 0) return ['retried', `is no longer waiting. The next free worker makes the call.${rest}`]
  if (tally.ready === 0 && tally.closures > 0)
    return ['waiting', 'waits for a closure. Its worker begins each attempt when it is due.']
  const isWaiting = tally.ready === 0 && (tally.seen > 0 || !steps.every(hasMessages))
  return isWaiting
    ? ['waiting', 'sleeps or waits for a value, so it has nothing to run again.']
    : ['ready', 'is ready, and waits for a worker.']
}

/** A record of an earlier release also has the steps that are over. */
function stepsAtWork({ steps }: RunRecord, only: string | undefined): Step[] {
  return steps.filter((step) => !isOver(step) && step.stopped === undefined && (only ?? step.name) === step.name)
}

async function hasBegun(backend: Backend, workflow: string, id: string, step: string): Promise<boolean> {
  const status = await onWorkflow(backend, workflow, (opened) => opened.status(id))
  return status?.steps.some(({ name, isSkipped }) => name === step && !isSkipped) ?? false
}

/** Fulfils with the record as it was before the retry. */
function retryRun(
  backend: Backend,
  tally: Tally,
  workflow: string,
  id: string,
  only?: string,
): Promise<RunRecord | undefined> {
  return onRecords(backend, workflow, async (records) => {
    const record = await readRecord(records, id)
    if (!record || record.end) return record
    const steps = stepsAtWork(record, only)
    if (only !== undefined && steps.length === 0) return record
    if (record.tag === undefined) tally.ready += 1
    if (record.error !== undefined) {
      await records.store([replayMessage(id)])
      tally.retried += 1
    }
    const wakes = wakeMessages(id, steps)
    if (wakes.length > 0) await records.store(wakes)
    tally.woken += wakes.length
    tally.closures += steps.filter(({ kind }) => kind === 'do').length
    const reader = { ids: new Ids(records.name, id, record), read: records.read.bind(records) }
    for (const step of steps.filter(hasMessages)) await retryOpen(backend, tally, reader, step)
    return record
  })
}

async function retryOpen(backend: Backend, tally: Tally, reader: RunReader, step: Step) {
  const retryAll = step.kind === 'queue' ? retryMessages : retryChildren
  for (let from = step.checked ?? 0; from < step.sent && tally.seen < MAX_RETRIED; from += BATCH_SIZE) {
    const open = await unreported(reader, step, from, Math.min(step.sent, from + BATCH_SIZE))
    const ids = open.slice(0, MAX_RETRIED - tally.seen).map(({ id }) => id)
    if (ids.length > 0) await retryAll(backend, tally, step.queue, ids)
  }
}

async function retryChildren(backend: Backend, tally: Tally, queue: string, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    if (tally.seen >= MAX_RETRIED) return
    tally.seen += 1
    await retryRun(backend, tally, queue.slice(WORKFLOW.length), id)
  }
}

async function retryMessages(backend: Backend, tally: Tally, name: string, ids: readonly string[]): Promise<void> {
  const { queue } = await openQueue(backend, name)
  try {
    tally.seen += ids.length
    for (const state of await Promise.all(ids.map((id) => queue.retry(id))))
      tally[state === 'promoted' || state === 'requeued' || state === 'reclaimed' ? 'retried' : 'ready'] += 1
  } finally {
    await queue.close()
  }
}
