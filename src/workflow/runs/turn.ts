/**
 * One turn of a run: it claims one message, reads the record, and stores all that follows in one ack.
 *
 * The messages of a run have its id as their key, and the queue has `perKey: { concurrency: 1 }`. So turns never overlap.
 *
 *   record.ts    the present state of a run
 *   events.ts    its past, as the store keeps it, and history.ts as a worker does
 *   draft.ts     the changes of one turn
 *   advance.ts   lets the function go on, by ../replay, and begins its steps, by ../steps and ../closures
 *   ending.ts    stops and undoes steps, and then finishes or restarts the run
 *   retry.ts     lets a failed run go on
 *   crashes.ts   finds a function that kills its worker
 *   sweep.ts     deletes the messages of a run
 */
import { json } from '../../contract/codec.js'
import type { Delivery } from '../../contract/delivery.js'
import type { CarriedMessage, Claim } from '../../contract/driver.js'
import { LimitError, MiddlewareError, QueueFullError } from '../../contract/errors.js'
import { STEP } from '../../contract/names.js'
import type { DeliveryHandle } from '../../engine/claims/delivery.js'
import type { Report } from '../../engine/claims/report.js'
import { runHooks } from '../../engine/flow/work-hooks.js'
import { recoverCheckpoints } from '../closures/checkpoints.js'
import { dueClosures } from '../closures/closures.js'
import type { GroupReport } from '../closures/group.js'
import { onGroupReport } from '../closures/updates.js'
import { commit } from '../records.js'
import { cancelMessages, checkSteps } from '../steps/checks.js'
import { onReport } from '../steps/results.js'
import { sendFeeds } from '../steps/sending.js'
import { endSleeps, onValue, refuseLateValue, type SentValue } from '../steps/waits.js'
import { advance } from './advance.js'
import { guardAgainstCrashes } from './crashes.js'
import { Draft, type Worker } from './draft.js'
import { finish, setInput, startTimeout } from './ending.js'
import { RunDelivery } from './host.js'
import {
  ATTEMPTS,
  CANCEL_REASON,
  CANCELS,
  openMark,
  POSTED,
  REPLAYS,
  RETRIES,
  type RetryRequest,
  type RunRecord,
  SENT,
  SWEEPS,
} from './record.js'
import { mayRetry, retry, retryable } from './retry.js'
import { forget, isHalfForgotten, type Sweep, sweepSome } from './sweep.js'
import { upgradeRecord } from './upgrade-record.js'

export async function takeTurn(worker: Worker, delivery: Delivery<unknown>): Promise<void> {
  const { id, key: run = '', payload } = delivery
  const handle = delivery as DeliveryHandle<unknown>
  if (id.startsWith(SWEEPS))
    await commit(delivery, (_, signal) =>
      sweepSome(worker.records, run, id, payload as Sweep, { delivery: handle, signal }),
    )
  else await tryTurn(worker, handle, [])
}

/** If the queue of a step refuses the ack, the turn is played again without that queue. A failure would hold up a cancel. */
async function tryTurn(
  worker: Worker,
  delivery: DeliveryHandle<unknown>,
  fullQueues: readonly string[],
): Promise<void> {
  const { key: run = '', held } = delivery
  let draft: Draft | undefined
  try {
    const settlement = await commit(delivery, async (stored, signal) => {
      const record = await recordFor(worker, held.claim, signal)
      if (!record) return []
      const turn = { delivery: new RunDelivery(delivery, record.headers), stored, signal }
      draft = new Draft(worker, record, turn, fullQueues)
      if (record.end) return playAfterEnd(draft, delivery)
      await play(draft, delivery)
      return draft.toCarry()
    })
    if (settlement !== 'settled' || !draft) return
    if (draft.replay) worker.suspended.keep(draft.record, draft.replay)
    worker.lanes.onRecord(run, draft.record)
  } catch (error) {
    const refusing = queuesThatRefused(error, draft)
    if (refusing.length === 0) throw error
    if (error instanceof LimitError) held.reporter.onError(error)
    return tryTurn(worker, delivery, [...fullQueues, ...refusing])
  }
}

async function recordFor({ records }: Worker, claim: Claim, signal: AbortSignal): Promise<RunRecord | undefined> {
  const { id, key: run = '', bytes, head, headers } = claim
  const brought = id === run ? bytes : head
  const [record] = brought ? [json<RunRecord>().decode(brought)] : await records.read<RunRecord>([run], signal)
  return record && id === run && record.tag === undefined && headers ? { ...record, headers } : record
}

