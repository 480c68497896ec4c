/**
 * Chooses which of the steps that the workflow function has called may begin now, for `advance.ts`. The number of
 * unfinished steps is limited, because a worker reads and rewrites all of them for each message of the run.
 *
 * There are four separate limits: for steps that do work, for sleeps, for steps that wait for a value with a timeout,
 * and for those that wait without a timeout. With a shared limit, a sleep that acts as a deadline could be queued
 * behind the very steps that it should interrupt.
 */
import type { Call } from '../replay/calls.ts'
import type { Replay } from '../replay/replay.ts'
import { MAX_OPEN_STEPS, MAX_SLEEP_NAME_BYTES } from '../stored/limits.ts'
import { hasEffects, type Step, valueNamesOf } from '../stored/step.ts'

export function callsWithRoom(replay: Replay, open: readonly Step[]): Call[] {
  const room = { work: MAX_OPEN_STEPS, wait: MAX_OPEN_STEPS, timedWait: MAX_OPEN_STEPS, sleep: MAX_SLEEP_NAME_BYTES }
  const takeRoom = (step: Step | Call): boolean => {
    const sort = sortOf(step)
    room[sort] -= sort === 'sleep' ? Buffer.byteLength(step.name) : 1
    return room[sort] >= 0
  }
  for (const step of open) takeRoom(step)
  // A step that waits for a value which has already arrived ends immediately, so it may begin despite the limit on
  // unfinished steps. That exception applies to one step for each value name.
  const values = new Set([...replay.history.unread.values()].map(({ kind, name }) => `${kind} ${name}`))
  const takeValue = (call: Call): boolean => valueNamesOf(call).some((name) => values.delete(`${call.kind} ${name}`))
  return replay.unbegun().filter((call) => takeRoom(call) || takeValue(call))
}

function sortOf({ kind, until, ms }: Pick<Call, 'kind' | 'until' | 'ms'>): 'work' | 'sleep' | 'wait' | 'timedWait' {
  if (kind === 'sleep') return 'sleep'
  if (hasEffects({ kind })) return 'work'
  return (until ?? ms) === undefined ? 'wait' : 'timedWait'
}
