/**
 * Chooses the calls whose steps begin now. Each activation moves all open steps, so their number is bounded.
 *
 * Each sort of step has room of its own. Otherwise a deadline would wait behind the very steps that it must end.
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
  // A wait whose value has come ends as it begins, so it needs no room. Each name lets one wait through.
  const values = new Set([...replay.history.unread.values()].map(({ kind, name }) => `${kind} ${name}`))
  const takeValue = (call: Call): boolean => valueNamesOf(call).some((name) => values.delete(`${call.kind} ${name}`))
  return replay.unbegun().filter((call) => takeRoom(call) || takeValue(call))
}

function sortOf({ kind, until, ms }: Pick<Call, 'kind' | 'until' | 'ms'>): 'work' | 'sleep' | 'wait' | 'timedWait' {
  if (kind === 'sleep') return 'sleep'
  if (hasEffects({ kind })) return 'work'
  return (until ?? ms) === undefined ? 'wait' : 'timedWait'
}
