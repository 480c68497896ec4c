/**
 * Draws the demo's progress: the report of the pipeline, and how many files are ready, claimed and done.
 *
 * On a terminal, each drawing replaces the previous one. If the output is a file or a pipe, only every tenth report is
 * printed, and the counts are printed each time that another 10 % of the files have finished.
 */
import { drawReport, type FlowReport } from '../src/index.ts'

/** The number of files in each state. */
export interface Counts {
  readonly ready: number
  readonly claimed: number
  readonly done: number
  readonly dead: number
  readonly total: number
}

export interface Progress {
  update(counts: Counts): void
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

/** The bars of `ready` and `done` show a share of all files. Only a few files are claimed, so each gets its own mark. */
export function drawCounts({ ready, claimed, done, total }: Counts): string {
  const bar = (mark: string, length: number) => mark.repeat(Math.min(length, BAR_WIDTH)).padEnd(BAR_WIDTH, '·')
  const share = (count: number) => bar('█', Math.round((BAR_WIDTH * count) / total))
  return [
    `ready    ${share(ready)} ${ready}`,
    `claimed  ${bar('■', claimed)} ${claimed}`,
    `done     ${share(done)} ${done} of ${total}`,
  ].join('\n')
}

export function showProgress(screen: Screen, initial: Counts): Progress {
  let counts = initial
  let reports = 0
  let picture = ''
  let drawnRows = 0
  const tenths = () => Math.floor((10 * (counts.done + counts.dead)) / counts.total)

  function redraw(): void {
    const text = `${picture}${drawCounts(counts)}`
    const up = drawnRows > 0 ? `\x1b[${drawnRows}F\x1b[J` : ''
    screen.write(`${up}${text}\n`)
    // A narrow terminal wraps the long lines.
    const rowsOf = (line: string) => Math.max(1, Math.ceil(line.length / (screen.columns || 80)))
    drawnRows = text.split('\n').reduce((rows, line) => rows + rowsOf(line), 0)
  }

  if (screen.isTTY) redraw()
  return {
    update(latest) {
      const before = tenths()
      counts = latest
      if (screen.isTTY) redraw()
      else if (tenths() > before) screen.write(`${drawCounts(counts)}\n\n`)
    },
    show(report) {
      // The last report may cover only a moment, in which the pipeline has run empty.
      if (picture === '' || report.ms > REPORT_EVERY_MS / 2) picture = `${drawReport(report)}\n\n`
      if (screen.isTTY) redraw()
      else if (reports++ % LOG_EACH === 0) screen.write(picture)
    },
  }
}
