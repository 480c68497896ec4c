/**
 * Ends the worker of a workflow at every point and in every way, and checks each time that the effects of the run are right.
 *
 *   options.ts         the options, and the helpers for the user's callbacks
 *   plan.ts            which cases there are, and their names
 *   case.ts            plays one case
 *   world.ts           the time, the store and the points of a case
 *   worker.ts          one process, which mortal-backend.ts cuts off at its death
 *   attempt.ts         the points inside a step
 *   trace.ts           finds a replay that takes another way. scope.ts provokes one, with another date and other random numbers
 *   effects.ts         finds doubled effects and missed undos
 *   payments.ts        finds a second payment in the place of a failed one, and two payments with one key
 *   findings.ts        the error
 */
import { supervised } from '../supervised.ts'
import { Case } from './case.ts'
import { type CrashFinding, errorOf } from './findings.ts'
import { type AnySweep, type CrashSweep, checkSweep } from './options.ts'
import { nameOf, type Plan, parsePlan, plansAfter } from './plan.ts'

export interface CrashSweepReport {
  readonly cases: number
}

/**
 * Plays a run of your workflow hundreds of times in virtual time. Each case stops or crashes the worker at another point, and
 * lets a new worker continue. The points lie before and after each store call, each step and each effect. Further cases fail each
 * step, or cancel the run there, and then end the worker too. A step also fails after each of its effects, as if the response was lost.
 *
 * Resolves to the number of cases. Rejects with an `AssertionError` whose `findings` are of the type `CrashFinding`, and with an
 * `InvalidOptionError` for a bad option. A forgotten `await` fails the test as it does with `marbles`.
 *
 * While a case plays, the sweep controls `Date`, `Temporal.Now` and `Math.random` for your function, its steps and your fakes. A crash does not
 * reset the variables of a module.
 *
 * @example
 * ```ts
 * await crashSweep({
 *   fakes: ({ effect }) => ({ charge: (key: string) => effect('charge', { key }) }),
 *   workflow: (bank) => (run) => run.do('charge', ({ id }) => bank.charge(id)),
 * })
 * ```
 */
export function crashSweep<F = undefined, I = unknown, O = unknown>(
  sweep: CrashSweep<F, I, O>,
): Promise<CrashSweepReport> {
  return supervised(runSweep(sweep as AnySweep))
}

async function runSweep(given: AnySweep): Promise<CrashSweepReport> {
  const sweep = checkSweep(given)
  const plans: Plan[] = [sweep.only === undefined ? [] : parsePlan(sweep.only)]
  const findings: CrashFinding[] = []
  let [cases, failed] = [0, 0]
  // The list grows meanwhile, so the simplest case of a mistake comes first.
  for (const plan of plans) {
    const played = new Case(sweep, plan)
    const mistake = await played.play()
    cases += 1
    if (mistake) {
      failed += 1
      const isKnown = findings.some(({ kind, step }) => kind === mistake.kind && step === mistake.step)
      if (!isKnown) findings.push({ ...mistake, only: nameOf(plan) })
      // Each further case that is stuck could take a second.
      if (mistake.kind === 'stuck') break
    } else if (sweep.only === undefined) plans.push(...plansAfter(plan, played.world.points))
  }
  if (failed > 0) throw errorOf(findings, failed, cases)
  return { cases }
}
