/** Timelines for the properties of `marbles`: how to write one as a diagram, and each way to get one wrong. */
import * as fc from 'fast-check'
import { expect } from 'vitest'

export interface Mark {
  readonly frame: number
  readonly mark: string
}

export const MINUTE = 60_000
export const HOUR = 60 * MINUTE
const DAY = 24 * HOUR

/** Each order of magnitude from a millisecond to a day is about as likely. */
export const anyTime = fc
  .constantFrom(5, 50, 1_000, MINUTE, 5 * MINUTE, HOUR, DAY)
  .chain((max) => fc.integer({ min: Math.ceil(max / 5), max }))

/** Returns `undefined` if the syntax cannot say it, because a marble falls into the frames that the group before it takes. */
export function diagramOf(marks: readonly Mark[]): string | undefined {
  let [diagram, free] = ['', 0]
  for (const frame of new Set(marks.map((each) => each.frame).sort((one, other) => one - other))) {
    if (frame < free) return undefined
    const group = marks.flatMap((each) => (each.frame === frame ? each.mark : [])).join('')
    const cell = group.length > 1 ? `(${group})` : group
    diagram += ` ${frame - free}ms ${cell}`
    free = frame + cell.length
  }
  return diagram
}

/** Returns the timelines that differ in one marble: another mark, another frame, one less, or one more. */
export function changesOf(marks: readonly Mark[], otherThan: (mark: string) => string, extra: Mark): Mark[][] {
  const changes = marks.flatMap(({ frame, mark }, index) => [
    marks.with(index, { frame, mark: otherThan(mark) }),
    marks.with(index, { frame: frame + 1, mark }),
    marks.with(index, { frame: frame - 1, mark }),
    marks.toSpliced(index, 1),
  ])
  return [...changes, [...marks, extra]]
}

/** The test must fail for its marbles, with a message that has no two equal lines. */
export async function expectToDiffer(test: Promise<void>, diagram: unknown): Promise<string> {
  const message = await test.then(
    () => `passes with the wrong diagram ${JSON.stringify(diagram)}`,
    (error: Error) => error.message,
  )
  expect(message).toMatch(/^marbles differ\n {2}expected .*\n {2}actual /)
  for (const [, expected, actual] of message.matchAll(/^ {2}expected (.*)\n {2}actual {3}(.*)$/gm))
    expect(actual).not.toBe(expected)
  return message
}
