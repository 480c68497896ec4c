import { expect, it } from 'vitest'
import { bundled } from '../../../support/bundled.ts'
import { Child } from '../../../support/child.ts'
import { expectOrdersToOutlast } from './orders.real-time.ts'
import { HOUR, MINUTE } from './shop.ts'

const program = await bundled(new URL('children/backlog.ts', import.meta.url))
const LONG = { timeout: 20 * MINUTE }

function playBacklog(runs: number) {
  type Result = Record<'done' | 'workerBytes' | 'callsPerRun' | 'lateMin', number>
  return new Child<Result>(program, [runs, HOUR].map(String), [process.execPath, '--expose-gc']).hear()
}

it('60 orders outlast two real minutes, a deploy and a kill, on each store', LONG, () =>
  expectOrdersToOutlast(2 * MINUTE),
)

it('10,000 runs outlast an hour, and their worker needs no more heap than for 1,000', LONG, async () => {
  const [few, many] = [await playBacklog(1_000), await playBacklog(10_000)]
  expect(many.done).toBe(10_000)
  expect(many.callsPerRun).toBeLessThan(40)
  expect(many.lateMin).toBeLessThan(15)
  expect(many.workerBytes).toBeLessThan(1.2 * few.workerBytes)
})
