/** Each of the smaller rules of an outage, with the situation in which a user would miss it. */
import { filter, flatMapPayload, mapPayload, mergeMap, outlastOutages } from 'millrace'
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
const work = (ms: number, queue, ...steps) =>
  runFor(ms, queue.source().pipe(outlastOutages(UNCLEAR), ...steps), { isolateKeys: true })

describe('a stage upstream of the service rarely runs again', () => {
  it('while a waiting lane can probe for its key', () =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 100, KEYS, () => 'anna'), paidStage()]
      await runFor(HOUR / 2, queue.source().pipe(outlastOutages(), paid, mergeMap(downUntil(HOUR), 4)))
      // Each message gets its first call, because it may need another service.
      expect(paid.calls).toBeLessThan(100 + 20)
    }))

  it('while all keys fail together', () =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 20, KEYS, String), paidStage()]
      await work(10 * MINUTE, queue, paid, mergeMap(downUntil(HOUR), 1))
      expect(paid.calls).toBeLessThan(70)
    }))

  it('for a dead key whose message can keep no lane', () =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 2, KEYS, String), paidStage()]
      await work(
        2 * HOUR,
        queue,
        paid,
        mergeMap(
          service(({ key }) => key === '0'),
          1,
        ),
      )
      expect(paid.calls).toBeLessThan(60)
    }))

  it.each([
    ['a blip', 2 * SECOND, 1],
    ['a long outage, if its lanes are lent', 5 * MINUTE, 8],
  ])('for the rows of a file in %s', (_, ms, lanes) =>
    inHours(async (helpers) => {
      const [{ queue }, paid] = [await orders(helpers, 1, KEYS, String), paidStage()]
      const call = service(() => now() > 30 && now() < ms)
      await work(
        6 * MINUTE,
        queue,
        flatMapPayload(() => upTo(40)),
        paid,
        mergeMap(call, lanes),
      )
      expect([call.doneAt.size, paid.calls]).toEqual([40, 40])
    }),
  )
})

describe('a service that answers 500 at random', () => {
  const failsInTurn =
    (count: number, of: number, calls = 0) =>
    () =>
      calls++ % of < count

  it('keeps its lanes', () =>
    inHours(async (helpers) => {
      const [{ queue }, call] = [
        await orders(helpers, 300, { maxDeliveries: 50 }),
        service(failsInTurn(6, 12), FAILURES['answers 500']),
      ]
      await work(
        4 * SECOND,
        queue,
        mergeMap((each) => wait(100).then(() => call(each)), 16),
      )
      expect(call.doneAt.size).toBeGreaterThan(200)
    }))

  it('keeps no bad message alive', () =>
    inHours(async (helpers) => {
      const [{ queue, send }, isUnlucky] = [await orders(helpers, 1), failsInTurn(1, 3)]
      const working = work(
        10 * MINUTE,
        queue,
        mergeMap(
          service(({ payload }) => payload === 0 || isUnlucky(), FAILURES['answers 500']),
          4,
        ),
      )
      for (const n of upTo(280)) await wait(2 * SECOND).then(() => send(n + 1))
      expect(await working).toMatchObject({ acked: 280, deadLettered: 1 })
    }))
})

it('a message that a filter drops takes no probe', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 600), downUntil(2 * MINUTE)]
    await work(
      3 * MINUTE,
      queue,
      filter(({ payload }) => payload % 20 === 0, { otherwise: 'ack' }),
      mergeMap(call, 1),
    )
    expect(call.doneAt.size).toBe(30)
  }))

it('without perKey, a new message gets its call at once, although many of its key get a 500', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 50, {}, () => 'anna')
    const call = service(({ payload }) => payload < 50, FAILURES['answers 500'])
    void wait(130 * SECOND).then(() => send(50))
    await work(3 * MINUTE, queue, mergeMap(call, 4))
    expect(lastOf(call)).toBe(130 * SECOND + 10)
  }))

it('without perKey, a bad message does not make each probe of its key', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 50, {}, () => 'anna')
    const call = service(({ payload }) => payload === 0 || now() < MINUTE, FAILURES['answers 500'])
    await work(2 * MINUTE, queue, mergeMap(call, 4))
    expect(call.doneAt.size).toBe(49)
  }))

it('a new worker keeps lanes free while the probes of many hanging keys are due', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 20, KEYS, String)
    const call = service(({ payload }) => payload < 20, FAILURES.hangs)
    await work(MINUTE, queue, mergeMap(downUntil(HOUR), 8))
    await wait(MINUTE).then(() => send(20))
    await work(SECOND, queue, mergeMap(call, 8))
    expect(call.doneAt.size).toBe(1)
  }))

it('a step with one lane for each key keeps the order of a key through a wait in that lane', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 4, KEYS, () => 'anna'), downUntil(100)]
    await work(
      5 * SECOND,
      queue,
      paidStage(),
      mapPayload((_, each) => call(each), {}),
      mergeMap(() => {}, 4),
    )
    expect([...call.doneAt.keys()]).toEqual(upTo(4))
  }))
