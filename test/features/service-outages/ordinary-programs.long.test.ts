/** Each of these programs goes wrong under fewer rules. `baseline.long.test.ts` has one more, and `until-empty.long.test.ts` another. */
import { flatMapPayload, mapPayload, mergeMap, pipe, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import {
  downUntil,
  FAILURES,
  HOUR,
  inHours,
  MINUTE,
  now,
  orders,
  paidStage,
  SECOND,
} from '../../support/service-outages/kit.ts'

const ATTEMPTS = { maxDeliveries: 25 }
const KEYS = { ...ATTEMPTS, perKey: {} }
const work = (ms: number, queue, ...steps) =>
  runWorker(pipe(queue.source(), ...steps), {
    signal: stopAt(ms),
    handleSignals: false,
    publishReports: false,
    ...quiet,
  })

it.each([
  ['with three keys', KEYS, (n) => `tenant ${n % 3}`],
  ['with fifty keys', KEYS, (n) => `tenant ${n % 50}`],
  ['without keys', ATTEMPTS, undefined],
])('three workers keep 0.8 of their rate beside a fourth that has lost its network, %s', async (_, options, keyOf) => {
  const plays: number[][] = []
  for (const broken of [[], [downUntil(HOUR)]])
    await inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 300, options, keyOf), downUntil(0)]
      const healthy = upTo(3).map(() => (each) => wait(2_500 + ((each.payload * 3_090) % 5_000)).then(() => call(each)))
      await Promise.all([...healthy, ...broken].map((each) => work(3 * MINUTE, queue, mergeMap(each, 4))))
      plays.push([...call.doneAt.values()])
    })
  const share = plays[1].filter((at) => at <= Math.max(...plays[0])).length / 300
  expect(share).toBeGreaterThan(0.8)
})

describe('healthy tenants beside calls that hang', () => {
  const step = { concurrency: 16, timeoutMs: 10 * SECOND }
  const files = (call) => [
    flatMapPayload(() => upTo(5), { resumable: true }),
    mapPayload((_, each) => call(each), step),
    mergeMap(() => {}, 2),
  ]

  it.each([
    ['30 tenants have a hanging file', 30, 30, files, 2 * SECOND],
    ['100 messages of 100 tenants hang', 100, 100, (call) => [mergeMap(call, step)], 15 * SECOND],
    ['100 messages of 10 tenants hang', 100, 10, (call) => [mergeMap(call, step)], 15 * SECOND],
    ['100 messages without a key hang', 100, 0, (call) => [mergeMap(call, step)], 15 * SECOND],
  ])('are served in time if %s', (_, count, tenants, stepsOf, withinMs) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, count, tenants ? KEYS : ATTEMPTS, (n) =>
        n < count ? `gone ${n % tenants}` : `well ${n % 7}`,
      )
      const [sentAt, waits] = [new Map<string, number>(), new Map<string, number>()]
      const call = async (each) =>
        sentAt.has(each.id)
          ? waits.set(each.id, now() - Number(sentAt.get(each.id))) && wait(100)
          : FAILURES.hangs(each)
      const working = work(16 * MINUTE, queue, ...stepsOf(call))
      for (const n of upTo(300)) await wait(3 * SECOND).then(() => sentAt.set(`${count + n}`, now()) && send(count + n))
      await working
      expect(waits.size).toBe(300)
      const all = [...waits.values()]
      // In the first minutes, each hanging message gets its first calls.
      expect(Math.max(...all.slice(100))).toBeLessThan(withinMs)
    }),
  )
})

it.each([2, 20, 200])(
  'a paid stage runs at most twice for each message of %i keys, before a service that is down',
  (keys) =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 200, KEYS, (n) => `tenant ${n % keys}`), paidStage()]
      const { acked } = await work(11 * MINUTE, queue, paid, mergeMap(downUntil(10 * MINUTE), 8))
      expect(acked).toBe(200)
      expect(paid.calls).toBeLessThanOrEqual(2 * 200)
    }),
)
