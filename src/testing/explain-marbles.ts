/**
 * Builds the error text for a failed marble assertion. `expectations.ts` calls it to show the expected and the actual
 * marbles, both as lists of values and as aligned diagrams.
 */
import { inspect } from 'node:util'
import { drawMarbles, type Marble } from './draw-marbles.ts'
import { fieldsOf, hasFields, matches } from './matches.ts'

/**
 * One entry that RxJS's `TestScheduler` records: either a notification with its frame, or the start and end frames of a
 * subscription.
 */
export interface Entry {
  readonly frame?: number
  readonly notification?: { readonly kind: string; readonly value?: unknown; readonly error?: unknown }
  readonly subscribedFrame?: number
  readonly unsubscribedFrame?: number
}

/** The second argument of `toBe`: the value for which each letter stands. */
export type Legend = Readonly<Record<string, unknown>>

/**
 * The maximum number of objects to print for one value. A value such as a `Subject` can reference a huge object graph.
 */
const MAX_OBJECTS = 1_000
const WHOLE = { maxArrayLength: null, maxStringLength: null, breakLength: Number.POSITIVE_INFINITY, compact: true }

/**
 * Returns the paragraphs of the error message. They show the expected list above the actual one: first as frames and
 * values, and then as diagrams.
 */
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

/**
 * Formats the expected line above the actual line. Returns `undefined` if they are equal, and so would explain nothing.
 */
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

/** Returns the diagram's letter for a value, or `?` if the test's legend has none. */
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

/** Formats a marble's value. Strings are quoted, so that `1` differs from `'1'`, except for single letters. */
function showMarble(value: unknown): string {
  return typeof value === 'string' && /^[a-z]$/i.test(value) ? value : show(value, [], { left: MAX_OBJECTS })
}

/**
 * Formats a value on one line, with all the fields that `matches` compares. Node's `inspect` alone would print the
 * stack of each error.
 */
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
