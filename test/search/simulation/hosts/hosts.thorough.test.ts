import { expect, it } from 'vitest'
import { scaled } from '../../../support/scale.js'
import { search } from '../simulator.js'

it("in 20 plays with a broken host or a bad deploy, good jobs die only without the manual's advice", async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(20), family: 'hosts' })
  // `npm run simulate -- --hosts --seed N` shows the findings of a seed.
  expect(broken).toEqual({})
  expect(counts['good jobs with advice']).toBeGreaterThan(20_000)
  expect(counts['dead without advice']).toBeGreaterThan(counts['good jobs without advice'] / 2)
})
