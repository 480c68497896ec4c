/**
 * Retries the open steps of a running workflow run immediately, instead of letting them wait for their next attempt.
 * The CLI and the dashboard share it.
 *
 * A step that has ended cannot be retried here, because the workflow's function has already used its result.
 * `retry-runs.ts` retries failed runs.
 */
import type { Backend, ExpectedState, NewMessage } from '../contract/driver/driver.ts'
import { WORKFLOW } from '../contract/reserved/names.ts'
import { shellWord } from '../contract/text/safe-text.ts'
import { name as nameRule } from '../contract/validation/check-options.ts'
import { onRecords, onWorkflow, openQueue } from '../diagnosis/open.ts'
import { seenOf } from '../diagnosis/seen.ts'
import { count } from '../diagnosis/words.ts'
import type { Queue } from '../queue.ts'
import { readRecord } from '../workflow/reading/read-record.ts'
import { BATCH_SIZE } from '../workflow/records.ts'
import { unreported, withoutParked } from '../workflow/steps/checks.ts'
import { Ids, type RunReader, type RunRecord, replayMessage } from '../workflow/stored/record.ts'
import { hasMessages, isOver, type Step } from '../workflow/stored/step.ts'
import { wakeMessages } from '../workflow/stored/wake.ts'

/**
 * The number of messages and child runs that one retry of a step makes ready, also in the CLI. The oldest come first.
 * @limit The dashboard
 */
const MAX_RETRIED = 1_000

export interface StepRetry {
  /**
   * - `'retried'`: `count` messages, closures or blocked runs are ready now.
   * - `'ready'`: the work was ready before, and waits for a worker.
   * - `'waiting'`: only time, a value or the call that is under way can end the step.
   * - `'finished'`: the step or the run has ended, or the run stops the step.
   * - `'unknown'`: there is no such run or step.
   * - `'changed'`: the step is no longer as the request has expected, so nothing was retried.
   */
  readonly state: 'retried' | 'ready' | 'waiting' | 'finished' | 'unknown' | 'changed'
  readonly count: number
  /** Says what the call did. It quotes names, so escape it for a terminal or a page. */
  readonly sentence: string
}

export interface StepRetryOptions {
  /** The name of the step to retry. Default: all open steps. */
  readonly step?: string | undefined
  /**
   * A precondition: the state in which the user saw the step's oldest open message, or the wait of its `run.do`
   * callback.
   */
  readonly expect?: ExpectedState | undefined
  /** Asked before `count` messages are taken away from running handlers. Default: they are taken. */
  readonly mayTake?: (count: number) => boolean | Promise<boolean>
}

/** The open work of a run and of its child runs, as collected by `findWork`. */
interface Work {
  /** How many messages and child runs were read. */
  read: number
  /** The number of runs that have not started yet. */
  unbegun: number
  closures: number
  /** The open messages, oldest first. A message without `seen` is ready, or has just ended. */
  readonly messages: { readonly queue: Queue; readonly id: string; readonly seen: ExpectedState | undefined }[]
  /** The messages to store in order to replay a blocked run, or to end the wait of a `run.do` callback. */
  readonly wakes: { readonly workflow: string; readonly messages: readonly NewMessage[] }[]
  readonly queues: Map<string, Queue>
}

interface Tally {
  readonly retried: number
  readonly woken: number
  /** The number of messages that were left with their running handlers. */
  readonly running: number
}

/**
 * Retries the open messages of a step as `queue.retry()` does, including those of its child runs, up to `MAX_RETRIED`.
 * A blocked run is replayed now, and a `run.do` callback that waits for an outage or a `RetryAfter` is called now. Work
 * that changes state during this call is skipped.
 */
export async function retryStep(
  backend: Backend,
  workflow: string,
  id: string,
  options: StepRetryOptions = {},
): Promise<StepRetry> {
  nameRule(id, 'id')
  const { step } = options
  const run = `Run ${shellWord(id)}`
  const subject = step === undefined ? run : `Step ${shellWord(step)} of run ${shellWord(id)}`
  const unchanged = (state: StepRetry['state'], sentence: string): StepRetry => ({ state, count: 0, sentence })
  const work: Work = { read: 0, unbegun: 0, closures: 0, messages: [], wakes: [], queues: new Map() }
  try {
    const record = await findWork(backend, work, workflow, id, step)
    if (!record) return unchanged('unknown', `${run} is unknown.`)
    const steps = stepsAtWork(record, step)
    const isMissing = step !== undefined && steps.length === 0
    if (isMissing && !(await hasBegun(backend, workflow, id, step)))
      return unchanged('unknown', `${run} has begun no step ${shellWord(step)}.`)
    if (record.end || isMissing)
      return unchanged('finished', `${subject} has ended, and cannot run again. You can retry a failed run as a whole.`)

    const tally = await retryWork(backend, work, steps, options)
    if (!tally) return unchanged('changed', `${subject} has changed state in the meantime. Nothing changed.`)
    const isPaused = await onWorkflow(backend, workflow, (opened) => opened.isPaused())
    const [state, predicate] = describeTally(tally, work, steps)
    const sentence =
      record.error === undefined
        ? `${subject} ${predicate}`
        : `${run} was blocked. The next free worker tries it again.`
    return {
      state,
      count: tally.retried + tally.woken,
      sentence: sentence + (isPaused ? ' But the workflow is paused.' : ''),
    }
  } finally {
    await Promise.all([...work.queues.values()].map((queue) => queue.close()))
  }
}

