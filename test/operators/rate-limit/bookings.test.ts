/**
 * The requests of one worker to the store of a shared limit. In a window of a second, each call counts for a margin of 26 ms more,
 * and a turn or a permit covers the calls of 20 ms at most.
 */
import { mapPayload, mergeMap, RetryAfter, rateLimit, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { intercepted } from '../../support/intercepted.ts'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { failsFirst, recorder } from '../../support/stages/calls.ts'

const RATE = { limit: 10, perMs: 1_000 }
const HIGH = { limit: 1_000, burst: 1_000 }
const MARGIN_MS = 26

const answerAfter = (ms: number) => (send) => send().finally(() => wait(ms))
const loseAnswer = (send) => send().then(() => Promise.reject(new Error('lost')))
const forPermits = (network) => (send, wish) => (wish?.kind === 'permit' ? network(send) : send())
const each = (list: object[], field: string) => list.map((item) => item[field])

/** Sends `count` messages through a limit. `other` makes the requests of another worker. */
async function play(count: number, scene = {}) {
  const { network = (send) => send(), other, work = () => {}, steps = (call) => [mergeMap(call, 1)] } = scene
  const [requests, call, seen] = [[], recorder(work), { closes: 0, warnings: [] }]
  await marbles(async (helpers) => {
    const {
      queue,
      seen: { warnings },
    } = await numbers(helpers, count)
    const store = memoryBackend()
    const book = (send, _, request) => {
      requests.push({ at: helpers.scheduler.now(), ...request, ...request.wish })
      return network(send, request.wish, requests.length)
    }
    const backend = intercepted({ book, close: (send) => ++seen.closes && send() }, store)
    const limit = rateLimit({ name: 'api', backend, ...RATE, ...scene.options })
    Object.assign(seen, { closes: 0, warnings })
    await other?.((request) => onDriver(store, '@limit/api', (driver) => driver.book('', request)))
    await run(queue.source().pipe(limit, ...steps(call)), { signal: stopAt(scene.ms ?? 12_000) })
    await wait(100)
  })
  const [turns, permits, reports] = ['turn', 'permit', undefined].map((kind) =>
    requests.filter((it) => it.kind === kind),
  )
  return { requests, turns, permits, reports, calls: call.calls, ...seen }
}

describe('a turn', () => {
  it.each([
    ['one call', {}, 1.026, 40],
    ['one call, and may catch up a burst', { burst: 3 }, 1.026, 240],
    ['the calls of 20 ms', { limit: 1_000 }, 20 * 1.026, 40],
    ['whole calls', { limit: 1_000, cost: () => 3 }, 18 * 1.026, 40],
    ['the calls of 100 ms at most, with a margin of a second at most', { limit: 1e5, perMs: 1e5 }, 101, 200],
  ])('covers %s', async (_, options, cost, catchUpMs) => {
    expect((await play(1, { options })).turns).toMatchObject([{ cost: expect.closeTo(cost, 5), catchUpMs }])
  })

  it.each([
    [200, 16],
    [40, 10],
  ])('in a window of %i ms covers two round trips, up to a quarter of the window', async (perMs, sliceMs) => {
    const { turns } = await play(2, { options: { limit: 1, perMs }, network: answerAfter(8) })
    expect(turns[1].catchUpMs).toBe(2 * sliceMs)
  })

  it('does not pay again for the rest of the last turn', async () => {
    const { turns } = await play(2, { options: { ...HIGH, cost: ({ payload }) => [5, 20][payload] } })
    expect(each(turns, 'cost')).toEqual([20 * 1.026, 5 * 1.026])
  })

  it('may use the whole burst in the first frame', async () => {
    expect((await play(4, { options: { burst: 3 } })).calls).toEqual(['0@0', '1@0', '2@0', '3@68'])
  })

  it('is requested 40 ms before it is due', async () => {
    expect(each((await play(2)).turns, 'at')).toEqual([0, 60])
  })

  it('that is far away is requested again one or two seconds before it is due', async () => {
    const wish = { kind: 'turn', ...RATE, cost: 100, withinMs: 0, catchUpMs: 0 }
    const { turns, calls } = await play(1, { other: (book) => book({ wish }) })
    expect(each(turns, 'at')).toEqual([0, expect.toSatisfy((at) => at >= 8_000 && at <= 9_000)])
    expect(calls).toEqual(['0@10000'])
  })
})

describe('a permit', () => {
  it('allows for the round trip, and the next request says when it was used', async () => {
    const { turns, permits, calls } = await play(2, { network: answerAfter(8) })
    expect(permits[0]).toMatchObject({ at: 8, cost: 1, validMs: 1.5 * 8 + 15 + MARGIN_MS, withinMs: 50 + 2 * 8 })
    expect([calls[0], turns[1].spent]).toEqual(['0@16', [{ id: permits[0].id, cost: 1, until: 16 + MARGIN_MS }]])
  })

  it('doubles while calls use it up, and its rest is given back when it ends', async () => {
    const { turns, permits, reports } = await play(60, { options: HIGH })
    expect([turns.length, each(permits, 'cost')]).toEqual([3, [1, 2, 4, 8, 16, 20, 20]])
    expect(reports).toMatchObject([{ at: 16, spent: [{ cost: 9, until: MARGIN_MS }] }])
  })

  it.each([
    [15, [1, 2]],
    [16, [1, 1, 1]],
  ])('lasts 15 ms, so calls that are %i ms apart book %j', async (work, costs) => {
    expect(each((await play(3, { options: HIGH, work })).permits, 'cost')).toEqual(costs)
  })

  it('covers all calls that wait', async () => {
    const options = { ...HIGH, cost: () => 2 }
    const { permits } = await play(6, {
      options,
      network: answerAfter(1),
      work: 99,
      steps: (call) => [mergeMap(call, 6)],
    })
    expect(each(permits, 'cost')).toEqual([2, 10])
  })

  it.each([
    ['serves many free calls', [0, 0, 0], [0]],
    ['does not serve a call that costs more than its rest', [1, 1, 5], [1, 2, 5]],
  ])('%s', async (_, costs, booked) => {
    const { permits } = await play(3, { options: { ...HIGH, cost: ({ payload }) => costs[payload] } })
    expect(each(permits, 'cost')).toEqual(booked)
  })

  it('lasts twice as long after one has come too late, and a fifth less after one was used', async () => {
    const { permits, calls } = await play(2, { network: forPermits(answerAfter(100)) })
    // The estimate of the round trip grows step by step, and falls by 30 % at the quick answer to a turn.
    const tripsMs = permits.map(({ withinMs }) => (withinMs - 50) / 2)
    expect([tripsMs, calls[0]]).toEqual([[0, 10, 30, 49], '0@300'])
    expect(permits.map(({ validMs }, n) => validMs - 1.5 * tripsMs[n] - MARGIN_MS)).toEqual([15, 30, 60, 48])
  })

  it('in a full window is requested every two seconds, and shortly before there is room', async () => {
    const wish = { kind: 'permit', id: 'other', ...RATE, cost: 10, withinMs: 0, validMs: 4_000 }
    const { permits, calls } = await play(1, { other: (book) => book({ wish }) })
    expect(each(permits, 'at')).toEqual([0, 2_000, 4_000, expect.toSatisfy((at) => at >= 4_950 && at <= 4_975)])
    expect(calls).toEqual(['0@5000'])
  })

  it('is booked once for the call of a stage', async () => {
    const steps = (call) => [mapPayload(String, { concurrency: 1 }), mergeMap(call, 1)]
    expect(each((await play(1, { steps })).requests, 'kind')).toEqual(['turn', 'permit'])
  })
})

describe('a cooldown', () => {
  it('of another worker is polled every two seconds, and ends on time', async () => {
    const { turns, calls } = await play(1, { other: (book) => book({ cooldownMs: 5_000 }) })
    expect([each(turns, 'at'), calls]).toEqual([[0, 2_000, 4_000, 5_000], ['0@5000']])
  })

  it('of another worker voids the rest of a turn', async () => {
    const other = (book) => void wait(10).then(() => book({ cooldownMs: 500 }))
    const { turns, calls } = await play(3, { options: HIGH, work: 20, other })
    expect([each(turns, 'at'), calls]).toEqual([
      [0, 530],
      ['0@0', '1@510', '2@530'],
    ])
  })

  it.each([
    ['once', (send) => send(), [[1, 5_000]]],
    [
      'again if the answer is lost',
      (send, wish) => (wish ? send() : loseAnswer(send)),
      [
        [1, 5_000],
        [1_001, 4_000],
      ],
    ],
  ])('of this worker is sent %s', async (_, network, expected) => {
    const { requests } = await play(1, { work: failsFirst(new RetryAfter(5_000)), network })
    expect(requests.filter((it) => 'cooldownMs' in it).map(({ at, cooldownMs }) => [at, cooldownMs])).toEqual(expected)
  })

  it('is not shared after a RetryAfter of 0', async () => {
    const { reports, calls } = await play(1, { work: failsFirst(new RetryAfter(0)) })
    expect([reports, calls.length]).toEqual([[], 2])
  })
})

describe('after a lost answer', () => {
  it('the next request follows in half a second, and repeats the report', async () => {
    const { turns, permits, warnings } = await play(2, {
      network: (send, _, nth) => (nth === 3 ? loseAnswer(send) : send()),
    })
    expect(turns[2]).toMatchObject({ at: turns[1].at + 500, spent: [{ id: permits[0].id, cost: 1 }] })
    expect(warnings).toEqual(['MILLRACE_ERROR'])
  })

  it('the worker gives back the permits that it may have got, up to 16', async () => {
    const { permits } = await play(1, { network: forPermits(loseAnswer), ms: 8_900 })
    expect(permits[1].spent).toEqual([{ id: permits[0].id, cost: 0, until: 0 }])
    expect(permits.map(({ spent }) => spent.length)).toEqual([...upTo(17), 16])
  })
})

it('a stop closes the one connection of the limit, and the end of a permit does not open it again', async () => {
  expect(await play(2, { options: HIGH, ms: 5 })).toMatchObject({ closes: 1, reports: [] })
})
