/** Lays JSON out from its text. `JSON.parse` would round long numbers, and would fail on a payload that was cut. */
import { sentence } from './format.ts'

export interface Token {
  readonly kind: 'name' | 'string' | 'literal' | 'mark'
  readonly text: string
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/gs
/** Deeper levels get no more indentation. Otherwise a payload of only brackets would grow by its square. */
const MAX_DEPTH = 20

/** The texts of the tokens, joined, are the same JSON with two spaces for each level. */
export function layOut(json: string): Token[] {
  const parts = json.match(TOKEN) ?? []
  let depth = 0
  const newLine = () => `\n${'  '.repeat(Math.max(0, Math.min(depth, MAX_DEPTH)))}`
  const spaced = (mark: string) => {
    if (mark === '{' || mark === '[') depth++
    if (mark === '}' || mark === ']') depth--
    if (mark.length > 1) return mark.replace(/\s/g, '')
    if (mark === ':') return ': '
    return '}]'.includes(mark) ? newLine() + mark : mark + newLine()
  }
  return parts.map((text, index): Token => {
    if (text.startsWith('"')) return { kind: parts[index + 1] === ':' ? 'name' : 'string', text }
    return /^[{}[\],:]/.test(text) ? { kind: 'mark', text: spaced(text) } : { kind: 'literal', text }
  })
}

/** Says why a text is not JSON. Returns `undefined` if it is. */
export function findMistake(json: string): string | undefined {
  try {
    JSON.parse(json)
    return undefined
  } catch (error) {
    return `This is not valid JSON. ${sentence((error as Error).message)}`
  }
}

/** Makes a body whose last field is JSON as the user has typed it, so that no number is rounded. */
export function withJson(fields: object, name: string, json: string): string {
  return `${JSON.stringify({ ...fields, [name]: 0 }).slice(0, -2)}${json}}`
}
