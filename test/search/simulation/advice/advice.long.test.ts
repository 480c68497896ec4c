import { expect, it } from 'vitest'
import { search } from '../simulator.ts'

it('the advice for the first 80 pipelines nearly always raises their rate, and lowers none', async () => {
  const { broken, counts, trials } = await search({ from: 1, seeds: 80, family: 'advice' })
  // `npm run simulate -- --advice --seed N` shows the reports before and after the change.
  expect(broken).toEqual({})
  const raised = Object.values(trials).flatMap((each) => each.raised)
  expect(raised.length / counts['with advice']).toBeGreaterThan(0.9)
  // A report that never advises would never be wrong.
  expect(raised.length).toBeGreaterThan(35)
  expect(Object.keys(trials).length).toBeGreaterThan(5)
})

it('the advice for ten later pipelines raises their rate, and lowers none', async () => {
  const { broken, trials } = await search({ from: 301, seeds: 10, family: 'advice' })
  expect(broken).toEqual({})
  expect(Object.values(trials).flatMap(({ raised }) => raised).length).toBeGreaterThan(2)
})
