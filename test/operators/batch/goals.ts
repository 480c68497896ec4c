/** The table of decision 0056: how many calls 1,000 rows may cost. */
import { expect, it } from 'vitest'
import { has, playBadRows, playCrashes, type Worker } from './plays.ts'

/** Rare bad rows need many batches for a steady mean. */
const GOALS = [
  { name: 'one row in 1,000 is bad', rows: 20_000, share: 0.001, calls: { 1000: 20, 100: 25, 10: 110 } },
  { name: 'one row in 100 is bad', rows: 5_000, share: 0.01, calls: { 1000: 130, 100: 130, 10: 170 } },
  { name: 'one row in 10 is bad', rows: 3_000, share: 0.1, calls: { 1000: 620, 100: 640, 10: 620 } },
  { name: 'all rows are bad', rows: 1_000, share: 1, calls: { 1000: 1_010, 100: 1_040, 10: 1_200 } },
  {
    name: 'one row in 100 fails 25 attempts',
    rows: 2_000,
    share: 0.01,
    isRetried: true,
    calls: { 1000: 450, 100: 450, 10: 490 },
  },
]
const CALLS_WITH_A_CRASH = { 1000: 100, 100: 100, 10: 120 }

export function testGoals(worker: Required<Worker>): void {
  it.each(GOALS)('saves the good rows in few calls if $name', async ({ calls, ...rows }) => {
    const result = await playBadRows(worker, rows)
    expect(result.unsaved).toBe(0)
    expect(result.goodRowsRetried).toBe(0)
    expect(result.mostRunsOfGoodRow).toBeLessThanOrEqual(6)
    expect(result.callsPer1000).toBeLessThanOrEqual(calls[worker.size])
  })

  it('finds the row that crashes its process in few calls', async () => {
    const result = await playCrashes(worker, has(500))
    expect(result.dead).toEqual([500])
    expect(result.acked).toBe(999)
    expect(result.calls).toBeLessThanOrEqual(CALLS_WITH_A_CRASH[worker.size])
  })

  it.each([1_000, 60_000])('loses ten rows at most to twenty crashes that are %i ms apart', async (restartMs) => {
    const result = await playCrashes(worker, (_, soFar) => soFar < 20, { restartMs })
    expect(result.crashes).toBe(20)
    expect(result.dead.length).toBeLessThanOrEqual(10)
    expect(result.acked + result.dead.length).toBe(1_000)
  })
}
