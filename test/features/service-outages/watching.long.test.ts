/** A worker says which step waits for a service, and an operator can end the wait. */
import { mergeMap, outlastOutages } from 'millrace'
import { expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { outageOf } from '../../../src/engine/store/stored-wait.ts'
import { wait } from '../../support/pipelines.ts'
import {
  downUntil,
  HOUR,
  inHours,
  lastOf,
  MINUTE,
  now,
  orders,
  paidStage,
  runFor,
  SECOND,
} from '../../support/service-outages/kit.ts'

const PLACES = [
  ['its store', () => []],
  ['a lane', () => [paidStage()]],
] as const
const shipping = (queue, upstream, call) =>
  queue.source().pipe(outlastOutages(), ...upstream(), mergeMap(call, 8, { name: 'ship' }))

it.each(PLACES)('the report, the warning and the log say who waits in %s', (_, upstream) =>
  inHours(async (helpers) => {
    const [{ queue, seen }, reports] = [await orders(helpers, 1), []]
    const working = runFor(7 * MINUTE, shipping(queue, upstream, downUntil(5 * MINUTE)), {
      onReport: (report) => reports.push(report),
    })
    await wait(4 * MINUTE)
    const outage = { step: 'ship', since: expect.closeTo(0, -3.5), error: expect.stringContaining('fetch failed') }
    expect(reports.at(-1).details.at(-1).outage).toEqual({ ...outage, id: '0' })
    expect(reports.at(-1).bottleneck.sentence).toContain('outage in "ship"')
    const state = upstream().length > 0 ? 'claimed' : 'delayed'
    const { items } = await onDriver(queue.backend, queue.name, (driver) => driver.list(state, { limit: 1 }))
    expect([outageOf(items[0]), items[0].log.length]).toEqual([{ ...outage, loggedAt: expect.any(Number) }, 1])
    await working
    expect([reports.at(-1).details.at(-1).outage, [...new Set(seen.warnings)]]).toEqual([
      undefined,
      ['MILLRACE_OUTAGE'],
    ])
  }),
)

/** Returns when a probe has just failed, so that the next is half a minute away. The service is up from then on. */
async function afterLateProbe(call, state): Promise<void> {
  await wait(5 * MINUTE)
  for (const before = call.failures; call.failures === before;) await wait(100)
  await wait(SECOND)
  state.isDown = false
}

async function play(helpers, count, upstream, verb, ...keys) {
  const [{ queue }, state] = [await orders(helpers, count, ...keys), { isDown: true }]
  const call = Object.assign((each) => (state.isDown ? down : up)(each), { failures: 0 })
  const [up, down] = [downUntil(0), downUntil(Number.POSITIVE_INFINITY)]
  const working = runFor(7 * MINUTE, shipping(queue, upstream, call))
  await afterLateProbe(down, state)
  const askedAt = now()
  await verb(queue)
  return { summary: await working, tookMs: lastOf(up) - askedAt }
}

it.each(PLACES)('retry() ends the wait of a message in %s', (_, upstream) =>
  inHours(async (helpers) => {
    const { summary, tookMs } = await play(helpers, 1, upstream, (queue) => queue.retry('0'))
    expect([summary.acked, tookMs < SECOND]).toEqual([1, true])
  }),
)

it.each(PLACES)('cancel() gives up a message that waits in %s', (_, upstream) =>
  inHours(async (helpers) => {
    const { summary, tookMs } = await play(helpers, 1, upstream, (queue) => queue.cancel('0'))
    expect([summary.acked, tookMs]).toEqual([0, Number.NEGATIVE_INFINITY])
  }),
)

it.each(PLACES)('resume({ key }) ends the waits of a key whose messages wait in %s', (_, upstream) =>
  inHours(async (helpers) => {
    let acked = 0
    const resume = async (queue) => {
      await queue.resume({ key: 'anna' })
      await wait(3 * SECOND)
      acked = queue.inspect().stats.ackedTotal
    }
    await play(helpers, 200, upstream, resume, { perKey: {} }, () => 'anna')
    expect(acked).toBe(200)
  }),
)

it('onFailure learns that a failure is an outage, and since when, also after a deploy', () =>
  inHours(async (helpers) => {
    const [{ queue }, failures] = [await orders(helpers, 1), []]
    const options = { onFailure: (failure) => failures.push(failure) }
    await wait(MINUTE)
    for (const call of [downUntil(HOUR), downUntil(HOUR), () => JSON.parse('{')])
      await runFor(
        MINUTE,
        shipping(queue, () => [], call),
        options,
      )
    expect(failures.pop()).not.toHaveProperty('outage')
    expect(new Set(failures.map(({ outage }) => outage.since))).toEqual(new Set([MINUTE + 10]))
  }))
