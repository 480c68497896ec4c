/**
 * Takes the measurements of a pipeline's performance report (`onReport`), and adds the bottleneck and advice on how to
 * remove it. It reads only plain data, so it works both for one worker (`flow-meters.ts`) and for the sum of several
 * (`diagnosis/pipelines.ts`). The files involved, in order:
 *
 *   flow-meters.ts   reads the meter.ts of each step, which counts calls in outcomes.ts
 *   sum.ts           adds up the figures of several workers
 *   readings.ts      derives measures from the figures, such as the load
 *   bottleneck.ts    finds where the time goes
 *   troubles.ts      overrides that finding if failures or a `RetryAfter` are the real cause
 *   remedies.ts      turns a finding into advice, unless doubts.ts finds a figure that speaks against it
 */
import type { FlowReport, StepDetails, StepReport } from '../../contract/monitoring/report.ts'
import { findBottleneck } from './bottleneck.ts'
import { advise } from './remedies.ts'
import { findTrouble } from './troubles.ts'

/** A report's measurements, without its `bottleneck`. */
export type Figures = Omit<FlowReport, 'bottleneck'>

export function judge(figures: Figures): FlowReport {
  const { steps, details, eventLoop } = figures
  // Group the steps by name in one pass, to avoid quadratic time. If each group of an RxJS `groupBy` has its own step,
  // a report can have thousands of steps.
  const byName = new Map<string, StepReport[]>()
  const readings = steps.map((step, index) => {
    const name = `${step.kind} ${step.name}`
    const namesakes = byName.getOrInsert(name, [])
    namesakes.push(step)
    return { ...(details[index] as StepDetails), step, index, namesakes }
  })
  const byTime = findBottleneck(readings, eventLoop)
  return { ...figures, bottleneck: advise(findTrouble(readings, byTime) ?? byTime, readings) }
}
