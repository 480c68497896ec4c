/** Only the party at fault waits: the message, its key or the worker. `npm run simulate -- --scale` plays these rules at full size. */
import { broadcast, flatMapPayload, mergeMap, outlastOutages, route } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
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
  runFor,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

const KEYS = { perKey: {} }
const work = (ms: number, queue, call, upstream = []) =>
  runFor(ms, queue.source().pipe(outlastOutages(UNCLEAR), ...upstream, mergeMap(call, 16)), { isolateKeys: true })

describe('a message', () => {
  it.each([
    ['as a whole', []],
    ['for a row', [flatMapPayload(() => [0])]],
  ])('gets at most 100 calls %s that may have had an effect in its day, despite deploys', (_, upstream) =>
    marbles(
      async (helpers) => {
        const [{ queue }, call] = [await orders(helpers, 1), service(() => true, FAILURES['answers 500'])]
        for (const _ of upTo(25)) await work(HOUR, queue, call, upstream)
        expect([queue.inspect().stats.dead, call.failures > 50, call.failures <= 100]).toEqual([1, true, true])
      },
      { maxFrames: 26 * HOUR },
    ),
  )

  it('with a refused connection goes on within half a minute, even after hours', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 1), downUntil(2 * HOUR)]
      await work(2 * HOUR + 31 * SECOND, queue, call)
      expect(call.doneAt.size).toBe(1)
    }))
})

it('after an outage, a file without a cursor passes a service that fails now and then', () =>
  inHours(async (helpers) => {
    let calls = 0
    const call = service(() => now() < MINUTE || ++calls % 50 === 0, FAILURES['answers 500'])
    const { queue } = await orders(helpers, 1)
    expect(await work(3 * MINUTE, queue, call, [flatMapPayload(() => upTo(300))])).toMatchObject({ acked: 1 })
    expect(calls).toBeLessThan(310)
  }))

it.each([
  ['with keys', KEYS, (n) => `tenant ${n % 5}`],
  ['without keys', {}, undefined],
])('a broadcast %s repeats no healthy branch while another branch is down', (_, options, keyOf) =>
  inHours(async (helpers) => {
    let mails = 0
    const { queue } = await orders(helpers, 40, options, keyOf)
    const branches = broadcast([mergeMap(async () => ++mails, 8), mergeMap(downUntil(2 * MINUTE), 8)])
    const { acked } = await runFor(3 * MINUTE, queue.source().pipe(outlastOutages(), branches), { isolateKeys: true })
    expect([acked, mails]).toEqual([40, 40])
  }),
)

it.each([
  ['a stage before a route', 3 * MINUTE, (paid, down) => [paid, route(() => 'down', { down })]],
  [
    'a stage in its branch',
    3 * MINUTE,
    (paid, down) => [route(() => 'down', { down: (each) => each.pipe(paid, down) })],
  ],
  [
    'another branch of a broadcast',
    20 * MINUTE,
    (paid, down) => [
      broadcast([
        (each) =>
          each.pipe(
            paid,
            mergeMap(() => {}, 4),
          ),
        down,
      ]),
    ],
  ],
])('a backlog that waits for a branch does not repeat %s in each round', (_, ms, stepsOf) =>
  inHours(async (helpers) => {
    const [{ queue }, paid] = [await orders(helpers, 30), paidStage()]
    const steps = stepsOf(paid, mergeMap(downUntil(ms), 4))
    expect(await runFor(ms + 2 * MINUTE, queue.source().pipe(outlastOutages(), ...steps))).toMatchObject({ acked: 30 })
    expect(paid.calls).toBeLessThanOrEqual(2 * 30)
  }),
)

describe('a key that is down', () => {
  it('gets one probe for all workers once it counts as gone, also after a deploy', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [await orders(helpers, 300, KEYS, () => 'anna'), downUntil(HOUR)]
      await work(6 * MINUTE, queue, downUntil(HOUR))
      await Promise.all(upTo(4).map(() => work(5 * MINUTE, queue, call)))
      expect([call.failures >= 9, call.failures <= 13]).toEqual([true, true])
    }))

  it('does not delay the first call of another key in a quiet worker', () =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 100, KEYS, (n) => (n < 100 ? 'anna' : 'ben'))
      const call = service(({ key }) => key === 'anna')
      void wait(5 * MINUTE).then(() => send(100))
      await work(6 * MINUTE, queue, call)
      expect(lastOf(call)).toBe(5 * MINUTE + 10)
    }))
})

