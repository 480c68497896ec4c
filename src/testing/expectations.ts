/**
 * The expectations of a marble test. Each remembers its line in the test, so that a failure leads there.
 */
import { AssertionError } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import { drawMarbles, type Marble } from './draw-marbles.js'

/** Two lists that must be equal at the end of the test. RxJS fills them with notifications or subscriptions. */
export interface Lists {
  readonly actual?: unknown[]
  readonly expected?: unknown[]
}

interface Frame {
  readonly frame?: number
  readonly notification?: { readonly kind: string; readonly value?: unknown; readonly error?: unknown }
  readonly subscribedFrame?: number
  readonly unsubscribedFrame?: number
}

/** The second argument of `toBe`: the value for which each letter stands. */
type Legend = Readonly<Record<string, unknown>>

const REAL_TIMER =
  'If a result is missing, or its frame changes from run to run, the likely cause is a real timer, such as setTimeout or the delay of ' +
  'abort-controller-x. Virtual time does not wait for those. In a test, wait with the timer or the delay of RxJS.'

export class Expectations {
  readonly #written: { readonly lists: Lists; readonly legend: Legend; readonly at: Error }[] = []

  /** Wraps an expectation of RxJS, so that its `toBe` records the line of the test. */
  trace<E extends object>(expectation: E, lists: Lists): E {
    const traced = Object.entries(expectation).map(([name, write]) => {
      const writeHere = (...expected: unknown[]) => {
        write(...expected)
        const at = new Error()
        Error.captureStackTrace(at, writeHere)
        this.#written.push({ lists, legend: (expected[1] ?? {}) as Legend, at })
      }
      return [name, writeHere]
    })
    return Object.fromEntries(traced)
  }

  /** Throws for the first expectation that fails. The stack of the error leads to its line in the test. */
  check(): void {
    for (const { lists, legend, at } of this.#written) {
      const [actual, expected] = [plain(lists.actual), plain(lists.expected)]
      if (isDeepStrictEqual(actual, expected)) continue
      const message = explain([expected, actual], legend)
      const error = new AssertionError({ message, actual, expected })
      error.stack = at.stack?.replace(/^Error/, () => `${error.name}: ${message}`) ?? message
      throw error
    }
  }
}

/** Removes the classes and fields that only one of the two lists has. */
function plain(list: unknown[] = []): Frame[] {
  return (list as Frame[]).map((entry) => {
    const { frame = Number.NaN, notification, subscribedFrame, unsubscribedFrame = Number.NaN } = entry
    if (subscribedFrame !== undefined) return { subscribedFrame, unsubscribedFrame }
    const { kind, value, error } = notification ?? { kind: '?' }
    return { frame, notification: { kind, ...(kind === 'N' && { value }), ...(kind === 'E' && { error }) } }
  })
}

/** Shows the expected and the actual list below each other: first with their frames and values, and then as diagrams. */
function explain(lists: readonly (readonly Frame[])[], legend: Legend): string {
  const compare = ([expected, actual]: string[]): string => `  expected ${expected}\n  actual   ${actual}`
  const timelines = lists.map((list) => list.flatMap((entry) => marblesOf(entry, legend)))
  const [expectedFrames, actualFrames] = timelines.map((marbles) => marbles.map(({ frame }) => frame))
  const text = `marbles differ\n${compare(lists.map(describe))}\n\n${compare(drawMarbles(timelines))}`
  return isDeepStrictEqual(expectedFrames, actualFrames) ? text : `${text}\n\n${REAL_TIMER}`
}

function marblesOf(entry: Frame, legend: Legend): Marble[] {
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
  const named = Object.keys(legend).find((letter) => isDeepStrictEqual(legend[letter], value))
  return named ?? (typeof value === 'string' && /^\w$/.test(value) ? value : '?')
}

function describe(list: readonly Frame[]): string {
  const parts = list.map(({ frame, notification, subscribedFrame, unsubscribedFrame }) => {
    if (!notification) return `${subscribedFrame}..${unsubscribedFrame}`
    const { kind, value, error } = notification
    if (kind === 'N') return `${frame}:${show(value)}`
    return kind === 'C' ? `${frame}:|` : `${frame}:# ${show(error)}`
  })
  return `[${parts.join('  ')}]`
}

function show(value: unknown): string {
  if (value instanceof Error) return value.message
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
