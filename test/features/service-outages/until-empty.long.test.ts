/** A source with `until: 'empty'` in an outage: a cron job must end, and a backfill must finish. */
import { mergeMap, pipe, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, wait } from '../../support/pipelines.ts'
import {
  downUntil,
  FAILURES,
  HOUR,
  inHours,
  MINUTE,
  now,
  orders,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

async function runOnce(queue, call) {
  const began = now()
  const flow = pipe(queue.source({ until: 'empty' }), mergeMap(call, 8))
  const summary = await runWorker(flow, { outlastOutages: UNCLEAR, signal: stopAt(9 * MINUTE), ...quiet })
  return { ...summary, ms: now() - began }
}

describe.each(['refuses connections', 'answers 500'])('a cron job whose tenant %s', (how) => {
  it.each([0, 30])('waits only in its first run, beside %i healthy messages', (healthy) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 40 + healthy, { perKey: {} }, (n) => (n < 40 ? 'gone' : 'well'))
      const call = service(({ key }) => key === 'gone', FAILURES[how])
      const first = await runOnce(queue, call)
      expect(first).toMatchObject({ acked: healthy, deadLettered: 0 })
      expect(first.ms).toBeLessThan(6 * MINUTE)
      await wait(10 * MINUTE)
      expect((await runOnce(queue, call)).ms).toBeLessThan(2 * SECOND)
      await queue.resume({ key: 'gone' })
      expect(await runOnce(queue, downUntil(0))).toMatchObject({ acked: 40 })
    }),
  )
})

it.each([
  ['without perKey', 600, 30, {}, () => 'gone'],
  ['with a key for each message', 250, 30, { perKey: {} }, String],
  ['with a key for each message', 600, 90, { perKey: {} }, String],
])('a cron job %s leaves %i messages within %i s', (_, count, seconds, options, keyOf) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, count, options, keyOf)
    expect((await runOnce(queue, downUntil(HOUR))).ms).toBeLessThan(seconds * SECOND)
  }),
)

it.each([
  { count: 200, keys: 0, minutes: 3 },
  { count: 100, keys: 4, minutes: 3 },
  { count: 600, keys: 200, minutes: 3 },
  { count: 600, keys: 4, minutes: 7 },
])(
  'a backfill of $count messages with $keys keys finishes after an outage of $minutes minutes',
  ({ count, keys, minutes }) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, count, { perKey: {} }, keys > 0 ? (n) => `k${n % keys}` : undefined)
      const { acked, ms } = await runOnce(queue, downUntil(minutes * MINUTE))
      expect(acked).toBe(count)
      expect(ms).toBeLessThan(minutes * MINUTE + 70 * SECOND)
    }),
)

it('a backfill finishes if half of its keys are down for a moment', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 120, { perKey: {} }, (n) => `k${n % 4}`)
    const call = service(({ payload }) => payload % 2 === 0 && now() < 20 * SECOND)
    expect(await runOnce(queue, call)).toMatchObject({ acked: 120 })
  }))
