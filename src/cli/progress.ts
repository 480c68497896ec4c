import { CLEAR_LINE } from './output.ts'

/**
 * Shows the progress of a long subcommand on stderr. At a terminal it rewrites one line. Otherwise it prints a line for
 * every 10 %.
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
