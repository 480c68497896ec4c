import { CLEAR_LINE } from './output.ts'

/**
 * The progress of a long subcommand, on the error stream. Rewrites one line at a terminal. Writes a line for each tenth into
 * a log.
 */
export class ProgressLine {
  #shownTenths = -1

  show(line: string, done: number, total: number): void {
    const tenths = total === 0 ? 10 : Math.floor((10 * done) / total)
    if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE + line)
    else if (tenths !== this.#shownTenths) process.stderr.write(`${line}\n`)
    this.#shownTenths = tenths
  }

  clear(): void {
    if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE)
  }
}