/**
 * Retries the collected work, or resolves to `undefined` if it no longer matches `expect`. The store checks `expect`
 * while it retries the oldest message, so only one of several concurrent callers continues.
 */
async function retryWork(
  backend: Backend,
  { messages, wakes }: Work,
  [step]: readonly Step[],
  { expect, mayTake = () => true }: StepRetryOptions,
): Promise<Tally | undefined> {
  const [oldest] = messages
  if (expect && !(oldest ? await isRetried({ ...oldest, seen: expect }) : step?.dueAt === expect.at)) return undefined
  const rest = expect ? messages.slice(1) : messages
  const claimed = rest.filter(({ seen }) => seen?.state === 'claimed').length
  const takes = claimed > 0 && (await mayTake(claimed))
  for (const { workflow, messages } of wakes) await onRecords(backend, workflow, (records) => records.store(messages))
  const replies = await Promise.all(rest.filter(({ seen }) => takes || seen?.state !== 'claimed').map(isRetried))
  return {
    retried: messages.length - rest.length + replies.filter(Boolean).length,
    woken: wakes.flatMap(({ messages }) => messages).length,
    running: takes ? 0 : claimed,
  }
}

async function isRetried({ queue, id, seen }: Work['messages'][number]): Promise<boolean> {
  const reply = seen && (await queue.retry(id, { expect: seen }))
  return reply === 'promoted' || reply === 'requeued' || reply === 'reclaimed'
}

function describeTally(
  tally: Tally,
  work: Work,
  steps: readonly Step[],
): [state: StepRetry['state'], predicate: string] {
  const cut = work.read >= MAX_RETRIED ? ` One retry takes only the oldest ${MAX_RETRIED}.` : ''
  const running = `${count(tally.running, 'message')} with a handler`
  const rest = tally.running > 0 ? ` It still has ${running}.${cut}` : cut
  if (tally.retried > 0) return ['retried', `runs again: ${count(tally.retried, 'message')}.${rest}`]
  if (tally.woken > 0) return ['retried', `is no longer waiting. The next free worker makes the call.${rest}`]
  if (tally.running > 0) return ['waiting', `has ${running}. Nothing changed.`]
  const hasReady = work.unbegun + work.messages.length > 0
  if (!hasReady && work.closures > 0)
    return ['waiting', 'waits for a run.do callback. Its worker begins each attempt when it is due.']
  return !hasReady && (work.read > 0 || !steps.every(hasMessages))
    ? ['waiting', 'sleeps or waits for a value, so it has nothing to run again.']
    : ['ready', 'is ready, and waits for a worker.']
}

/**
 * Returns the open steps of a run, or only the step named `only`. Steps that the run is stopping are filtered out. So
 * are finished steps, which the records of an earlier release also contain.
 */
function stepsAtWork({ steps }: RunRecord, only: string | undefined): Step[] {
  return steps.filter((step) => !isOver(step) && step.stopped === undefined && (only ?? step.name) === step.name)
}

async function hasBegun(backend: Backend, workflow: string, id: string, step: string): Promise<boolean> {
  const status = await onWorkflow(backend, workflow, (opened) => opened.status(id))
  return status?.steps.some(({ name, isSkipped }) => name === step && !isSkipped) ?? false
}

/** Adds the open work of a run to `work`, and resolves to the run's record. Changes nothing. */
function findWork(
  backend: Backend,
  work: Work,
  workflow: string,
  id: string,
  only?: string,
): Promise<RunRecord | undefined> {
  return onRecords(backend, workflow, async (records) => {
    const record = await readRecord(records, id)
    if (!record || record.end) return record
    const steps = stepsAtWork(record, only)
    if (only !== undefined && steps.length === 0) return record
    if (record.tag === undefined) work.unbegun += 1
    const messages = [...(record.error === undefined ? [] : [replayMessage(id)]), ...wakeMessages(id, steps)]
    if (messages.length > 0) work.wakes.push({ workflow, messages })
    work.closures += steps.filter(({ kind }) => kind === 'do').length
    const reader = { ids: new Ids(records.name, id, record), read: records.read.bind(records) }
    for (const step of steps.filter(hasMessages)) await findOpen(backend, work, reader, step)
    return record
  })
}

async function findOpen(backend: Backend, work: Work, reader: RunReader, step: Step) {
  const findAll = step.kind === 'queue' ? findMessages : findChildren
  for (let from = step.checked ?? 0; from < step.sent && work.read < MAX_RETRIED; from += BATCH_SIZE) {
    // Skip the map inputs that gave up their concurrency slot during an outage. They must wait for a free slot, or the
    // map would exceed its `concurrency`.
    const open = withoutParked(step, await unreported(reader, step, from, Math.min(step.sent, from + BATCH_SIZE)))
    const ids = open.slice(0, MAX_RETRIED - work.read).map(({ id }) => id)
    if (ids.length > 0) await findAll(backend, work, step.queue, ids)
  }
}

async function findChildren(backend: Backend, work: Work, queue: string, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    if (work.read >= MAX_RETRIED) return
    work.read += 1
    await findWork(backend, work, queue.slice(WORKFLOW.length), id)
  }
}

async function findMessages(backend: Backend, work: Work, name: string, ids: readonly string[]): Promise<void> {
  const queue = work.queues.get(name) ?? (await openQueue(backend, name)).queue
  work.queues.set(name, queue)
  work.read += ids.length
  work.messages.push(
    ...(await Promise.all(ids.map(async (id) => ({ queue, id, seen: seenOf(await queue.explain(id)) })))),
  )
}
