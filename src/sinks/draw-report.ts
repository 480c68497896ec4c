import { has } from '../contract/options.js'
import type { FlowReport, StepReport } from '../contract/report.js'
import { printable } from '../contract/safe-text.js'
import { percent } from '../engine/reporting/readings.js'

const BAR_WIDTH = 20
const LEGEND = '█ working  ▓ limited  ░ held up  · waiting'

/**
 * Makes a picture of a report, for a terminal or a log. It has a line for each step, and ends with what limits the pipeline.
 *
 * @example
 * ```ts
 * await run(flow, { signal, onReport: (report) => console.log(drawReport(report)) })
 * ```
 */
export function drawReport(report: FlowReport): string {
  has('the steps of a report', 'map')(report?.steps, 'drawReport.report.steps')
  const { steps, bottleneck } = report
  const width = Math.max(...steps.map((step) => nameOf(step).length), 'step'.length)
  const line = (name: string, lanes: string, rate: string, rest: string): string =>
    `${name.padEnd(width)}  ${lanes.padStart(5)}  ${rate.padStart(8)}  ${rest}`
  const lines = steps.map((step) => {
    const lanes = step.kind === 'stage' || step.kind === 'handler' ? figureOf(step.lanes) : ''
    const mark = step === bottleneck.step ? '  ◀' : ''
    return line(
      nameOf(step),
      lanes,
      figureOf(step.perSecond),
      `${barOf(step)} ${percent(step.working + step.limited).padStart(5)}${mark}`,
    )
  })
  return [line('step', 'lanes', 'a second', LEGEND), ...lines, bottleneck.sentence, bottleneck.remedy].join('\n')
}

function nameOf({ name }: StepReport): string {
  return printable(name)
}

function figureOf(value: number): string {
  return value.toLocaleString('en-US', { maximumFractionDigits: value < 10 ? 1 : 0 })
}

function barOf({ working, limited, heldUp }: StepReport): string {
  const upTo = (share: number): number => Math.round(BAR_WIDTH * Math.min(1, share))
  return '█'
    .repeat(upTo(working))
    .padEnd(upTo(working + limited), '▓')
    .padEnd(upTo(working + limited + heldUp), '░')
    .padEnd(BAR_WIDTH, '·')
}
