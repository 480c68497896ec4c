import { expect, it } from 'vitest'
import { scaled } from '../../../support/scale.ts'
import { WAY_NAMES } from '../../../support/service-outages/ways.ts'
import { search } from '../simulator.ts'

/** These seeds have each way, each trouble, and one bad deploy of 36 hours. */
const SEEDS = { from: 42, seeds: scaled(12), family: 'hosts' } as const

it('in 12 plays with a broken host, a bad deploy or failing tenants, no good job dies or waits', async () => {
  const { broken, counts } = await search(SEEDS)
  // `npm run simulate -- --hosts --seed N` shows the findings of a seed.
  expect(broken).toEqual({})
  expect(counts['good jobs']).toBeGreaterThan(3_000)
  for (const way of WAY_NAMES) expect(counts[`plays under ${way}`], way).toBeGreaterThan(0)
})

it('with five attempts, the same plays make dead letters of many good jobs', async () => {
  const fiveAttempts = {
    file: 'src/contract/settings/settings.ts',
    changes: { 'maxDeliveries: 25': 'maxDeliveries: 5' },
  }
  const { counts } = await search({ ...SEEDS, seeds: 3 }, { ...fiveAttempts, rule: 'each good job gets done' })
  expect(counts['of them dead']).toBeGreaterThan(50)
})
