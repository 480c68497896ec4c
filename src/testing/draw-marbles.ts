/**
 * Renders timelines as RxJS marble strings, aligned so that the same frame is in the same column of each.
 * `explain-marbles.ts` uses it to show the expected and the actual diagram of a failed test.
 */

export interface Marble {
  readonly frame: number
  /** One character, such as `a`, `|` or `^`. */
  readonly mark: string
}

/** The longest pause that is drawn as dashes. A longer one is written as a duration, such as `500ms`. */
const MAX_DASHES = 20

export function drawMarbles(timelines: readonly (readonly Marble[])[]): string[] {
  const frames = [...new Set(timelines.flat().map(({ frame }) => frame))].sort((one, other) => one - other)
  let rows = timelines.map(() => ({ drawn: '', pause: '' }))
  let nextFrame = 0
  for (const frame of frames) {
    const cells = timelines.map((marbles) => cellOf(marbles, frame))
    const width = Math.max(...cells.map(({ length }) => length))
    const gap = drawPause(frame - nextFrame)
    // A pause is drawn only when a marble follows it, so that each row ends with its last marble.
    rows = rows.map(({ drawn, pause }, index) => {
      const cell = cells[index] ?? ''
      const rest = '-'.repeat(width - cell.length)
      return cell ? { drawn: drawn + pause + gap + cell, pause: rest } : { drawn, pause: pause + gap + rest }
    })
    // In RxJS, a group such as `(ab)` takes one frame for each of its four characters.
    nextFrame = Math.max(nextFrame, frame) + width
  }
  return rows.map(({ drawn }) => drawn || '-')
}

function cellOf(marbles: readonly Marble[], frame: number): string {
  const marks = marbles.flatMap((marble) => (marble.frame === frame ? marble.mark : [])).join('')
  return marks.length > 1 ? `(${marks})` : marks
}

function drawPause(frames: number): string {
  if (frames <= 0) return ''
  return frames > MAX_DASHES || !Number.isInteger(frames) ? ` ${frames}ms ` : '-'.repeat(frames)
}
