/** A service that restarts finishes its open calls, and answers 502 to new ones. Those successes blame no message. */
import { drain, flatMapPayload, mergeMap, outlastOutages, pipe } from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import {
  badGateway,
  inHours,
  MINUTE,
  now,
  orders,
  restartingAfter,
  runFor,
  SECOND,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

const work = (queue, call, concurrency: number) =>
  queue.runWorker(call, {
    concurrency,
    outlastOutages: UNCLEAR,
    signal: stopAt(30 * SECOND),
    handleSignals: false,
    ...quiet,
  })

describe('a service restarts', () => {
  it('and no message dies, although all calls have begun in the same instant', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 9)
      expect(await work(queue, restartingAfter(5), 9)).toMatchObject({ acked: 9, deadLettered: 0 })
    }))

  it('and no message dies, although a newer call has overtaken a slow one on its way', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 9), restartingAfter(6)]
      const summary = await work(queue, ({ payload }) => wait(payload === 2 ? 9 : 1).then(call), 9)
      expect(summary).toMatchObject({ acked: 9, deadLettered: 0 })
    }))

  it('and no row is set aside', () =>
    inHours(async (helpers) => {
      const [{ queue }, to] = [await orders(helpers, 1, { maxDeliveries: 5 }), helpers.testQueue('')]
      const rows = flatMapPayload(() => upTo(9), { resumable: true, setAside: { to } })
      const flow = pipe(queue.source(), outlastOutages(), rows, mergeMap(restartingAfter(5), 9))
      const { acked } = await runFor(MINUTE, flow)
      expect([acked, to.inspect().stats.ready]).toEqual([1, 0])
    }))
})

describe('a bad message among nine that begin together', () => {
  const failing =
    (bad: number) =>
    ({ payload }) =>
      payload === bad ? wait(20).then(badGateway) : wait(300)

  it('dies if the last of their calls succeeds', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 9)
      expect(await work(queue, failing(7), 9)).toMatchObject({ acked: 8, deadLettered: 1 })
    }))

  it('dies after the next success if its own call was the last', () =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 9)
      const working = work(queue, failing(8), 9)
      await wait(10 * SECOND)
      expect(await queue.stats()).toMatchObject({ dead: 0 })
      await send(9)
      expect(await working).toMatchObject({ acked: 9, deadLettered: 1 })
    }))

  it.each([
    [
      'its source',
      (queue, call) => runFor(MINUTE, pipe(queue.source({ until: 'idle' }), outlastOutages(UNCLEAR), call)),
    ],
    ['drain', (queue, call) => drain(pipe(queue.source(), outlastOutages(UNCLEAR), call), { until: 'idle', ...quiet })],
  ])('does not keep a script alive that has `until` in %s', (_, script) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 9)
      expect(await script(queue, mergeMap(failing(8), 9))).toMatchObject({ acked: 8, deadLettered: 1 })
      expect(now()).toBeLessThan(5 * SECOND)
    }),
  )
})
