import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { OUTAGE_FAULTS } from './outages/planted-faults.ts'
import { record, replay, search } from './simulator.ts'

it('the first 300 seeds of the simulator break no rule', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(300) })
  // `npm run simulate -- --seed N` shows the history of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts.claims, counts.faults)).toBeGreaterThan(300)
})

it('the first 300 generated programs break no rule', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(300), family: 'programs' })
  // `npm run simulate -- --programs --seed N` shows the program of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts.effects, counts.faults)).toBeGreaterThan(300)
})

it('the first 60 generated programs with limits break no rule', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(60), family: 'turns' })
  expect(broken).toEqual({})
  expect(Math.min(counts.effects, counts.faults)).toBeGreaterThan(60)
})

it('the first 300 generated pipelines break no rule', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(300), family: 'pipelines' })
  // `npm run simulate -- --pipelines --seed N` shows the pipeline of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts.calls, 2 * counts.faults)).toBeGreaterThan(300)
  expect(counts['pipelines whose reports had to name a clear bottleneck']).toBeGreaterThan(15)
  expect(Math.min(counts['parts that a later delivery had to skip'], counts['rows set aside'])).toBeGreaterThan(20)
})

it('the first 100 of these pipelines break no rule under runWorker', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(100), family: 'services' })
  // `npm run simulate -- --services --seed N` shows the pipeline of a seed.
  expect(broken).toEqual({})
  expect(Math.min(counts.calls, 2 * counts.faults)).toBeGreaterThan(100)
})

it('in the first 100 pipelines for many tenants, a troubled key harms no other', async () => {
  const { broken, counts } = await search({ from: 1, seeds: scaled(100), family: 'isolation' })
  // `npm run simulate -- --isolation --seed N` shows both plays of a seed.
  expect(broken).toEqual({})
  expect(counts.faults).toBeGreaterThan(100)
})

it('the record of an outage stays the same from run to run, and changes with a wait', async () => {
  const order = { seeds: [1, 2, 4], family: 'outages', isBaseline: false } as const
  const [first, second, changed] = await Promise.all([
    record(order),
    record(order),
    record(order, OUTAGE_FAULTS['rare-probes']),
  ])
  expect(second).toEqual(first)
  expect(changed).not.toEqual(first)
})

it.each(['queues', 'programs', 'pipelines'] as const)('a seed for %s replays exactly', async (family) => {
  const [first, second] = await Promise.all([1, 2].map(() => replay({ seed: 6, shrinks: false, family })))
  expect(first?.lines.length).toBeGreaterThan(family === 'queues' ? 100 : 10)
  expect(second).toEqual(first)
})
