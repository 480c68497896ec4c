import { expect, it } from 'vitest'
import { search } from './simulator.ts'

/** `simulator.long.test.ts` plays the seeds before this one. */
const FROM = 301

it.each(['queues', 'programs', 'pipelines', 'isolation'] as const)('ten seeds for %s break no rule', async (family) => {
  const { broken, counts } = await search({ from: FROM, seeds: 10, family })
  // `npm run simulate -- --seed N` shows the history of a seed, with a flag such as `--pipelines` for its family.
  expect(broken).toEqual({})
  expect(counts.faults).toBeGreaterThan(0)
})
