/**
 * Shows how the expected and the actual marbles differ.
 */
import { inspect } from 'node:util'
import { drawMarbles, type Marble } from './draw-marbles.ts'
import { fieldsOf, hasFields, matches } from './matches.ts'

/** What RxJS records: a notification in its frame, or a subscription. */
export interface Entry {
  readonly frame?: number
  readonly notification?: { readonly kind: string; readonly value?: unknown; readonly error?: unknown }
  readonly subscribedFrame?: number
  readonly unsubscribedFrame?: number
}

/** The second argument of `toBe`: the value for which each letter stands. */
export type Legend = Readonly<Record<string, unknown>>

/** A marble may lead to a large graph of objects, as a `Subject` does. */
const MAX_OBJECTS = 1_000
const WHOLE = { maxArrayLength: null, maxStringLength: null, breakLength: Number.POSITIVE_INFINITY, compact: true }

/** Returns paragraphs that show both lists below each other: first with their frames and values, and then as diagrams. */
export function explain(expected: readonly Entry[], actual: readonly Entry[], legend: Legend): string[] {
  const lists = [expected, actual]
  const timelines = lists.map((list) => list.flatMap((entry) => marblesOf(entry, legend)))
  const values = compare(lists.map(describe)) ?? explainLookalike(expected, actual)
  const diagrams = compare(drawMarbles(timelines))
  return [`marbles differ\n${values}`, ...(diagrams ? [diagrams] : [])]
}

export function framesOf(list: readonly Entry[]): number[] {
  return list.flatMap((entry) => marblesOf(entry, {})).map(({ frame }) => frame)
}

/** Returns `undefined` for two equal lines, which would show nothing. */
function compare([expected, actual]: readonly string[]): string | undefined {
  return expected === actual ? undefined : `  expected ${expected}\n  actual   ${actual}`
}

function explainLookalike(expected: readonly Entry[], actual: readonly Entry[]): string {
  const first = expected.filter((entry, index) => !matches(actual[index], entry)).slice(0, 1)
  return `  ${describe(first)} prints the same as the actual value, but is not equal to it. The two may contain different functions, symbols or classes that have the same name`
}

function marblesOf(entry: Entry, legend: Legend): Marble[] {
  const { frame = 0, notification, subscribedFrame = 0, unsubscribedFrame = 0 } = entry
  if (notification?.kind === 'N') return [{ frame, mark: letterOf(notification.value, legend) }]
  if (notification) return [{ frame, mark: notification.kind === 'C' ? '|' : '#' }]
  const ends = [
    { frame: subscribedFrame, mark: '^' },
    { frame: unsubscribedFrame, mark: '!' },
  ]
  return ends.filter((end) => Number.isFinite(end.frame))
}

/** A value for which the test has no letter becomes `?`. */
function letterOf(value: unknown, legend: Legend): string {
  const named = Object.keys(legend).find((letter) => matches(value, legend[letter]))
  return named ?? (typeof value === 'string' && /^\w$/.test(value) ? value : '?')
}

function describe(list: readonly Entry[]): string {
  const parts = list.map(({ frame, notification, subscribedFrame, unsubscribedFrame }) => {
    if (!notification) return `${subscribedFrame}..${unsubscribedFrame}`
    const { kind, value, error } = notification
    if (kind === 'N') return `${frame}:${showMarble(value)}`
    return kind === 'C' ? `${frame}:|` : `${frame}:# ${showMarble(error)}`
  })
  return `[${parts.join('  ')}]`
}

/** Only a single letter has no quotes, so that `1` differs from `'1'`. */
function showMarble(value: unknown): string {
  return typeof value === 'string' && /^[a-z]$/i.test(value) ? value : show(value, [], { left: MAX_OBJECTS })
}

/** Shows all that `matches` compares, on one line. `inspect` alone would print the stack of each error. */
function show(value: unknown, outer: readonly unknown[], objects: { left: number }): string {
  if (!hasFields(value) || inspect.custom in value) return inspect(value, WHOLE)
  objects.left -= 1
  if (outer.includes(value) || objects.left < 0) return '...'

  const path = [...outer, value]
  if (Array.isArray(value)) return `[${value.map((item) => show(item, path, objects)).join(', ')}]`
  const kind = Object.getPrototypeOf(value)?.constructor?.name ?? 'null prototype'
  const fields = [...fieldsOf(value)].map(([name, field]) => `${String(name)}: ${show(field, path, objects)}`)
  return `${kind === 'Object' ? '' : `${kind} `}{${fields.join(', ')}}`
}
