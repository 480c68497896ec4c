/**
 * Buffers the lines of `delivery.log()` until the store has confirmed them. `Lease` owns the buffer. The unconfirmed
 * lines, at most the newest `LOG_LINES_KEPT`, are sent with each lease renewal, and with the request that finally
 * settles the message, such as its ack.
 */

import type { LogLine, NewLines } from '../../contract/driver/driver.ts'
import { LOG_LINES_KEPT } from '../../contract/settings/ceilings.ts'

/** The number of characters in one log line. A longer line is truncated. @limit A message */
const MAX_LINE_LENGTH = 1_000

export class LogBuffer {
  #lines: LogLine[] = []
  #written = 0

  get unconfirmed(): NewLines | undefined {
    return this.#lines.length > 0 ? { lines: [...this.#lines], written: this.#written } : undefined
  }

  add(line: LogLine): void {
    this.#written += 1
    this.#lines.push(line.text.length > MAX_LINE_LENGTH ? { ...line, text: cut(line.text) } : line)
    if (this.#lines.length > LOG_LINES_KEPT) this.#lines.shift()
  }

  confirm({ written }: NewLines): void {
    const newer = this.#written - written
    this.#lines = newer > 0 ? this.#lines.slice(-newer) : []
  }
}

/** Truncates a line. Returns a copy, because a sliced string keeps the whole original in memory. */
function cut(text: string): string {
  return structuredClone(`${text.slice(0, MAX_LINE_LENGTH).replace(/\p{Cs}$/u, '')}…`)
}
