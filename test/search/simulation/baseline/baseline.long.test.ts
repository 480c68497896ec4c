import { expect, it } from 'vitest'
import { judge, verdictOf } from './judge.ts'

it.each([
  ['better', 'a backlog after minutes of 503s', 2014],
  ['better', 'a newsletter and other jobs of its tenants', 2185],
  ['same', 'healthy jobs behind a run of 500s of their tenant', 2118],
])('runWorker gets the verdict "%s" beside plain retries for %s', async (verdict, _, seed) => {
  const [draw] = await judge([seed])
  // `npm run simulate -- --baseline --seed N` shows the service and its figures.
  expect([verdictOf(draw), draw.runWorker.unfinished]).toEqual([verdict, 0])
})

it('an import with keys catches up within ten minutes after an hour of 502s', async () => {
  const [{ runWorker }] = await judge([2027])
  expect(runWorker.catchUp).toBeLessThan(600)
})
