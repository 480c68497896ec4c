/** Under `outlastOutages`, an outage costs no attempt and few calls, and work goes on soon after it. */
import {
  batch,
  filter,
  flatMapPayload,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  Outage,
  outlastOutages,
  pipe,
  retryInPlace,
  route,
} from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import {
  downUntil,
  FAILURES,
  HOUR,
  inHours,
  lastOf,
  MINUTE,
  now,
  orders,
  paidStage,
  refused,
  runFor,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'
import { claimedAt } from '../../support/stages/calls.ts'

const limit = { timeoutMs: SECOND }
const done = () => mergeMap(() => {}, 4)
const rows = (count, options = {}) => flatMapPayload((file) => upTo(count).map((row) => `${file}.${row}`), options)
const QUEUES = [
  ['a queue', {}, undefined],
  ['a queue with keys', { perKey: { concurrency: 2 } }, (n) => `tenant ${n % 2}`],
  ['a broker', { broker: { maxDeliveries: 1 } }, undefined],
  ['a broker with keys', { broker: { maxDeliveries: 1, key: ({ payload }) => payload % 2 } }, undefined],
] as const

describe.each(Object.entries(FAILURES))('a service that %s for three minutes costs no message', (_, how) => {
  it.each([
    ['a handler', (call) => [mergeMap(call, 4, limit)]],
    ['a stage', (call) => [paidStage(), mapPayload((_, each) => call(each), { concurrency: 2, ...limit }), done()]],
    ['a batch', (call) => [batch({ size: 4, withinMs: 9 }), mergeMap(call, 2, limit)]],
    ['a part', (call) => [rows(3, { resumable: true }), paidStage(), mergeMap(call, 4, limit)]],
  ])('in %s', (_, stepsOf) =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 12), downUntil(3 * MINUTE, how)]
      const summary = await runFor(4 * MINUTE, queue.source().pipe(outlastOutages(UNCLEAR), ...stepsOf(call)))
      expect(summary).toMatchObject({ acked: 12, deadLettered: 0 })
    }),
  )
})

describe.each(QUEUES)('ten minutes of refused connections on %s', (_, options, keyOf) => {
  it.each([
    ['a handler', (call) => [mergeMap(call, 4)]],
    ['a handler with one lane', (call) => [mergeMap(call, 1)]],
    ['batches', (call) => [batch({ size: 5, withinMs: 9 }), mergeMap(call, 2)]],
    [
      'mapBatch',
      (call) => [
        batch({ size: 5, withinMs: 9 }),
        mapBatch((all, each) => call(each).then(() => all), { concurrency: 1 }),
        done(),
      ],
    ],
    ['a filter', (call) => [filter(call, { otherwise: 'ack' }), done()]],
  ])('repeat few paid calls upstream of %s, and work goes on within a minute', (_, stepsOf) =>
    inHours(async (helpers) => {
      const [{ queue }, paid, call] = [await orders(helpers, 200, options, keyOf), paidStage(), downUntil(10 * MINUTE)]
      const summary = await runFor(11 * MINUTE, queue.source().pipe(paid, outlastOutages(), ...stepsOf(call)))
      expect(summary).toMatchObject({ acked: 200, deadLettered: 0 })
      // The work in flight may run again, and so may one message for each probe of the two keys.
      // While a key is still open, each of its messages also gets a first call.
      const firstCalls = options.perKey || options.broker?.key ? 200 : 0
      expect(paid.calls).toBeLessThanOrEqual(firstCalls + (firstCalls ? 300 : 220))
      expect(call.failures).toBeLessThan(firstCalls + 200)
    }),
  )

  it('cost each message of the backlog one call, and one claim in each round of probes', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 500, options, keyOf), downUntil(10 * MINUTE)]
      const summary = await queue.work(call, {
        concurrency: 2,
        outlastOutages: true,
        signal: stopAt(11 * MINUTE),
        ...quiet,
      })
      expect(summary).toMatchObject({ acked: 500 })
      expect(call.failures).toBeLessThan(500 + 100)
      expect(summary.released + summary.requeued).toBeLessThan(500 * 40)
    }))
})

it('without the option, the same outage makes dead letters', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 3)
    const summary = await runFor(MINUTE, queue.source().pipe(mergeMap(downUntil(MINUTE), 1)))
    expect(summary).toMatchObject({ acked: 0, deadLettered: 3 })
  }))

it.each([
  ['delivery.fail', (call) => (each) => call(each).catch(each.fail)],
  ['an Outage', (call) => (each) => call(each).catch(() => Promise.reject(new Outage('closed for maintenance')))],
  ['the option when', (call) => (each) => call(each).catch(() => Promise.reject('closed'))],
])('%s can report an outage', (_, handlerOf) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 9)
    const policy = outlastOutages({ when: (error) => error === 'closed' })
    const flow = queue.source().pipe(policy, mergeMap(handlerOf(downUntil(MINUTE)), 2))
    expect(await runFor(2 * MINUTE, flow)).toMatchObject({ acked: 9 })
  }),
)

