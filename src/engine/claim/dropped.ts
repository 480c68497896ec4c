/** Warns of acked messages that no handler will get. One cancel may reach several operators and consumers, and warns once. */
import type { Problem } from '../observe/causes/index.ts'
import type { Reporter } from '../observe/reporter.ts'
import { eventOf, type Warnings } from '../observe/warnings.ts'

/** The sum for each queue in this turn of the event loop. */
const sums = new WeakMap<Warnings, { count: number; readonly warned: Promise<void> }>()

/**
 * Resolves when the warning is sent. The last warning of a pipeline must not wait for its turn, because the process may exit.
 */
export function warnOfDropped(reporter: Reporter, count: number, isLast: () => boolean): Promise<void> {
  const { warnings } = reporter
  const warn = (): void => {
    sums.delete(warnings)
    const problem: Problem = ['acked-dropped', { count: sum.count }]
    if (!isLast()) reporter.warn(...problem)
    else if (!reporter.events.emit(eventOf(problem))) warnings.warnNow(problem)
  }
  const sum = sums.get(warnings) ?? { count: 0, warned: warnings.clock.yieldToEventLoop().then(warn) }
  sums.set(warnings, sum)
  sum.count += count
  return sum.warned
}
