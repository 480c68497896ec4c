/**
 * Warns that messages were lost: they were already acked, for example by `autoAck`, and were then dropped before they
 * reached their handler. `SettledWork` calls it.
 *
 * One shutdown can drop messages in several operators and consumers, so their counts are combined into one warning per
 * queue.
 */
import type { Problem } from '../observe/causes/index.ts'
import type { Reporter } from '../observe/reporter.ts'
import { eventOf, type Warnings } from '../observe/warnings.ts'

/** For each queue, the number of messages dropped in this turn of the event loop. */
const sums = new WeakMap<Warnings, { count: number; readonly warned: Promise<void> }>()

/**
 * Adds `count` lost messages to the queue's pending warning, and resolves once that warning is emitted. If `isLast()`
 * says that the pipeline has ended, the warning bypasses the limit of one warning a minute, because the process may be
 * about to exit.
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