it('a loop that reports its failures waits too, and repeats few calls', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 200), downUntil(10 * MINUTE)]
    for await (const each of pipe(queue.source({ until: 'idle' }), outlastOutages()))
      await call(each).then(() => each.ack(), each.fail)
    expect([call.doneAt.size, lastOf(call) < 11 * MINUTE, call.failures < 200 + 100]).toEqual([200, true, true])
  }))

it('retryInPlace decides first', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 1), downUntil(25)]
    await runFor(99, queue.source().pipe(outlastOutages(), retryInPlace({ times: 2 }), mergeMap(call, 1)))
    expect(lastOf(call)).toBe(30)
  }))

describe('a split', () => {
  it('that cannot resume keeps its finished parts', () =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 4), paidStage()]
      const call = service(() => now() > 50 && now() < 10 * MINUTE)
      const embed = (parts) =>
        pipe(
          parts,
          paid,
          mapPayload((_, each) => call(each), { concurrency: 4 }),
        )
      const flow = queue.source().pipe(
        outlastOutages(),
        mapParts(() => upTo(30), embed),
        done(),
      )
      expect([(await runFor(11 * MINUTE, flow)).acked, paid.calls]).toEqual([4, 120])
    }))

  it.each([
    ['no stage', 'its store', () => []],
    ['a stage', 'its lanes', () => [paidStage()]],
  ])('that can resume, with %s upstream of the service, waits out a long outage in %s', (_, place, upstream) =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 1), service(() => now() > 25 && now() < HOUR)]
      const claimed = claimedAt(queue, 2 * SECOND, MINUTE)
      const flow = queue
        .source()
        .pipe(outlastOutages(), rows(40, { resumable: true }), ...upstream(), mergeMap(call, 4))
      await runFor(HOUR + 3 * MINUTE, flow)
      expect([await claimed, call.doneAt.size, call.doneAt.get('0.0') < 25]).toEqual([
        [1, Number(place === 'its lanes')],
        40,
        true,
      ])
    }),
  )

  it('does not blame its last row for an outage that begins there', () =>
    inHours(async (helpers) => {
      const [{ queue }, aside] = [await orders(helpers, 1), helpers.testQueue('')]
      const call = service(() => now() > 95 && now() < MINUTE, FAILURES['answers 500'])
      const flow = queue
        .source()
        .pipe(outlastOutages(UNCLEAR), rows(10, { resumable: true, setAside: { to: aside } }), mergeMap(call, 1))
      expect([(await runFor(2 * MINUTE, flow)).acked, call.doneAt.size]).toEqual([1, 10])
    }))

  it('sets no row aside', () =>
    inHours(async (helpers) => {
      const [{ queue }, aside] = [await orders(helpers, 2), helpers.testQueue('')]
      const call = service(() => now() % MINUTE < 40 * SECOND && now() < 5 * MINUTE, FAILURES['answers 500'])
      const flow = queue
        .source()
        .pipe(outlastOutages(UNCLEAR), rows(30, { resumable: true, setAside: { to: aside } }), mergeMap(call, 4))
      expect([(await runFor(6 * MINUTE, flow)).acked, call.doneAt.size]).toEqual([2, 60])
    }))
})

describe('while one tenant is down', () => {
  const tenantOf = (n) => (n < 100 ? 'anna' : 'ben')

  it.each([
    ['a handler', (call) => [mergeMap(call, 4)], SECOND],
    ['a batch that mixes keys', (call) => [batch({ size: 10, withinMs: 9 }), mergeMap(call, 1)], SECOND],
    ['a handler downstream of a paid stage', (call) => [paidStage(), mergeMap(call, 4)], 31 * SECOND],
    [
      'batches downstream of a paid stage',
      (call) => [paidStage(), batch({ size: 10, withinMs: 9 }), mergeMap(call, 2)],
      31 * SECOND,
    ],
    ['the rows of files', (call) => [rows(9, { concurrency: 2 }), paidStage(), mergeMap(call, 4)], 31 * SECOND],
  ])('another one gets through %s', (_, stepsOf, withinMs) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 100, { perKey: {} }, tenantOf)
      const call = service(({ key }) => key === 'anna' && now() < 5 * MINUTE)
      const working = runFor(6 * MINUTE, queue.source().pipe(outlastOutages(), ...stepsOf(call)))
      await wait(20 * SECOND)
      for (const n of upTo(20)) await send(100 + n)
      await wait(withinMs)
      expect(queue.inspect().stats.ackedTotal).toBe(20)
      expect(await working).toMatchObject({ acked: 120, deadLettered: 0 })
    }),
  )

  it.each([
    ['by names the services', outlastOutages({ by: ({ payload }) => tenantOf(payload) }), (call) => mergeMap(call, 4)],
    [
      'a route has a branch for each',
      outlastOutages(),
      (call) => route(({ payload }) => tenantOf(payload), { anna: mergeMap(call, 2), ben: mergeMap(call, 2) }),
    ],
  ])('a queue without keys goes on if %s', (_, policy, stepOf) =>
    inHours(async (helpers) => {
      const [{ queue, send }, call] = [await orders(helpers, 100), service(({ payload }) => payload < 100)]
      void wait(2 * MINUTE).then(() => send(100))
      await runFor(3 * MINUTE, queue.source().pipe(policy, stepOf(call)))
      expect(lastOf(call)).toBeLessThan(2 * MINUTE + SECOND)
      expect(call.failures).toBeLessThan(150)
    }),
  )
})

