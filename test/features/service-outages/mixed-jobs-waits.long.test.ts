/** One queue has several kinds of jobs. While the service of one kind is down, the other kinds go on. */
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import {
  downUntil,
  FAILURES,
  HOUR,
  inHours,
  lastOf,
  MINUTE,
  orders,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

const work = (ms: number, queue, call) =>
  queue.runWorker(call, {
    concurrency: 16,
    outlastOutages: UNCLEAR,
    signal: stopAt(ms),
    handleSignals: false,
    ...quiet,
  })

describe.each([
  ['without keys', {}, undefined],
  ['of one tenant', { perKey: {} }, () => 'anna'],
  ['of ten tenants', { perKey: {} }, (n) => `tenant ${n % 10}`],
  ['of one tenant, without perKey', {}, () => 'anna'],
])('among the jobs %s', (_, options, keyOf) => {
  describe.each(['refuses connections', 'answers 500'])('while the mail server %s', (how) => {
    it.each([0, 15 * SECOND])('a PDF that comes %i ms after 200 mails starts within 5 s', (ms) =>
      inHours(async (helpers) => {
        const { queue, send } = await orders(helpers, 200, options, keyOf)
        const call = service(({ payload }) => payload < 200, FAILURES[how])
        void wait(ms).then(() => send(200))
        expect(await work(ms + 5 * SECOND, queue, call)).toMatchObject({ acked: 1, deadLettered: 0 })
      }),
    )
  })

  it('three workers do not each repeat the first call of a refused mail', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 200, options, keyOf), downUntil(HOUR)]
      await Promise.all(upTo(3).map(() => work(10 * SECOND, queue, call)))
      expect(call.failures).toBeLessThan(2 * 200)
    }))

  it('slow 500s share the lanes, and do not wait for each other', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 101, options, keyOf)
      const call = service(
        ({ payload }) => payload < 100,
        () => wait(SECOND).then(FAILURES['answers 500']),
      )
      expect(await work(30 * SECOND, queue, call)).toMatchObject({ acked: 1 })
    }))

  it('no PDF waits while half of the jobs are mails that are refused for minutes', () =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 0, options, keyOf)
      // Mails come in runs, so that a tenant often has five failures in a row.
      const call = service(({ payload }) => payload % 100 < 50)
      for (const n of upTo(200)) void wait(n * SECOND).then(() => send(n))
      expect(await work(201 * SECOND, queue, call)).toMatchObject({ acked: 100, deadLettered: 0 })
      expect(Math.max(...[...call.doneAt].map(([n, at]) => at - n * SECOND))).toBeLessThan(2 * SECOND)
    }))
})

it('each job gets its first call, although another call has failed during its claim', () =>
  inHours(async (helpers) => {
    const [{ queue }, called] = [await orders(helpers, 30, { latencies: { claim: { reply: 30 } } }), new Set()]
    await work(
      3 * SECOND,
      queue,
      ({ payload }) => called.add(payload) && wait(35).then(FAILURES['refuses connections']),
    )
    expect([...called]).toEqual(upTo(30))
  }))

it('a resume ends the waits of a key that is still open', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 10, { perKey: {} }, () => 'anna'), downUntil(2 * MINUTE)]
    void wait(2 * MINUTE).then(() => queue.resume({ key: 'anna' }))
    expect(await work(3 * MINUTE, queue, call)).toMatchObject({ acked: 10 })
    expect(lastOf(call)).toBeLessThan(2 * MINUTE + SECOND)
  }))
