/**
 * Pretty-prints and validates JSON text for the dashboard. Printing works on tokens, because `JSON.parse` would round
 * long numbers, and would fail on a truncated payload.
 */
import { sentence } from './format.ts'

export interface Token {
  readonly kind: 'name' | 'string' | 'literal' | 'mark'
  readonly text: string
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/gs
/** The maximum indentation depth. Without it, the output for deeply nested brackets would grow quadratically. */
const MAX_DEPTH = 20

/**
 * Splits JSON into tokens for highlighting. Joining their texts gives the same JSON, indented by two spaces per level.
 */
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

/**
 * Builds a request body from `fields` plus the field `name`, whose `json` is inserted verbatim, so that no number is
 * rounded.
 */
export function withJson(fields: object, name: string, json: string): string {
  return `${JSON.stringify({ ...fields, [name]: 0 }).slice(0, -2)}${json}}`
}