/** A `LimitError` names no queue. It comes when a limit was lowered after the messages of a step were made. */
function queuesThatRefused(error: unknown, draft: Draft | undefined): string[] {
  const queues = [...(draft?.sentTo.keys() ?? [])]
  if (error instanceof QueueFullError) return queues.filter((queue) => queue === error.queue)
  return error instanceof LimitError ? queues : []
}

async function play(draft: Draft, delivery: Delivery<unknown>): Promise<void> {
  const { record, run, now } = draft
  const { id, enqueuedAt } = delivery
  const isNew = record.tag === undefined
  if (isNew) open(draft, id === run ? enqueuedAt : now)
  if (record.historyId === undefined) beginHistory(draft)
  if (record.allowsCheckpoints) await recoverCheckpoints(draft)
  await doWhatIsDue(draft)
  // After a time without workers, sleeps and reports must still end in the order in which they came.
  endSleeps(draft, id === run ? (record.wakeAt ?? now) : enqueuedAt)
  await takeMessage(draft, delivery)
  if (now >= (record.timesOutAt ?? Number.POSITIVE_INFINITY))
    cancel(draft, `the run has timed out after ${record.timeoutMs} ms`)
  if (isNew && record.cancelReason) return finish(draft, { state: 'cancelled', reason: record.cancelReason })
  const isTryDue = draft.isDue(record.timers.replay) || id.startsWith(REPLAYS)
  if (isNew || isTryDue || draft.mustReplay || dueClosures(draft).length > 0)
    await guardAgainstCrashes(draft, isTryDue, () => advanceInHooks(draft))
}

async function playAfterEnd(draft: Draft, delivery: Delivery<unknown>): Promise<CarriedMessage[]> {
  const { record, run } = draft
  const { id } = delivery
  const request = delivery.payload as RetryRequest
  if (id === run) return forget(draft)
  if (id.startsWith(RETRIES) && mayRetry(record, request) && !(await isHalfForgotten(draft)))
    await retry(draft, request)
  // The sender has got the answer `'sent'`, and a retry may need the value.
  else if ((id.startsWith(SENT) || id.startsWith(POSTED)) && retryable(record) === 'steps')
    await takeMessage(draft, delivery)
  else return []
  return draft.toCarry()
}

function open(draft: Draft, startedAt: number): void {
  const { record, host, run } = draft
  record.startedAt = startedAt
  startTimeout(record, startedAt)
  setInput(draft, { result: record.input, isEncoded: record.isInputEncoded })
  draft.carry(openMark(host.records, run))
}

function beginHistory(draft: Draft): void {
  const { record, run } = draft
  record.historyId = record.tag as string
  for (const event of upgradeRecord(run, record)) {
    draft.append(event)
    if (event.type === 'ended') refuseLateValue(draft, event.step)
  }
}

/** Any turn does this, because the record may wait behind many reports. It comes first, while the record is as stored. */
async function doWhatIsDue(draft: Draft): Promise<void> {
  const { timers } = draft.record
  await cancelMessages(draft)
  if (draft.isDue(timers.check)) await checkSteps(draft)
  if (draft.isDue(timers.feed)) await sendFeeds(draft)
}

async function takeMessage(draft: Draft, { id, payload }: Delivery<unknown>): Promise<void> {
  if (id.startsWith(STEP)) await onReport(draft, id, payload as Report)
  else if (id.startsWith(ATTEMPTS)) onGroupReport(draft, payload as GroupReport)
  else if (id.startsWith(SENT)) await onValue(draft, id, 'wait', payload as SentValue)
  else if (id.startsWith(POSTED)) await onValue(draft, id, 'receive', payload as SentValue)
  else if (id.startsWith(CANCELS)) cancel(draft, CANCEL_REASON)
}

function cancel(draft: Draft, reason: string): void {
  delete draft.record.timesOutAt
  if (draft.record.cancelReason === undefined) draft.append({ type: 'cancelled', reason })
}

/** Rejects, so that the turn is tried again, if a middleware throws or does not call `next()`. */
async function advanceInHooks(draft: Draft): Promise<void> {
  const { hooks, name } = draft.host.records
  if (!hooks.work) return advance(draft)
  let isPassed = false
  const handler = () => {
    isPassed = true
    return advance(draft)
  }
  await runHooks(hooks, { queue: name, deliveries: [draft.turn.delivery] }, handler, () => false)
  if (!isPassed) throw new MiddlewareError('the middleware of a workflow must call next(), or throw')
}
