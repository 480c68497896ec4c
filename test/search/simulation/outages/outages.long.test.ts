import { expect, it } from 'vitest'
import { search } from '../simulator.ts'
import { OUTAGE_FAULTS } from './planted-faults.ts'

const SEEDS = { from: 31, seeds: 30, family: 'outages' } as const

it('30 plays with outages, deploys and poison break no rule', async () => {
  const { broken, counts } = await search(SEEDS)
  // `npm run simulate -- --outages --seed N` shows the record of a seed.
  expect(broken).toEqual({})
  expect(counts['good messages']).toBeGreaterThan(500)
  expect(counts['messages of ordinary poison']).toBeGreaterThan(0)
  expect(counts['plays with poison that looks like an outage']).toBeGreaterThan(0)
  expect(counts['plays with one tenant down']).toBeGreaterThan(0)
})

it('without outlastOutages, the same plays make dead letters of many good messages', async () => {
  const { counts } = await search(SEEDS, OUTAGE_FAULTS['no-outlast-outages'])
  expect(counts['of them dead']).toBeGreaterThan(counts['good messages'] / 5)
})
