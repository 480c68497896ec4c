/**
 * Replays the function of a run, and takes the run as far as that allows.
 *
 *     running ──the function ends, or a cancel──▶ stopping ──no step is open──▶ undoing ──▶ done, failed, cancelled
 *
 * A run skips the states in which it has no work. If the function does not fit the record, the run keeps its state and
 * tries again later, because a worker with the right code may come.
 */
import { describeValue } from '../../contract/errors.js'
import { type End, endOfAck, failure, reportOf } from '../../engine/claims/report.js'
import { describeReason } from '../../engine/reporting/describe.js'
import { encodeResult } from '../../engine/store/stored-result.js'
import { StepError } from '../run.js'
import { STOPPED, stopStep } from './checks.js'
import type { Draft } from './draft.js'
import { MAX_MAP_BYTES, MAX_UNDO_REASON } from './limits.js'
import { CANCEL, hasMessages, isOver, type Step, series } from './record.js'
import { type Answer, CANCELLED, type Call, Replay, type WorkflowFunction } from './replay.js'
import { answersOf, endWait } from './results.js'
import { sendStep } from './sending.js'
import { sweepMessage } from './sweep.js'

/** An ended run keeps so many characters of the reason of a step. */
const MAX_KEPT_REASON = 200

/** The pauses before a run that cannot go on is replayed again. */
const FIRST_PAUSE_MS = 100
const MAX_PAUSE_MS = 60_000
/** The most replays of one turn. Otherwise a loop of steps that fail as they begin would hold the process for seconds. */
const MAX_REPLAYS = 10

const LOST_UNDO = failure('the present code does not name it. If it was renamed, it may have run under its new name')

export async function advance(draft: Draft, work: WorkflowFunction): Promise<void> {
  const { record } = draft
  const lastTry = record.timers.replay
  delete record.timers.replay
  delete record.error
  // A step can be over as soon as it begins or stops. The next replay then gets further.
  for (let known = -1, replays = 0; known < record.journal.length && !record.end; replays += 1) {
    if (replays === MAX_REPLAYS) {
      record.timers.replay = draft.timerIn(0)
      return
    }
    known = record.journal.length
    const { replay, answers } = await replayRun(draft, work)
    try {
      await follow(draft, replay, answers)
    } catch (error) {
      record.error = describeReason(error)
      record.timers.replay = draft.backOff(lastTry, FIRST_PAUSE_MS, MAX_PAUSE_MS)
      draft.errors.push(error)
      return
    }
  }
}

async function replayRun(draft: Draft, work: WorkflowFunction) {
  const { record, ids, run, host } = draft
  const [[apart], answers] = await Promise.all([draft.read(record.isInputApart ? [ids.input] : []), answersOf(draft)])
  const input = (apart ?? structuredClone(record.input)) as never
  const begun = new Set(record.steps.map(({ name }) => name))
  const replay = new Replay(run, host.records.queue.backend, begun, draft.report)
  await replay.play((steps) => work(steps, input), record.journal, answers)
  return { replay, answers }
}

/** Throws if the run cannot go on with this code, or if a step's queue cannot be opened. */
async function follow(draft: Draft, replay: Replay, answers: Map<string, Answer>): Promise<void> {
  const { record } = draft
  const stray = record.steps.find((step) => !fits(step, replay))?.name ?? replay.outOfOrder
  if (stray !== undefined && !record.journal.includes(CANCEL))
    throw new Error(
      `run ${describeValue(draft.run)} has begun step ${describeValue(stray)}, which this version of the workflow does not ` +
        'reach in the same way. The run waits for its old code, or for a cancel',
    )
  // Once undos run, their list is fixed. Otherwise one that a deploy has renamed could run twice.
  if (record.state !== 'undoing') record.undos = [...new Set([...record.undos, ...replay.undos.keys()])]
  const end = stray === undefined ? replay.end : CANCELLED
  if (!end) return beginSteps(draft, replay)
  const open = draft.openSteps
  for (const step of open) if (!step.isUndo && step.stopped === undefined) stop(draft, step)
  if (open.length === 0) await undoOrFinish(draft, replay, answers, storable(end))
  else if (record.state === 'running') record.state = 'stopping'
}