it.each([
  ['by says so', { by: () => 'database' }, 250],
  ['none of them succeeds', {}, 800],
])('200 keys share their probes if %s', (_, options, mostCalls) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 200, { perKey: { concurrency: 1 } }, String)
    const call = downUntil(10 * MINUTE)
    const summary = await runFor(11 * MINUTE, queue.source().pipe(outlastOutages(options), mergeMap(call, 4)))
    expect(summary.acked).toBe(200)
    expect(call.failures).toBeLessThan(mostCalls)
  }),
)

it('a key that stays down does not make all probes for a key that is back', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 1, { perKey: {} }, String)
    const call = service(({ key, payload }) => (key === '0' ? payload === '0b' : now() < MINUTE))
    const split = flatMapPayload((file) => [`${file}a`, `${file}b`], { concurrency: 2 })
    void wait(10 * SECOND).then(() => send(1))
    // A failure by hand sends the message back to its queue, while the other key keeps its lane.
    const save = (row) => call(row).catch((error) => (row.key === '1' ? row.fail(error) : Promise.reject(error)))
    await runFor(3 * MINUTE, queue.source().pipe(outlastOutages(), split, mergeMap(save, 4)))
    expect(call.doneAt.get('1b')).toBeLessThan(2 * MINUTE)
  }))

it('a key with a concurrency of 1 keeps its order', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 9, { perKey: { concurrency: 1 } }, () => 'anna')
    const call = downUntil(5 * MINUTE)
    await runFor(6 * MINUTE, queue.source().pipe(outlastOutages(), mergeMap(call, 4)))
    expect([...call.doneAt.keys()]).toEqual(upTo(9))
  }))

it('a wait in a lane ends after maxLeaseMs, and costs no attempt', () =>
  inHours(async (helpers) => {
    const [{ queue }, paid] = [await orders(helpers, 1), paidStage()]
    const flow = queue
      .source({ maxLeaseMs: 4 * MINUTE })
      .pipe(outlastOutages(), paid, mergeMap(downUntil(10 * MINUTE), 2))
    expect([(await runFor(11 * MINUTE, flow)).acked, paid.calls]).toEqual([1, 3])
  }))

it('a stop does not drain a wait that would outlast drainMs', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 2)
    const flow = queue.source().pipe(
      outlastOutages(),
      paidStage(),
      mergeMap(() => Promise.reject(refused()), 4),
    )
    const summary = await runFor(5 * MINUTE, flow, { drainMs: 100 })
    expect([summary.released, now()]).toEqual([2, 5 * MINUTE])
  }))

it.each([{ maxMs: 0 }, { when: async () => true }, { by: 'key' }, { limit: 3 }])(
  'refuses the options %j',
  async (options) => {
    expect(() => outlastOutages(options)).toThrow(InvalidOptionError)
    await inHours(({ testQueue }) =>
      expect(testQueue('a').work(() => {}, { outlastOutages: options })).rejects.toThrow('work.outlastOutages'),
    )
  },
)

it('the repeats of a stage do not grow with the backlog while all keys fail', async () => {
  const calls: number[] = []
  for (const backlog of [200, 2_000])
    await inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, backlog, { perKey: {} }, String), paidStage(1)]
      await runFor(3 * MINUTE, queue.source().pipe(outlastOutages(), paid, mergeMap(downUntil(HOUR), 1)))
      calls.push(paid.calls)
    })
  expect(calls[1]).toBe(calls[0])
})

it('a new message for a service that is down does not delay one for another service', () =>
  inHours(async (helpers) => {
    const [{ queue, send }, call] = [await orders(helpers, 9), service(({ payload }) => payload < 100)]
    const policy = outlastOutages({ by: ({ payload }) => (payload < 100 ? 'mail' : 'chat') })
    void wait(30 * SECOND).then(() => send(9))
    void wait(30 * SECOND + 100).then(() => send(100))
    await runFor(MINUTE, queue.source().pipe(policy, mergeMap(call, 4)))
    expect(lastOf(call)).toBe(30 * SECOND + 110)
  }))

it('a step probes rarely if its files cannot wait in their lanes, and each probe repeats paid parts', () =>
  inHours(async (helpers) => {
    const [{ queue }, paid] = [await orders(helpers, 6), paidStage()]
    const rows = flatMapPayload(() => upTo(2))
    const flow = queue
      .source({ maxLeaseMs: 20 * SECOND })
      .pipe(outlastOutages(), rows, paid, mergeMap(downUntil(HOUR), 4))
    expect(await runFor(15 * MINUTE, flow)).toMatchObject({ deadLettered: 0 })
    expect(paid.calls).toBeLessThan(200)
  }))
