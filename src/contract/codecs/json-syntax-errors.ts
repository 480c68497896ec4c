/**
 * Names the usual mistakes in a text that is no JSON. The HTTP server and the command share it.
 */

/** The pattern runs on a text whose strings are empty. */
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

/** The advice for the first mistake that fits, as the next sentence of an error. It quotes no part of the text. */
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

/** A regular expression would need stack for each escape. */
export function endOfString(text: string, begin: number): number {
  let at = begin + 1
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1
  return at + 1
}
