/**
 * Recognises common mistakes in invalid JSON, such as single quotes or a trailing comma, so that an error can say how
 * to fix them. The HTTP server and the CLI use it for their input.
 */

/**
 * A pattern that detects a mistake, and the advice for it. The pattern is tested on a copy of the text in which all
 * strings are emptied.
 */
export type Mistake = readonly [pattern: RegExp, advice: string]

export const MISTAKES: readonly Mistake[] = [
  [/\0/, 'The text contains NUL bytes, as UTF-16 does, so save it as UTF-8'],
  [/'/, 'Strings need double quotes'],
  [/\/[/*]/, 'JSON has no comments'],
  [/[{,]\s*\w+\s*:/, 'Property names need double quotes, and your shell may have removed them'],
  [/\b(NaN|Infinity)\b/, 'JSON has no NaN and no Infinity: send null or a string'],
  [/\b(True|False|None)\b/, 'Write true, false and null'],
  [/,\s*[}\]]/, 'No comma may follow the last item'],
]

/**
 * Returns the advice for the first matching mistake, to append to an error message, or `''`. The advice never quotes
 * the text.
 */
export function adviceOn(text: string, mistakes: readonly Mistake[]): string {
  const outline = outlineOf(text)
  const advice = mistakes.find(([pattern]) => pattern.test(outline))?.[1]
  return advice ? `. ${advice}` : ''
}

function outlineOf(text: string): string {
  const parts: string[] = []
  let from = 0
  for (let at = text.indexOf('"'); at !== -1; at = text.indexOf('"', from)) {
    parts.push(text.slice(from, at))
    from = endOfString(text, at)
  }
  return [...parts, text.slice(from)].join('""')
}

/**
 * Returns the index after the closing quote of the string that starts at `begin`. It uses a loop, because a regular
 * expression would use stack space for each escape.
 */
export function endOfString(text: string, begin: number): number {
  let at = begin + 1
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1
  return at + 1
}