function fits({ name, kind, total, isUndo }: Step, { calls, undos }: Replay): boolean {
  const call = (isUndo ? undos : calls).get(name)
  return call?.kind === kind && call.total === total
}

async function beginSteps(draft: Draft, { calls, begun }: Replay): Promise<void> {
  const { record } = draft
  const fresh = [...calls.values()].filter(({ name, total }) => total > 0 && !begun.has(name))
  if (fresh.length === 0 && draft.openSteps.length === 0)
    throw new Error(`run ${describeValue(draft.run)} cannot go on: its function awaits a promise that is no step`)
  for (const call of fresh) {
    // Leaves the other steps to the next turn. Otherwise many large maps could be too much for one ack.
    if (draft.bytes > MAX_MAP_BYTES) record.timers.replay = draft.timerIn(0)
    else await begin(draft, call, call !== fresh[0])
  }
}

async function begin(draft: Draft, { inputs, ms, ...named }: Call, isAlongside = false): Promise<void> {
  const { record } = draft
  const step: Step = {
    ...named,
    queue: inputs?.queue.name ?? '',
    sent: 0,
    ended: 0,
    ...(isAlongside && { isAlongside }),
  }
  const messages = await inputs?.messages(draft.turn, async () => {
    await draft.turn.stored
    if (step.sent === 0 && !step.feeds) throw new StepError(step.name, 0, 'failed', 'its messages could not be stored')
    return series(draft.ids.messagePrefix(step), 0, step.total)
  })
  record.steps.push(step)
  if (inputs && messages) sendStep(draft, step, inputs.queue, messages)
  else if (step.kind === 'wait' && record.received?.includes(step.name)) endWait(draft, step)
  else if (ms !== undefined) step.until = draft.now + Math.ceil(Math.max(0, ms))
}

function stop(draft: Draft, step: Step): void {
  if (!hasMessages(step)) return draft.endStep(step, STOPPED)
  stopStep(draft, step)
  if (isOver(step)) draft.record.journal.push(step.name)
}

async function undoOrFinish(draft: Draft, { undos, begun }: Replay, answers: Map<string, Answer>, end: End) {
  const { record } = draft
  if (end.state === 'done') return finish(draft, end)
  const next = [...undos.values()].findLast(({ name }) => record.undos.includes(name) && !begun.has(name))
  const failed = record.undos.flatMap((name) => {
    const ended = undos.has(name) || begun.has(name) ? answers.get(name)?.ends[0] : LOST_UNDO
    return ended && ended.state !== 'done' ? [[name, ended.reason.slice(0, MAX_UNDO_REASON)] as const] : []
  })
  if (failed.length > 0) {
    record.undoFailed = failed.map(([name]) => name)
    record.undoReasons = Object.fromEntries(failed)
  }
  if (!next) return finish(draft, end)
  record.state = 'undoing'
  await begin(draft, next)
}

/** A result that cannot be stored fails the run. */
function storable(end: End): End {
  try {
    return end.state === 'done' && end.result !== undefined ? endOfAck(encodeResult(end.result)) : end
  } catch (error) {
    return failure(describeReason(error))
  }
}

export function finish(draft: Draft, end: End): void {
  const { record } = draft
  draft.carry(sweepMessage(draft))
  if (record.parent) draft.carry(reportOf(record.parent, end))
  record.end = end
  record.state = end.state
  record.endedAt = draft.now
  // The record stays for `keepMs`, but no replay needs these any more.
  delete record.input
  delete record.headers
  record.journal.length = 0
  for (const step of record.steps) {
    if (step.end) step.endedAs = withoutDetails(step.end)
    delete step.end
  }
}

function withoutDetails(end: End): NonNullable<Step['endedAs']> {
  return end.state === 'done' ? { state: 'done' } : { state: end.state, reason: end.reason.slice(0, MAX_KEPT_REASON) }
}