it('a quiet worker with a stage keeps serving a healthy key beside 30 keys that are down', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 60, KEYS, (n) => (n < 60 ? `tenant ${n % 30}` : 'ben'))
    const call = service(({ key }) => key !== 'ben', FAILURES['answers 500'])
    void wait(MINUTE).then(() => send(60))
    void wait(3 * MINUTE).then(() => send(61))
    await work(3 * MINUTE + 2 * SECOND, queue, call, [paidStage()])
    expect([...call.doneAt.keys()]).toEqual([60, 61])
  }))

it.each([
  ['a key', KEYS, () => 'anna'],
  ['a queue without keys', {}, undefined],
])('a good message is found behind 50 that get a 500 in %s', (_, options, keyOf) =>
  inHours(async (helpers) => {
    const call = service(({ payload }) => payload < 50, FAILURES['answers 500'])
    await work(30 * SECOND, (await orders(helpers, 51, options, keyOf)).queue, call)
    expect(call.doneAt.size).toBe(1)
  }),
)

describe('a worker that begins with a run of failing messages finds a good one within seconds', () => {
  const tenantOf = (n) => (n < 300 ? `tenant ${n % 100}` : 'ben')

  it.each([
    ['without keys', undefined, () => []],
    ['without keys, behind a stage', undefined, () => [paidStage()]],
    ['of 100 keys, behind a stage', tenantOf, () => [paidStage()]],
  ])('if 300 messages %s get a 500', (_, keyOf, upstream) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 300, keyOf && KEYS, keyOf)
      const call = service(({ payload }) => payload < 300, FAILURES['answers 500'])
      void wait(2 * SECOND).then(() => send(300))
      await work(20 * SECOND, queue, call, upstream())
      expect(call.doneAt.size).toBe(1)
    }),
  )

  it('if 60 messages without keys have been refused for minutes, and those get few calls', () =>
    inHours(async (helpers) => {
      const [{ queue, send }, call] = [await orders(helpers, 60), service(({ payload }) => payload < 60)]
      void wait(3 * MINUTE).then(() => send(60))
      await work(3 * MINUTE + 2 * SECOND, queue, call)
      expect([call.doneAt.size, call.failures < 240]).toEqual([1, true])
    }))
})

describe('a worker for which nothing succeeds', () => {
  it.each([
    ['with keys', KEYS, (n) => `tenant ${n % 3}`],
    ['without keys', {}, undefined],
  ])('leaves a queue %s to a worker that succeeds', (_, options, keyOf) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 400, options, keyOf)
      const [{ acked }] = await Promise.all([
        work(20 * SECOND, queue, () => wait(SECOND)),
        work(20 * SECOND, queue, downUntil(HOUR)),
      ])
      expect(acked).toBeGreaterThan(0.85 * 20 * 16)
    }),
  )
})

it.each([0, 5 * MINUTE])('a key that comes %i ms after 300 dead ones waits only seconds for its call', (ms) =>
  inHours(async (helpers) => {
    const [{ queue, send }, call] = [await orders(helpers, 300, KEYS, String), service(({ payload }) => payload < 300)]
    void wait(ms).then(() => send(300))
    await runFor(ms + 10 * SECOND, queue.source().pipe(outlastOutages(), mergeMap(call, 4)))
    expect(call.doneAt.size).toBe(1)
  }),
)

it.each([
  ['postpones its messages', (each) => each.requeue({ delayMs: HOUR, countAttempt: false })],
  ['finds its messages bad', () => JSON.parse('{')],
])('after an outage, a handler that only %s gets the backlog', (_, end) =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 50), downUntil(5 * MINUTE)]
    await runFor(
      8 * MINUTE,
      queue.source().pipe(
        outlastOutages(),
        mergeMap((each) => call(each).then(() => end(each)), 2),
      ),
    )
    expect(call.doneAt.size).toBe(50)
  }),
)
