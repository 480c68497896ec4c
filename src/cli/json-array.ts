/**
 * Converts a streamed JSON array into one line per item, for `millrace enqueue --array`. It uses constant memory, and
 * keeps the exact digits of numbers.
 *
 * It tracks only strings and brackets. `JSON.parse` validates each item later.
 */

/**
 * Matches the characters of numbers and literals. Whitespace between two of them must be kept, or `1 2` would become
 * the number 12.
 */
const WORD = /[\w.+-]/
/** White space, and the three bytes of a byte order mark. */
const BLANK = ' \t\r\n\xef\xbb\xbf'

/**
 * Converts a UTF-8 stream with one JSON array into JSON Lines. If the input is not exactly one array, it yields the
 * complete items before the error, and then throws.
 */
export async function* itemsAsLines(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const array = new ArraySplitter()
  for await (const chunk of input) {
    const kept: string[] = []
    try {
      for (const char of chunk.toString('latin1')) kept.push(array.take(char))
    } finally {
      yield Buffer.from(kept.join(''), 'latin1')
    }
  }
  if (!array.hasEnded) throw new Error('the input ends before the array is closed, or contains no array')
}

class ArraySplitter {
  hasEnded = false
  #depth = 0
  #item = 1
  #string: 'outside' | 'inside' | 'escape' = 'outside'
  /** The last character that was kept outside of a string. */
  #last = '\n'
  #isBehindBlank = false

  /** Consumes one input character, and returns the text to output for it. */
  take(char: string): string {
    if (this.#string !== 'outside') return this.#takeInString(char)
    const needsBlank = this.#isBehindBlank && WORD.test(this.#last) && WORD.test(char)
    this.#isBehindBlank = BLANK.includes(char)
    if (this.#isBehindBlank) return ''
    if (this.#depth === 0) return this.#begin(char)
    this.#last = this.#takeInArray(char)
    return needsBlank ? ` ${char}` : this.#last
  }

  #takeInString(char: string): string {
    if (this.#string === 'escape') this.#string = 'inside'
    else if (char === '\\') this.#string = 'escape'
    else if (char === '"') this.#string = 'outside'
    return char
  }

  #begin(char: string): string {
    if (this.hasEnded) throw new Error('the input continues after the array')
    if (char !== '[') throw new Error('with --array, the input must be UTF-8, and begin with [')
    this.#depth = 1
    return ''
  }

  #takeInArray(char: string): string {
    if (char === '"') this.#string = 'inside'
    if (char === '[' || char === '{') this.#depth += 1
    if (char === ']' || (char === '}' && this.#depth > 1)) this.#depth -= 1
    this.hasEnded = this.#depth === 0
    if (this.hasEnded) return '\n'
    if (char !== ',' || this.#depth > 1) return char
    if (this.#last === '\n') throw new Error(`item ${this.#item} is missing before its comma`)
    this.#item += 1
    return '\n'
  }
}
