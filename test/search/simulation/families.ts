import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { search } from './simulator.ts'

/** Each family of seeds, with its flag, its number of seeds, and what those must have played at least. */
const FAMILIES = [
  { family: 'queues', flag: '', seeds: 300, least: { claims: 300, faults: 300 } },
  { family: 'programs', flag: '--programs ', seeds: 300, least: { effects: 300, faults: 300 } },
  { family: 'turns', flag: '--turns ', seeds: 60, least: { effects: 60, faults: 60 } },
  {
    family: 'pipelines',
    flag: '--pipelines ',
    seeds: 300,
    least: {
      calls: 300,
      faults: 150,
      'pipelines whose reports had to name a clear bottleneck': 15,
      'parts that a later delivery had to skip': 20,
      'rows set aside': 20,
    },
  },
  { family: 'services', flag: '--services ', seeds: 105, least: { calls: 105, faults: 52 } },
  { family: 'isolation', flag: '--isolation ', seeds: 105, least: { faults: 105 } },
] as const

/** The long tests play the first third of each family's seeds, and the release check plays all. */
export function testFamilies(share: number): void {
  const rows = FAMILIES.map((row) => ({ ...row, seeds: scaled(Math.round(share * row.seeds)) }))
  it.each(rows)('the first $seeds seeds of $family break no rule', async ({ family, flag, seeds, least }) => {
    const { broken, counts } = await search({ from: 1, seeds, family })
    expect(broken, `npm run simulate -- ${flag}--seed N shows a seed`).toEqual({})
    for (const [name, count] of Object.entries(least)) expect(counts[name], name).toBeGreaterThan(share * count)
  })
}
