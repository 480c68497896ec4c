import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { search } from './simulator.ts'

/** Each family of seeds, with its flag, the seeds of one round, and what a round must have played at least. */
const FAMILIES = [
  { family: 'queues', flag: '', seeds: 100, least: { claims: 100, faults: 100 } },
  { family: 'programs', flag: '--programs ', seeds: 100, least: { effects: 100, faults: 100 } },
  { family: 'turns', flag: '--turns ', seeds: 20, least: { effects: 20, faults: 20 } },
  {
    family: 'pipelines',
    flag: '--pipelines ',
    seeds: 100,
    least: {
      calls: 100,
      faults: 50,
      'pipelines whose reports had to name a clear bottleneck': 4,
      'parts that a later delivery had to skip': 6,
      'rows set aside': 6,
    },
  },
  { family: 'services', flag: '--services ', seeds: 35, least: { calls: 35, faults: 17 } },
  { family: 'isolation', flag: '--isolation ', seeds: 35, least: { faults: 35 } },
] as const

/** The long tests play the first round of seeds, and the release check the next two. */
export function testRound(round: number): void {
  it.each(FAMILIES)(`in round ${round + 1}, $seeds seeds of $family break no rule`, async (row) => {
    const seeds = scaled(row.seeds)
    const { broken, counts } = await search({ from: 1 + round * seeds, seeds, family: row.family })
    expect(broken, `npm run simulate -- ${row.flag}--seed N shows a seed`).toEqual({})
    for (const [name, least] of Object.entries(row.least)) expect(counts[name], name).toBeGreaterThan(least)
  })
}
