/**
 * Says where the later release serves a program clearly worse. Each bound is a field of its own, so a kind that lets calls or instants
 * differ does not let them grow without limit.
 */
import type { Difference } from './differences.ts'
import type { Seen } from './play.ts'

/** Each bound has its figures, and the most that a figure may become. */
const BOUNDS = {
  moreDead: { of: ({ ends }) => [ends.filter((end) => end === 'dead').length], most: (n) => 1.25 * n + 1 },
  moreUnfinished: { of: ({ ends }) => [ends.filter((end) => end === 'unfinished').length], most: (n) => 1.25 * n },
  moreCalls: { of: ({ totals }) => [totals.paid], most: (n) => 1.25 * n + 16 },
  // A wait may grow by one backoff or one window of a short quota.
  longerWaits: { of: ({ totals }) => totals.waitsMs, most: (ms) => 1.5 * ms + 2_000 },
  // A program that has lost its order already cannot rely on it.
  lostOrder: { of: ({ totals }) => totals.overtaken, most: (n) => (n === 0 ? 0 : Infinity) },
} satisfies Record<string, { of(seen: Seen): readonly number[]; most(before: number): number }>

export type Bound = keyof typeof BOUNDS

export function exceededBounds(before: Seen, after: Seen): Difference[] {
  return Object.entries(BOUNDS).flatMap(([field, { of, most }]) => {
    const [earlier, later] = [of(before), of(after)]
    const at = earlier.findIndex((figure, index) => later[index] > most(figure))
    return at < 0 ? [] : { field, detail: `${field}: ${earlier[at]} before, ${later[at]} after` }
  })
}
