/**
 * One turn of a run: it claims one message, reads the record, and stores all that follows in one ack.
 *
 * The messages of a run have its id as their key, and the queue has `perKey: { concurrency: 1 }`. So turns never overlap.
 *
 *   record.ts   the stored form of a run
 *   draft.ts    the changes of one turn
 *   results.ts  counts reports, and keeps results
 *   replay.ts   runs the function again
 *   advance.ts  begins, stops and undoes steps, as the replay says
 *   hooks.ts    lets middleware wrap that
 *   inputs.ts   makes the messages of steps
 *   sending.ts  sends them
 *   checks.ts   cancels them, and finds those that have ended without a report
 *   sweep.ts    cleans up after the end
 *   status.ts   shows runs, and watch.ts waits for their ends
 */
import type { Delivery } from '../../contract/delivery.js'
import { LimitError, QueueFullError } from '../../contract/errors.js'
import { STEP } from '../../contract/names.js'
import { newSecret } from '../../contract/secret.js'
import type { DeliveryHandle } from '../../engine/claims/delivery.js'
import { type End, failure } from '../../engine/claims/report.js'
import { commit } from '../records.js'
import { finish } from './advance.js'
import { cancelMessages, checkSteps } from './checks.js'
import { Draft, type Host } from './draft.js'
import { advanceInHooks, RunDelivery } from './hooks.js'
import { MAX_INLINE_BYTES, MAX_STEPS } from './limits.js'
import { CANCEL, CANCELS, isOver, openMark, REPLAYS, type RunRecord, SENT, SWEEPS } from './record.js'
import { CANCELLED, type WorkflowFunction } from './replay.js'
import { endWait, onReport } from './results.js'
import { sendFeeds } from './sending.js'
import { type Sweep, sweepSome } from './sweep.js'

/** The payload of the message that `send` stores. It stays as the result of the wait. */
export type SentValue = End & { readonly name: string }

export async function takeTurn(host: Host, work: WorkflowFunction, delivery: Delivery<unknown>): Promise<void> {
  const { id, key: run = '', payload } = delivery
  if (id.startsWith(SWEEPS))
    await commit(delivery, (_, signal) => sweepSome(host.records, run, id, payload as Sweep, signal))
  else await tryTurn(host, work, delivery as DeliveryHandle<unknown>, [])
}

/** If the queue of a step refuses the ack, the turn is played again without that queue. A failure would hold up a cancel. */
async function tryTurn(
  host: Host,
  work: WorkflowFunction,
  delivery: DeliveryHandle<unknown>,
  fullQueues: readonly string[],
): Promise<void> {
  const { id, key: run = '', payload, attempt, held } = delivery
  const now = held.claim.leaseExpiresAt - held.claim.leaseMs
  const report = (error: unknown) => held.reporter.onFailed({ id: run, attempt, error, next: 'none', delayMs: 0 })
  let draft: Draft | undefined
  try {
    await commit(delivery, async (stored, signal) => {
      // The first try has changed the payload.
      const isAtHand = id === run && fullQueues.length === 0
      const [record] = isAtHand ? [payload as RunRecord] : await host.records.read<RunRecord>([run], signal)
      // The ack of a record that has ended forgets the run.
      if (!record || record.end) return []
      if (id === run && record.tag === undefined && held.claim.headers) record.headers = held.claim.headers
      draft = new Draft(host, run, record, now, fullQueues, report, {
        delivery: new RunDelivery(delivery, record),
        stored,
        signal,
      })
      await play(draft, work, delivery)
      return draft.toCarry()
    })
  } catch (error) {
    const refusing = queuesThatRefused(error, draft)
    if (refusing.length === 0) throw error
    if (error instanceof LimitError) held.reporter.onError(error)
    return tryTurn(host, work, delivery, [...fullQueues, ...refusing])
  }
  const delayMs = draft?.record.timers.replay?.pauseMs ?? 0
  for (const error of draft?.errors ?? []) held.reporter.onFailed({ id: run, attempt, error, next: 'retry', delayMs })
}

/** A `LimitError` names no queue. It comes when a limit was lowered after the messages of a step were made. */
function queuesThatRefused(error: unknown, draft: Draft | undefined): string[] {
  const queues = [...(draft?.sentTo.keys() ?? [])]
  if (error instanceof QueueFullError) return queues.filter((queue) => queue === error.queue)
  return error instanceof LimitError ? queues : []
}

async function play(draft: Draft, work: WorkflowFunction, { id, payload, enqueuedAt }: Delivery<unknown>) {
  const { record, run, now } = draft
  const isNew = record.tag === undefined
  if (isNew && id.startsWith(CANCELS)) return finish(draft, CANCELLED)
  if (isNew) open(draft, id === run ? enqueuedAt : now)
  const known = record.journal.length
  await doWhatIsDue(draft)
  // After a time without workers, sleeps and reports must still end in the order in which they came.
  endSleeps(draft, id === run ? (record.wakeAt ?? now) : enqueuedAt)
  if (id.startsWith(STEP)) await onReport(draft, id, payload as End)
  else if (id.startsWith(SENT)) onValue(draft, id, payload as SentValue)
  else if (id.startsWith(CANCELS) && !record.journal.includes(CANCEL)) record.journal.push(CANCEL)
  if (isNew || record.journal.length > known || isReplayDue(draft, id)) await advanceInHooks(draft, work)
}

function isReplayDue(draft: Draft, id: string): boolean {
  return draft.isDue(draft.record.timers.replay) || id.startsWith(REPLAYS)
}

function open(draft: Draft, startedAt: number): void {
  const { record, host, run, ids } = draft
  record.tag = newSecret()
  record.startedAt = startedAt
  draft.carry(openMark(host.records, run))
  if (JSON.stringify(record.input ?? null).length <= MAX_INLINE_BYTES) return
  draft.keep(ids.input, record.input)
  record.isInputApart = true
  delete record.input
}

/** Any turn does this, because the record may wait behind many reports. It comes first, while the record is as stored. */
async function doWhatIsDue(draft: Draft): Promise<void> {
  const { timers } = draft.record
  await cancelMessages(draft)
  if (draft.isDue(timers.check)) await checkSteps(draft)
  if (draft.isDue(timers.feed)) await sendFeeds(draft)
}

/** Ends the sleeps and the waits whose time was up at an instant. */
function endSleeps(draft: Draft, at: number): void {
  const due = draft.openSteps.filter(({ until }) => until !== undefined && until <= at)
  for (const step of due.sort((a, b) => Number(a.until) - Number(b.until)))
    draft.endStep(step, step.kind === 'sleep' ? SLEPT : failure('no value was sent before its timeout'))
}

const SLEPT: End = { state: 'done', result: undefined }

function onValue(draft: Draft, id: string, value: SentValue): void {
  const { record } = draft
  const { received = [] } = record
  const wait = record.steps.find(({ kind, name }) => kind === 'wait' && name === value.name)
  if (wait ? isOver(wait) : received.length >= MAX_STEPS) return
  record.received = [...received, value.name]
  draft.keep(id, value)
  if (wait) endWait(draft, wait)
}
