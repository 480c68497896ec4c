/**
 * The cases of a sweep, and their names.
 *
 * A case is deterministic. So each point that one case has passed is a chance for a further case to differ from it.
 */
import { InvalidOptionError } from '../../contract/errors/errors.ts'

/** `'stop'` and `'crash'` end the worker. `'fail'` fails a step and `'cancel'` cancels the run, so that its undos are due. */
export type Way = 'stop' | 'crash' | 'fail' | 'cancel'

export interface Point {
  /** Such as `before store call 4` or `after effect 1 of step "charge"`. */
  readonly name: string
  readonly ways: readonly Way[]
}

interface Disturbance {
  readonly way: Way
  readonly point: string
}

/** The disturbances of one case, in their order. */
export type Plan = readonly Disturbance[]

export const WORKER_ENDS: readonly Way[] = ['stop', 'crash']

const UNDISTURBED = 'undisturbed'
const SEPARATOR = /, then (?=(?:stop|crash) (?:before|after|during) )/

/** The plans that add one disturbance to `plan`. `points` are the points that its case has passed after its last disturbance. */
export function plansAfter(plan: Plan, points: readonly Point[]): Plan[] {
  const adding = (ways: readonly Way[], point: string): Plan[] => ways.map((way) => [...plan, { way, point }])
  const last = plan.at(-1)
  if (!last) return points.flatMap(({ name, ways }) => adding(ways, name))
  // The failure before the step has swept the same undos.
  if (last.way === 'fail' && last.point.startsWith('after effect')) return []
  if (last.way === 'fail') return points.flatMap(({ name }) => adding(waysAfterFailure(name), name))
  // The failures have swept the undos already. A cancel adds only the step that it interrupts.
  return last.way === 'cancel' ? adding(WORKER_ENDS, last.point) : []
}

/** These cases grow with the square of the steps. One crash before each store call still gives the successor each stored state. */
function waysAfterFailure(point: string): readonly Way[] {
  if (point.startsWith('after store call')) return []
  return point.startsWith('before store call') ? ['crash'] : WORKER_ENDS
}

export function nameOf(plan: Plan): string {
  return plan.map(({ way, point }) => `${way} ${point}`).join(', then ') || UNDISTURBED
}

export function parsePlan(name: unknown): Plan {
  if (name === UNDISTURBED) return []
  return String(name)
    .split(SEPARATOR)
    .map((part) => {
      const [, way, point] = /^(stop|crash|fail|cancel) (.+)$/s.exec(part) ?? []
      if (point === undefined) throw unknownCase(name)
      return { way: way as Way, point }
    })
}

export function unknownCase(name: unknown): InvalidOptionError {
  return new InvalidOptionError('crashSweep.only', name, 'the name of a case that this workflow reaches')
}
