/**
 * Decides whether the code of this worker can take a run on, and whether a cancelled run may end without such code.
 */
import { describeValue } from '../../contract/errors/errors.ts'
import type { Replay } from '../replay/replay.ts'
import type { History } from '../stored/history.ts'
import { isCancelledByPerson, type RunRecord } from '../stored/record.ts'
import { hasEffects } from '../stored/step.ts'

export interface Misfit {
  readonly error: unknown
  /** The code is on the other side of a `run.changed`, so even its undos are wrong for the run. */
  readonly isOtherVersion?: true
}

/** Why the function has not got the history as it was written. */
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

/** Names the first step of the run that the function does not call. */
export function misfitOfSteps(replay: Replay, { steps }: RunRecord): Misfit | undefined {
  const { id, end } = replay
  const unreached = replay.unreached[0] ?? steps.find((step) => !replay.callOf(step))?.name
  if (unreached === undefined) return undefined
  const message =
    `run ${describeValue(id)} has begun step ${describeValue(unreached)}, which this version of the workflow does not ` +
    'reach in the same way. The run waits for its old code, or for a cancel. run.changed() lets one function serve both'
  return { error: new Error(message, end?.state === 'thrown' ? { cause: end.error } : undefined) }
}

/**
 * Only the function knows the undos, and only a person may skip them. In a rolling deploy any cancel may meet the other version,
 * so there the person must cancel a second time.
 */
export function mayEndWithoutFunction(record: RunRecord, history: History, isOtherVersion = false): boolean {
  if (record.cancelReason === undefined) return false
  const isWanted = isOtherVersion ? record.cancelledBy === 'person-again' : isCancelledByPerson(record)
  return isWanted || hasNothingToUndo(record, history)
}

/** The function has gone on after each effect, and has named no undo. */
function hasNothingToUndo({ steps }: RunRecord, { undos, replayEvents, lastBegin }: History): boolean {
  const unseen = replayEvents.flatMap((event) =>
    event.type === 'ended' && event.position > lastBegin ? event.step : [],
  )
  return undos.size === 0 && ![...steps, ...unseen].some(hasEffects)
}
