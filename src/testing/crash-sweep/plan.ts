/**
 * Generates the test cases of `crashSweep`, and converts between a case's plan (the faults to inject, and where) and
 * its name. `crash-sweep.ts` starts with the empty plan, and asks for follow-up plans after each case.
 *
 * Cases are deterministic. So once a case has shown which points the workflow passes, a further case can inject the
 * same faults, and one more fault at any of those points.
 */
import { InvalidOptionError } from '../../contract/errors/errors.ts'

/**
 * The kinds of fault. `'stop'` shuts the worker down gracefully, and `'crash'` kills it. `'fail'` fails a step and
 * `'cancel'` cancels the run, which both make its undos run.
 */
export type Way = 'stop' | 'crash' | 'fail' | 'cancel'

export interface Point {
  /** The name of the point, such as `before store call 4` or `after effect 1 of step "charge"`. */
  readonly name: string
  readonly ways: readonly Way[]
}

interface Disturbance {
  readonly way: Way
  readonly point: string
}

/** The faults to inject in one case, in order. */
export type Plan = readonly Disturbance[]

export const WORKER_ENDS: readonly Way[] = ['stop', 'crash']

const UNDISTURBED = 'undisturbed'
const SEPARATOR = /, then (?=(?:stop|crash) (?:before|after|during) )/

/**
 * Returns the plans that add one more fault to `plan`. `points` are the possible positions for that fault: those that
 * the workflow passed after the last fault of `plan`.
 */
export function plansAfter(plan: Plan, points: readonly Point[]): Plan[] {
  const adding = (ways: readonly Way[], point: string): Plan[] => ways.map((way) => [...plan, { way, point }])
  const last = plan.at(-1)
  if (!last) return points.flatMap(({ name, ways }) => adding(ways, name))
  // If the last fault fails a step after one of its side effects, add no further fault. Another case fails the same
  // step before it starts, and has already tested faults in the same undos.
  if (last.way === 'fail' && last.point.startsWith('after effect')) return []
  if (last.way === 'fail') return points.flatMap(({ name }) => adding(waysAfterFailure(name), name))
  // After an injected cancel, add only a worker shutdown or crash at the same point. The cases with an injected failure
  // have already tested faults in the undos, so only the interrupted step is new.
  return last.way === 'cancel' ? adding(WORKER_ENDS, last.point) : []
}

/**
 * Chooses the faults to add after an injected failure. The number of these cases is quadratic in the number of steps,
 * so a crash is injected only before each store call, and not after it too. The next worker still sees every state that
 * the store can be in.
 */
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
