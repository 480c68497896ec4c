/** A `RetryAfter` does the same however it arrives. One table crosses the ways in with the kinds of limit, and with a stop. */
import { batch, filter, flatMapPayload, mapPayload, mergeMap, RetryAfter, rateLimit, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { bookKeyOf } from '../../../src/contract/driver/bookings.ts'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const WAIT_MS = 60_000
const done = () => mergeMap(() => {}, 4)
const failByHand = (call) => (delivery) => call(delivery).catch(delivery.fail)
const afterTimeout = (call) => (delivery) =>
  call(delivery).catch((error) => untilAborted(delivery).catch(() => Promise.reject(error)))

/** The steps through which the error of `call` reaches the engine, and whether Millrace can repeat that call. */
const WAYS = [
  ['a handler throws it', (call) => [mergeMap(call, 4)], true],
  ['a stage throws it', (call) => [mapPayload((_, each) => call(each), { concurrency: 4 }), done()], true],
  ['a handler throws it after timeoutMs', (call) => [mergeMap(afterTimeout(call), 4, { timeoutMs: 5 })], true],
  ['a mapPayload without lanes throws it', (call) => [mapPayload((_, each) => call(each)), done()], true],
  ['a filter throws it', (call) => [filter(call, { otherwise: 'ack' }), done()], true],
  ['a handler passes it to fail', (call) => [mergeMap(failByHand(call), 4)], false],
] as const

const RATE = { limit: 1_000, perMs: 1_000, burst: 9 }
const by = ({ payload }) => payload

/** The options of the queue, its limit, whether the other host waits too, and whether another worker's limit hears of the wait. */
const LIMITS = [
  ['no limit', {}, () => [], true, false],
  ['perKey', { perKey: {} }, () => [], false, false],
  ['a local limit', {}, () => [rateLimit(RATE)], true, false],
  ['a limit with keys', {}, () => [rateLimit({ ...RATE, by })], false, false],
  ['a limit with the keys of its queue', { perKey: {} }, () => [rateLimit({ ...RATE, by })], false, false],
  ['a shared limit', {}, (backend) => [rateLimit({ ...RATE, name: 'api', backend })], true, true],
  ['a shared limit with keys', {}, (backend) => [rateLimit({ ...RATE, name: 'api', backend, by })], false, true],
  [
    'a shared limit with the keys of its queue',
    { perKey: {} },
    (backend) => [rateLimit({ ...RATE, name: 'api', backend, by })],
    false,
    true,
  ],
] as const

/** Host `a` refuses its first call. Returns the seconds at which each host was called. */
function hosts({ scheduler }) {
  const seconds = { a: [], b: [] }
  const call = async ({ payload }) => {
    if (seconds[payload].push(Math.round(scheduler.now() / 1_000)) > 1 || payload === 'b') return true
    throw new RetryAfter(WAIT_MS)
  }
  return { seconds, call }
}

async function hostQueue(helpers, options) {
  const { queue } = await numbers(helpers, 0, options)
  const send = (host: string) => queue.enqueue(host, options.perKey ? { key: host } : {})
  await send('a')
  return { queue, send }
}

const paid = () => mapPayload((host) => host, { concurrency: 4 })
const asPart = () => [paid(), flatMapPayload((host) => [host], { concurrency: 4 }), paid()]

describe.each(LIMITS)('with %s', (_, options, limitOf, blocksOthers, isShared) => {
  describe.each(WAYS)('if %s', (_, stepsOf, canRepeat) => {
    it.each([
      ['a message', () => []],
      ['a part', asPart],
    ])('%s waits as long as it was told, and costs no attempt', (_, upstream) =>
      marbles(
        async (helpers) => {
          const { queue, send } = await hostQueue(helpers, { ...options, maxDeliveries: 1 })
          const { seconds, call } = hosts(helpers)
          const flow = queue.source().pipe(...upstream(), ...limitOf(queue.backend), ...stepsOf(call))
          const working = run(flow, { signal: stopAt(WAIT_MS + 5_000) })
          await wait(2_000)
          await send('b')
          expect(await working).toMatchObject({ acked: 2, deadLettered: 0 })
          expect(seconds).toEqual({ a: [0, 60], b: [blocksOthers ? 60 : 2] })
        },
        { maxFrames: 2 * WAIT_MS },
      ),
    )

    it.each([
      ['a message that has passed a stage', () => [paid()]],
      ['a part', asPart],
    ])('a stop does not drain the wait of %s', (_, upstream) =>
      marbles(async (helpers) => {
        const { queue } = await hostQueue(helpers, options)
        const flow = queue.source().pipe(...upstream(), ...limitOf(queue.backend), ...stepsOf(hosts(helpers).call))
        await run(flow, { signal: stopAt(3_000), drainMs: 20_000 })
        expect([helpers.scheduler.now(), queue.inspect().stats.claimed]).toEqual([3_000, 0])
      }),
    )

    it(`a part ${canRepeat ? 'keeps' : 'repeats'} its upstream stages`, () =>
      marbles(
        async (helpers) => {
          const { queue } = await hostQueue(helpers, options)
          const flow = queue.source().pipe(...asPart(), ...limitOf(queue.backend), ...stepsOf(hosts(helpers).call))
          const { released } = await run(flow, { signal: stopAt(WAIT_MS + 5_000) })
          expect(released).toBe(canRepeat ? 0 : 1)
        },
        { maxFrames: 2 * WAIT_MS },
      ))

    if (isShared)
      it('one command ends the wait', () =>
        marbles(async (helpers) => {
          const { queue } = await hostQueue(helpers, options)
          const { seconds, call } = hosts(helpers)
          const working = run(queue.source().pipe(...limitOf(queue.backend), ...stepsOf(call)), {
            signal: stopAt(9_000),
          })
          await wait(3_000)
          if (options.perKey) await queue.resume({ key: 'a' })
          else
            await onDriver(queue.backend, '@limit/api', (driver) =>
              driver.book(blocksOthers ? '' : bookKeyOf('a'), { cooldownMs: 0 }),
            )
          expect([(await working).acked, seconds.a.length]).toEqual([1, 2])
        }))
  })
})

describe('with perKey and a shared limit for all keys', () => {
  const sharedLimit = ({ backend }) => rateLimit({ ...RATE, name: 'api', backend })

  async function play(helpers, stepsOf, upstream, isolateKeys) {
    const { queue, send } = await hostQueue(helpers, { perKey: {} })
    const { seconds, call } = hosts(helpers)
    void wait(2_000).then(() => send('b'))
    const flow = queue.source().pipe(...upstream, sharedLimit(queue), ...stepsOf(call))
    await run(flow, { signal: stopAt(WAIT_MS + 5_000), isolateKeys })
    return seconds
  }

  describe.each([
    ['a message', () => []],
    ['a part', asPart],
  ])('the refusal of %s', (_, upstream) => {
    it.each(WAYS)('pauses only its key under isolateKeys, if %s', (_, stepsOf) =>
      marbles(
        async (helpers) => expect(await play(helpers, stepsOf, upstream(), true)).toEqual({ a: [0, 60], b: [2] }),
        {
          maxFrames: 2 * WAIT_MS,
        },
      ),
    )

    it('blocks the limit without isolateKeys, if a handler throws it', () =>
      marbles(async (helpers) => expect((await play(helpers, WAYS[0][1], upstream(), false)).b).toEqual([60]), {
        maxFrames: 2 * WAIT_MS,
      }))
  })

  it.each([
    ['one key pauses only that key', 'a', 2],
    ['several keys blocks the limit', 'c', 60],
  ])('under isolateKeys, the refusal of a batch of %s', (_, secondHost, secondOfB) =>
    marbles(
      async (helpers) => {
        const { queue, send } = await hostQueue(helpers, { perKey: {} })
        const { seconds, call } = hosts(helpers)
        await send(secondHost)
        void wait(2_000).then(() => send('b'))
        const save = (members) => Promise.all(members.filter(({ key }) => key !== 'c').map(call))
        const flow = queue.source().pipe(batch({ size: 2, withinMs: 100 }), sharedLimit(queue), mergeMap(save, 4))
        await run(flow, { signal: stopAt(WAIT_MS + 5_000), isolateKeys: true })
        expect(seconds.b).toEqual([secondOfB])
      },
      { maxFrames: 2 * WAIT_MS },
    ),
  )
})

it('after an operator has ended the cooldown of a shared limit, a stop drains the messages that wait for their turn', () =>
  marbles(async (helpers) => {
    const { queue, send } = await hostQueue(helpers, {})
    const limit = rateLimit({ limit: 1, perMs: 1_000, name: 'api', backend: queue.backend, by })
    const working = run(queue.source().pipe(paid(), limit, mergeMap(hosts(helpers).call, 1)), {
      signal: stopAt(9_000),
      drainMs: 20_000,
    })
    await wait(2_000)
    await onDriver(queue.backend, '@limit/api', (driver) => driver.book(bookKeyOf('a'), { cooldownMs: 0 }))
    await wait(6_900)
    for (const host of 'aaa') await send(host)
    expect(await working).toMatchObject({ acked: 4 })
  }))

it('resume() also ends the cooldown of a local limit with the keys of its queue', () =>
  marbles(async (helpers) => {
    const { queue } = await hostQueue(helpers, { perKey: {} })
    const { seconds, call } = hosts(helpers)
    void wait(3_000).then(() => queue.resume({ key: 'a' }))
    await run(queue.source().pipe(rateLimit({ ...RATE, by }), mergeMap(call, 1)), { signal: stopAt(9_000) })
    expect(seconds.a).toEqual([0, 4])
  }))

it.each(WAYS.filter(([name]) => !/without lanes|filter/.test(name)))(
  'the report counts a refusal if %s',
  (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue } = await hostQueue(helpers, {})
      let refused = 0
      const onReport = ({ details }) => {
        for (const step of details) refused += step.refused
      }
      await run(queue.source().pipe(...stepsOf(hosts(helpers).call)), { signal: stopAt(30_000), onReport })
      expect(refused).toBe(1)
    }),
)
