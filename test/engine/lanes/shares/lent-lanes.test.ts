import {
  batch,
  type Delivery,
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  outlastOutages,
  pipe,
  RetryAfter,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../../support/pipelines.ts'
import { now, paidStage, refused } from '../../../support/service-outages/kit.ts'
import { runFor, tenants } from '../../../support/shares/kit.ts'

const done = mergeMap(() => {}, 2)
/** Each has two lanes. */
const STEPS = {
  'a handler': (call) => mergeMap(call, 2),
  'a handler with prefetch': (call) => mergeMap(call, 2, { prefetch: 2 }),
  'a handler whose lanes can change': (call) => mergeMap(call, new rx.BehaviorSubject(2)),
  'a stage': (call) =>
    rx.pipe(
      mapPayload((_, delivery) => call(delivery), { concurrency: 2 }),
      done,
    ),
  'an async filter': (call) => rx.pipe(filter(call, { otherwise: 'ack' }), done),
  'a handler of batches by key': (call) =>
    rx.pipe(
      batch({ size: 1, withinMs: 10, by: ({ key }) => key }),
      mergeMap(([first]) => call(first), 2),
    ),
}
const ERRORS = { 'an outage': refused, 'a RetryAfter': () => new RetryAfter(3_000) }

/** A call takes 100 ms. It fails until `upAtMs`, except for the key "well". */
function service(errorOf: () => Error, upAtMs: number) {
  const seen = { running: 0, most: 0, ends: [] as { key: string | undefined; at: number }[] }
  const call = async ({ key }: Delivery<unknown>) => {
    seen.most = Math.max(seen.most, ++seen.running)
    await wait(100)
    seen.running -= 1
    if (key !== 'well' && now() < upAtMs) throw errorOf()
    return seen.ends.push({ key, at: now() }) > 0
  }
  return { call, seen }
}

const rowsOf = (queue, pay = paidStage()) =>
  pipe(
    queue.source(),
    outlastOutages(),
    flatMapPayload(() => upTo(2)),
    pay,
  )

describe.each(Object.entries(STEPS))('in %s', (_, stepOf) => {
  it.each(Object.entries(ERRORS))(
    'calls that wait out %s lend their lanes, and take one again to go on',
    (_, errorOf) =>
      marbles(async (helpers) => {
        const {
          queue,
          seen: { acks },
          send,
        } = await tenants(helpers)
        const [{ call, seen }, pay] = [service(errorOf, 500), paidStage()]
        await Promise.all([send('anna', 1), send('ben', 1)])
        void send('well', 20, 300)
        await runFor(9_000, pipe(rowsOf(queue, pay), stepOf(call)))
        expect(seen.ends[0].at).toBeLessThan(450)
        expect([seen.most, acks.length, pay.calls]).toEqual([2, 22, 44])
      }),
  )

  it('a stop releases the messages that have lent their lanes', () =>
    marbles(async (helpers) => {
      const { queue, send } = await tenants(helpers)
      await Promise.all([send('anna', 1), send('ben', 1)])
      await runFor(500, pipe(rowsOf(queue), stepOf(service(refused, Infinity).call)))
      expect([now(), (await queue.stats()).ready]).toEqual([500, 2])
    }))
})

it('an outage for all keys does not draw the backlog into the worker', () =>
  marbles(async (helpers) => {
    const { queue, seen, send } = await tenants(helpers)
    for (const key of upTo(100)) await send(`key${key}`, 1)
    await runFor(
      3_000,
      pipe(queue.source(), outlastOutages(), paidStage(4), mergeMap(service(refused, Infinity).call, 2)),
    )
    // The lanes of both steps, and ten loans.
    expect(seen.mostClaims).toBeLessThanOrEqual(4 + 2 + 10)
  }))

it('a stage without a concurrency lends its lanes too, if more keys wait than it runs at once', () =>
  marbles(async (helpers) => {
    const { queue, send } = await tenants(helpers)
    const { call, seen } = service(() => new RetryAfter(3_000, { inPlace: true }), Infinity)
    for (const key of upTo(10)) await send(`key${key}`, 1)
    void send('well', 1, 300)
    await runFor(
      500,
      pipe(
        queue.source(),
        mapPayload((_, delivery) => call(delivery), {}),
        done,
      ),
    )
    expect(seen.ends).toEqual([{ key: 'well', at: 400 }])
  }))
