/**
 * Groups errors that differ only in numbers and ids.
 */

const MARK = '#'
const MAX_LENGTH = 300
/** A part of a UUID may have no digit. */
const UUID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi
const WORD = /[a-z\d]+/gi
/** A long word with a digit is an id, unless it is a number with a unit or a name with a number: `30000ms`, `worker17`. */
const NO_ID = /^(?:.{0,6}|\D+|\d+[a-z]{1,3}|[a-z]*[g-z][a-z]*\d+)$/i
/** A time, an address or a decimal is one number. */
const NUMBERS = /[\d#]+(?:[-.,:+][\d#]+)*/g

/**
 * The first line of an error, with a `#` in place of each number and id.
 *
 * @example
 * groupOf('Error: order-17 timed out after 250 ms') // 'Error: order-# timed out after # ms'
 */
export function groupOf(error: string): string {
  return firstLine(error)
    .replace(UUID, MARK)
    .replace(WORD, (word) => (NO_ID.test(word) ? word : MARK))
    .replace(NUMBERS, MARK)
}

/** At most 300 characters. */
export function firstLine(error: string): string {
  const [line = ''] = /[^\r\n]+/.exec(error.trimStart().slice(0, MAX_LENGTH + 1)) ?? []
  // Without the copy, the piece would keep the whole string in memory.
  return structuredClone(line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH - 1).replace(/\p{Cs}$/u, '')}…` : line)
}
