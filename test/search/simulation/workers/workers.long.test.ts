import { expect, it } from 'vitest'
import { search } from '../simulator.ts'
import { WORKER_FAULTS } from './planted-faults.ts'

const SEEDS = { from: 1, seeds: 30, family: 'workers' } as const

it('30 pipelines that have only runWorker survive two troubles at once', async () => {
  const { broken, counts } = await search(SEEDS)
  // `npm run simulate -- --workers --seed N` shows both plays of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts['good messages'], counts.faults)).toBeGreaterThan(500)
  expect(counts['compared messages'] - counts['of them in an outage for all']).toBeGreaterThan(100)
})

it('under plain run, good messages of the same plays die, and a troubled key delays others', async () => {
  const { broken } = await search(SEEDS, WORKER_FAULTS['plain-run'])
  expect(broken['no good message dies']?.length).toBeGreaterThan(10)
  expect(broken['a troubled key delays no other']?.length).toBeGreaterThan(2)
})
