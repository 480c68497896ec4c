/** Shows the picture of the pipeline and a bar of progress. A terminal gets both in place. A log gets a few pictures, and each tenth. */
import { drawReport, type FlowReport } from '../src/index.ts'

export interface Progress {
  /** A file has ended. */
  step(): void
  show(report: FlowReport): void
}

/** The output, such as `process.stderr`. */
export interface Screen {
  readonly isTTY?: boolean
  readonly columns?: number
  write(text: string): unknown
}

export const REPORT_EVERY_MS = 500
const LOG_EACH = 10
const BAR_WIDTH = 30

export function showProgress(screen: Screen, { total, left }: { total: number; left: number }): Progress {
  let ended = total - left
  let reports = 0
  let picture = ''
  let drawnRows = 0
  const tenths = () => Math.floor((10 * ended) / total)
  const bar = () => `${'█'.repeat((BAR_WIDTH * ended) / total).padEnd(BAR_WIDTH, '·')} ${ended} of ${total}`

  function redraw(): void {
    const text = `${picture}${bar()}`
    const up = drawnRows > 0 ? `\x1b[${drawnRows}F\x1b[J` : ''
    screen.write(`${up}${text}\n`)
    // A narrow terminal wraps the long lines.
    const rowsOf = (line: string) => Math.max(1, Math.ceil(line.length / (screen.columns || 80)))
    drawnRows = text.split('\n').reduce((rows, line) => rows + rowsOf(line), 0)
  }

  if (screen.isTTY) redraw()
  return {
    step() {
      const before = tenths()
      ended += 1
      if (!screen.isTTY && tenths() > before) screen.write(`${bar()}\n`)
    },
    show(report) {
      // The last report may cover only a moment, in which the pipeline has run empty.
      if (picture === '' || report.ms > REPORT_EVERY_MS / 2) picture = `${drawReport(report)}\n\n`
      if (screen.isTTY) redraw()
      else if (reports++ % LOG_EACH === 0) screen.write(`\n${picture}`)
    },
  }
}
