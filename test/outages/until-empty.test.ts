/** A source with `until: 'empty'` in an outage: a cron job must end, and a backfill must finish. */
import { mergeMap, pipe, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, wait } from '../support/pipelines.js'
import { downUntil, FAILURES, inHours, MINUTE, now, orders, SECOND, service } from './kit.js'

async function runOnce(queue, call) {
  const began = now()
  const flow = pipe(queue.source({ until: 'empty' }), mergeMap(call, 8))
  const summary = await runWorker(flow, { signal: stopAt(5 * MINUTE), ...quiet })
  return { ...summary, ms: now() - began }
}

describe.each(['refuses connections', 'answers 500'])('a cron job whose tenant %s', (how) => {
  it.each([0, 30])('ends in each run, beside %i healthy messages', (healthy) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 40 + healthy, { perKey: {} }, (n) => (n < 40 ? 'gone' : 'well'))
      const call = service(({ key }) => key === 'gone', FAILURES[how])
      for (const acked of [healthy, 0]) {
        const run = await runOnce(queue, call)
        expect(run).toMatchObject({ acked, deadLettered: 0 })
        expect(run.ms).toBeLessThan(2 * SECOND)
        await wait(10 * MINUTE)
      }
      expect(await runOnce(queue, downUntil(0))).toMatchObject({ acked: 40 })
    }),
  )
})

it.each([
  ['without perKey', {}, () => 'gone'],
  ['with a key for each message', { perKey: {} }, String],
])('a cron job %s leaves even a large backlog', { tags: 'slow' }, (_, options, keyOf) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 250, options, keyOf)
    expect((await runOnce(queue, downUntil(10 * MINUTE))).ms).toBeLessThan(30 * SECOND)
  }),
)

it('resume({ key }) ends the waits that a cron job has left', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 40, { perKey: {} }, () => 'acme')
    await runOnce(queue, downUntil(MINUTE))
    await queue.resume({ key: 'acme' })
    expect(await runOnce(queue, downUntil(0))).toMatchObject({ acked: 40 })
  }))

it.each([0, 1, 20, 200])('a backfill with %i keys waits out an outage, and leaves nothing', { tags: 'slow' }, (keys) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 600, { perKey: {} }, keys > 0 ? (n) => `k${n % keys}` : undefined)
    const { acked, ms } = await runOnce(queue, downUntil(3 * MINUTE))
    expect(acked).toBe(600)
    expect(ms).toBeLessThan(4 * MINUTE + 10 * SECOND)
  }),
)
