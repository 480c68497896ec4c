/** A short outage spends no daily quota, and does not make `'dropOldest'` refuse messages. A roomy limit slows no job. */
import { mergeMap, pipe, rateLimit, runWorker } from 'millrace'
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
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

const DAILY = { limit: 400, perMs: 24 * HOUR }
const BURST = { ...DAILY, burst: 400 }

const work = (ms: number, source, call, ...limits) =>
  runWorker(pipe(source, ...limits, mergeMap(call, 8)), {
    outlastOutages: UNCLEAR,
    signal: stopAt(ms),
    handleSignals: false,
    ...quiet,
  })

describe.each(['refuses connections', 'answers 500'])('while the service %s', (how) => {
  it.each([
    ['rate', { rate: DAILY }, undefined, () => []],
    ['rate of eight tenants', { rate: DAILY, perKey: {} }, (n) => `tenant ${n % 8}`, () => []],
    ['burst of a rateLimit', {}, undefined, () => [rateLimit(BURST)]],
    [
      'burst of a rateLimit for each key',
      { perKey: {} },
      () => 'anna',
      () => [rateLimit({ ...BURST, by: (d) => d.key })],
    ],
  ])('the daily %s is not spent', (_, options, keyOf, limitsOf) =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 200, options, keyOf), downUntil(30 * SECOND, FAILURES[how])]
      expect(await work(MINUTE, queue.source(), call, ...limitsOf())).toMatchObject({ acked: 200 })
    }),
  )

  it('dropOldest accepts each new message, and the newest ones survive', () =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 0, { limits: { maxLength: 50, whenFull: 'dropOldest' } })
      const call = downUntil(MINUTE, FAILURES[how])
      const working = work(2 * MINUTE, queue.source(), call)
      for (const n of upTo(120)) await send(n).then(() => wait(500))
      await working
      expect([...call.doneAt.keys()]).toEqual(expect.arrayContaining(upTo(120).slice(-10)))
    }))

  it.each([
    ['20 failing jobs under a daily rate', 20, { rate: DAILY }, []],
    ['100 failing jobs under a rate for each minute', 100, { rate: { limit: 1_000, perMs: MINUTE } }, []],
    ['100 failing jobs under a small burst', 100, {}, [rateLimit({ limit: 360_000, perMs: HOUR, burst: 50 })]],
  ])('a healthy job behind %s starts within 3 s', (_, failing, options, limits) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, failing + 1, options)
      const call = service(({ payload }) => payload < failing, FAILURES[how])
      expect(await work(3 * SECOND, queue.source(), call, ...limits)).toMatchObject({ acked: 1 })
    }),
  )

  it('a cron job under a daily rate leaves 40 messages to its next run', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 40, { rate: DAILY })
      await work(5 * MINUTE, queue.source({ until: 'empty' }), downUntil(HOUR, FAILURES[how]))
      expect(now()).toBeLessThan(25 * SECOND)
    }))
})

it('a backfill under a daily rate finishes after refused connections', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 200, { rate: DAILY })
    expect(await work(MINUTE, queue.source({ until: 'empty' }), downUntil(30 * SECOND))).toMatchObject({ acked: 200 })
  }))

describe('bad messages that get a 500 hold up no healthy job', () => {
  const AMPLE = { limit: 10_000, perMs: HOUR }
  const DROPPING = { maxLength: 100, whenFull: 'dropOldest' }

  it.each([
    ['under dropOldest', { limits: DROPPING }, []],
    ['under dropOldest with keys', { limits: DROPPING, perKey: {} }, []],
    ['under an ample rate', { rate: AMPLE }, []],
    ['under an ample rate with keys', { rate: AMPLE, perKey: {} }, []],
    ['under an ample burst', {}, [rateLimit({ ...AMPLE, burst: 10_000 })]],
  ])('%s', (_, options, limits) =>
    inHours(async (helpers) => {
      const keyOf = 'perKey' in options ? (n) => (n < 40 || n % 2 ? 'anna' : 'ben') : undefined
      const { queue, send } = await orders(helpers, 40, options, keyOf)
      const call = service(({ payload }) => payload < 40, FAILURES['answers 500'])
      const working = work(MINUTE, queue.source(), call, ...limits)
      for (const n of upTo(100)) await send(40 + n).then(() => wait(200))
      await working
      expect(await queue.stats()).toMatchObject({ dead: 40 })
      for (const n of upTo(100)) expect(call.doneAt.get(40 + n)).toBeLessThan(200 * n + 3 * SECOND)
    }),
  )
})

it('a run of 30 bad messages costs no healthy one under dropOldest', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 30, {
      maxDeliveries: 5,
      limits: { maxLength: 100, whenFull: 'dropOldest' },
    })
    const call = service(({ payload }) => payload < 30, FAILURES['answers 500'])
    const working = work(2 * MINUTE, queue.source(), call)
    // The bad messages return a few times before the first healthy one arrives.
    await wait(20 * SECOND)
    for (const n of upTo(300)) await send(30 + n).then(() => wait(20))
    await working
    expect(call.doneAt.size).toBe(300)
  }))

