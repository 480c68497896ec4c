/**
 * Makes a report of figures. The judgement reads only plain data, so it also works on the sum of several workers' figures.
 *
 *   flow-meters.ts   reads the meter.ts of each step, which counts calls in outcomes.ts
 *   sum.ts           adds up the figures of several workers
 *   readings.ts      derives measures from the figures, such as the load
 *   bottleneck.ts    finds where the time goes
 *   troubles.ts      lets failures and refusals overrule that finding
 *   remedies.ts      turns a finding into advice, unless doubts.ts finds a figure that speaks against it
 */
import type { FlowReport, StepDetails, StepReport } from '../../contract/monitoring/report.ts'
import { findBottleneck } from './bottleneck.ts'
import { advise } from './remedies.ts'
import { findTrouble } from './troubles.ts'

/** A report without its judgement. */
export type Figures = Omit<FlowReport, 'bottleneck'>

export function judge(figures: Figures): FlowReport {
  const { steps, details, eventLoop } = figures
  // With a step in each group of `groupBy`, a report has thousands of steps.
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
