import { expect, it } from 'vitest'
import { judge } from './judge.ts'
import { loadsNamed } from './named-loads.ts'

/** The other loads take long, and `test/features/service-outages` has their rules in small. */
const LOADS = [
  ...loadsNamed([
    'webhooks',
    'full-keys',
    'pile-up',
    'deploy',
    'tenfold-500',
    'gateway',
    'herd',
    'ttl',
    'max-wait',
    'dead-host',
  ]),
  ...loadsNamed(['import', 'kills', 'dead-row']),
]

it.each(LOADS)('a large service breaks no rule under the load "%s"', async (_name, load) => {
  const { violations, periods } = await judge(load)
  // `npm run simulate -- --scale NAME` shows the figures of a load.
  expect(violations).toEqual([])
  expect(periods[0].failed).toBeGreaterThan(0)
})
