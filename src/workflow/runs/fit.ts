/**
 * Checks whether this worker's workflow function matches a run's stored history. If it does not, `advance.ts` blocks
 * the run until matching code is deployed. This file also decides whether a cancelled run may end although the function
 * does not match. The run's undos (compensating steps) then cannot run, because only the function can supply them.
 */
import { describeValue } from '../../contract/errors/errors.ts'
import type { Replay } from '../replay/replay.ts'
import type { History } from '../stored/history.ts'
import { isCancelledByPerson, type RunRecord } from '../stored/record.ts'
import { hasEffects } from '../stored/step.ts'

export interface Misfit {
  readonly error: unknown
  /**
   * This worker's code and the run's history disagree about a `run.changed()` call. So even the undos that this code
   * registers are wrong for the run.
   */
  readonly isOtherVersion?: true
}

/**
 * Returns why the function could not be replayed correctly: the history is damaged, a value cannot be decoded, or a
 * `run.changed` does not match.
 */
export function misfitOfHistory({ id, history, unreadable, changes }: Replay): Misfit | undefined {
  if (history.isDamaged)
    return { error: new Error(`a part of the history of run ${describeValue(id)} was deleted from the store`) }
  if (unreadable) return unreadable
  const { mismatch } = changes
  if (mismatch === undefined) return undefined
  return {
    error: new Error(`run ${describeValue(id)} waits for another worker. The run ${mismatch}`),
    isOtherVersion: true,
  }
}

/**
 * Returns an error that names the first stored step which the workflow function did not call, if there is such a step.
 */
export function misfitOfSteps(replay: Replay, { steps }: RunRecord): Misfit | undefined {
  const { id, end } = replay
  const unreached = replay.unreached[0] ?? steps.find((step) => !replay.callOf(step))?.name
  if (unreached === undefined) return undefined
  const message =
    `run ${describeValue(id)} has begun step ${describeValue(unreached)}, which this version of the workflow does ` +
    'not reach in the same way. The run waits for its old code, or for a cancel. With run.changed(), one workflow ' +
    'function can serve both old and new runs'
  return { error: new Error(message, end?.state === 'thrown' ? { cause: end.error } : undefined) }
}

/**
 * Whether a cancelled run may end although its workflow function is unusable. That can skip undos, which only the
 * function knows. So it requires a cancel by a user, unless there is nothing to undo.
 *
 * During a rolling deploy, any cancel may happen to reach a worker of the other version. With `isOtherVersion`, the
 * user must therefore cancel a second time.
 */
export function mayEndWithoutFunction(record: RunRecord, history: History, isOtherVersion = false): boolean {
  if (record.cancelReason === undefined) return false
  const isWanted = isOtherVersion ? record.cancelledBy === 'person-again' : isCancelledByPerson(record)
  return isWanted || hasNothingToUndo(record, history)
}

/**
 * Whether the run certainly has no undo. None may be registered, and the function must already have continued past
 * every step with side effects. Otherwise it might be about to call `run.undo()` for such a step.
 */
function hasNothingToUndo({ steps }: RunRecord, { undos, replayEvents, lastBegin }: History): boolean {
  const unseen = replayEvents.flatMap((event) =>
    event.type === 'ended' && event.position > lastBegin ? event.step : [],
  )
  return undos.size === 0 && ![...steps, ...unseen].some(hasEffects)
}
