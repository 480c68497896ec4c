import { expect, it } from 'vitest'
import { scaled } from '../../../support/scale.ts'
import { search } from '../simulator.ts'

it('the first 200 imports with ordinary mistakes break no rule', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(200), family: 'imports' })
  // `npm run simulate -- --imports --seed N` shows the record of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts['acked files'], counts['rows set aside'], counts.faults)).toBeGreaterThan(150)
  // Excuses that fit most imports would hide each loss.
  const harmed = Object.entries(counts).filter(([name]) => name.startsWith('harmed'))
  expect(harmed.reduce((sum, [, count]) => sum + count, 0)).toBeLessThan(scaled(200) / 8)
})