describe('under dropOldest', () => {
  const limits = { maxLength: 100, whenFull: 'dropOldest' }

  // A worker must slow down before its delayed messages fill the queue, so a run of more than half of the length costs a few.
  it.each([
    [30, 0],
    [40, 0],
    [60, 18],
    [80, 18],
  ])('%i bad messages amid healthy traffic cost at most %i healthy ones', (bad, atMost) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 0, { limits })
      const call = service(({ payload }) => payload >= 100 && payload < 100 + bad, FAILURES['answers 500'])
      const working = work(MINUTE, queue.source(), call)
      for (const n of upTo(600)) await send(n).then(() => wait(20))
      await working
      expect(600 - bad - call.doneAt.size).toBeLessThanOrEqual(atMost)
    }),
  )

  it.each([2, 4])('%i workers that get only 500s leave room for each new message', (workers) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 0, { limits })
      const call = downUntil(2 * MINUTE, FAILURES['answers 500'])
      const working = upTo(workers).map(() => work(4 * MINUTE, queue.source(), call))
      for (const n of upTo(240)) await send(n).then(() => wait(500))
      await Promise.all(working)
      expect([...call.doneAt.keys()]).toEqual(expect.arrayContaining(upTo(240).slice(-10)))
    }),
  )
})

it('a few messages that get a 500 again and again do not spend a daily rate', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 35, { rate: DAILY })
    const call = downUntil(3 * MINUTE, FAILURES['answers 500'])
    expect(await work(5 * MINUTE, queue.source(), call)).toMatchObject({ acked: 35 })
  }))

const unavailable = () => Promise.reject(Object.assign(new Error('Service Unavailable'), { status: 503 }))
const dropping = (limits) => ({ limits: { ...limits, whenFull: 'dropOldest' } })

describe('behind 503s', () => {
  it.each([
    ['dropOldest at a million', dropping({ maxLength: 1_000_000 }), []],
    ['dropOldest at a gigabyte', dropping({ maxBytes: 2 ** 30 }), []],
    ['dropOldest at a million for each key', { ...dropping({}), perKey: { maxLength: 1_000_000 } }, []],
    ['10,000 an hour', { rate: { limit: 10_000, perMs: HOUR } }, []],
    ['10,000 an hour for each key', { rate: { limit: 10_000, perMs: HOUR, perKey: true } }, []],
    ['a burst of 100,000 a day', {}, [rateLimit({ limit: 100_000, perMs: 24 * HOUR, burst: 100_000 })]],
  ])('twenty healthy jobs pass 200 refused ones within 5 s under %s', (title, options, limits) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 220, options, title.endsWith('key') ? () => 'anna' : undefined)
      const call = service(({ payload }) => payload < 200, unavailable)
      expect(await work(5 * SECOND, queue.source(), call, ...limits)).toMatchObject({ acked: 20 })
    }),
  )

  it.each([
    ['a day', 24 * HOUR],
    ['an hour', HOUR],
  ])('ten workers leave most of the quota of %s', (_, perMs) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 1_800, { rate: { limit: 4_000, perMs } })
      const call = downUntil(20 * SECOND, unavailable)
      await Promise.all(upTo(10).map(() => work(MINUTE, queue.source(), call)))
      expect(call.doneAt.size).toBe(1_800)
      expect(call.failures).toBeLessThan(2_000)
    }),
  )

  it('thirty tenants that are down leave the quota to a healthy one', () =>
    inHours(async (helpers) => {
      const options = { perKey: {}, rate: { limit: 1_000, perMs: HOUR } }
      const { queue } = await orders(helpers, 1_200, options, (n) => `tenant ${n % 30}`)
      const call = service(({ key }) => key !== 'healthy', unavailable)
      const working = work(MINUTE, queue.source(), call)
      for (const n of upTo(200)) await queue.enqueue(1_200 + n, { key: 'healthy' }).then(() => wait(200))
      expect(await working).toMatchObject({ acked: 200 })
    }))

  it('a tenant that has recovered leaves its share to the next one', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 300, { perKey: {}, rate: { limit: 10_000, perMs: HOUR } }, () => 'anna')
      const isRefused = ({ key, payload }) => (key === 'anna' ? now() < 10 * SECOND : payload < 1_200)
      const working = work(MINUTE + 5 * SECOND, queue.source(), service(isRefused, unavailable))
      await wait(MINUTE)
      await queue.enqueueAll(upTo(220).map((n) => ({ payload: 1_000 + n, key: 'ben' })))
      expect(await working).toMatchObject({ acked: 320 })
    }))

  it('dropOldest with only maxBytes accepts each new message', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 0, dropping({ maxBytes: 50_000 }))
      const working = work(MINUTE, queue.source(), downUntil(HOUR, unavailable))
      for (const _ of upTo(120)) await queue.enqueue('x'.repeat(998)).then(() => wait(500))
      await working
      expect(await queue.stats()).toMatchObject({ enqueuedTotal: 120, droppedTotal: 70 })
    }))
})
