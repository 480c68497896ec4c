import { expect, it } from 'vitest'
import { scaled } from '../../../support/scale.ts'
import { search } from '../simulator.ts'

it('the first 100 pipelines that change their rows in place save each row right, and undo no write of other code', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(100), family: 'changes' })
  // `npm run simulate -- --changes --seed N` shows the record of a seed.
  expect(broken).toEqual({})
  expect(counts['changes in failed calls']).toBeGreaterThan(300)
  expect(counts['writes of other code']).toBeGreaterThan(1_000)
})
