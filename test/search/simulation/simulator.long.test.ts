import { expect, it } from 'vitest'
import { testFamilies } from './families.ts'
import { OUTAGE_FAULTS } from './outages/planted-faults.ts'
import { record, replay } from './simulator.ts'

testFamilies(1 / 3)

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
