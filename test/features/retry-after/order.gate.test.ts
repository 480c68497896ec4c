/** A message that a `RetryAfter` releases keeps its place in a pipeline that keeps order. */
import {
  batch,
  concatMap,
  drain,
  filter,
  flatMapPayload,
  mapBatch,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  RetryAfter,
  retryLater,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { limitedApi } from '../../support/stages/limited-api.ts'

const ORDERED = { concurrency: 4, ordered: true }
const uneven = (n: number) => wait(5 + ((n * 7) % 30)).then(() => n)
const even = (n: number) => wait(5).then(() => n)
const oneKey = () => oneAtATime({ by: () => 'a' })

describe.each([
  ['no round trip', {}],
  ['a round trip', { claim: { request: 3, reply: 3 }, settle: { request: 3, reply: 3 } }],
  ['slow answers to claims', { claim: { request: 1, reply: 20 }, settle: { request: 1, reply: 1 } }],
  ['slow releases', { claim: { request: 1, reply: 1 }, settle: { request: 20, reply: 1 } }],
  ['a broker with keys', {}, { broker: { key: () => 'a' } }],
])('with %s, the order survives a RetryAfter', (_, latencies, options = {}) => {
  it.each([
    ['in an ordered stage', (limit, save) => [mapPayload((n) => uneven(n).then(limit), ORDERED), concatMap(save)]],
    [
      'in an ordered stage with a prefetch',
      (limit, save) => [mapPayload((n) => uneven(limit(n)), { ...ORDERED, prefetch: 6 }), concatMap(save)],
    ],
    [
      'in the second of two ordered stages',
      (limit, save) => [mapPayload(uneven, ORDERED), mapPayload((n) => even(n).then(limit), ORDERED), concatMap(save)],
    ],
    [
      'in an ordered mapBatch',
      (limit, save) => [
        batch({ size: 3, withinMs: 5 }),
        mapBatch((all) => uneven(all[0]).then(() => limit(all)), ORDERED),
        concatMap(save),
      ],
    ],
    [
      'in an ordered split',
      (limit, save) => [flatMapPayload(async (n) => [limit(await uneven(n))], ORDERED), concatMap(save)],
    ],
    [
      'in a handler downstream of an ordered stage',
      (limit, save) => [mapPayload(uneven, ORDERED), concatMap((d) => save(limit(d)))],
    ],
    [
      'in a filter downstream of an ordered stage',
      (limit, save) => [
        mapPayload(uneven, ORDERED),
        filter(async () => limit(true), { otherwise: 'ack' }),
        concatMap(save),
      ],
    ],
    [
      'in a stage upstream of oneAtATime',
      (limit, save) => [mapPayload((n) => uneven(n).then(limit), { concurrency: 4 }), oneKey(), mergeMap(save, 4)],
    ],
    [
      'in a mapPayload without lanes upstream of oneAtATime',
      (limit, save) => [mapPayload((n) => even(n).then(limit)), oneKey(), mergeMap(save, 4)],
    ],
    [
      'in a handler downstream of a stage and oneAtATime',
      (limit, save) => [mapPayload(uneven, { concurrency: 4 }), oneKey(), mergeMap((d) => save(limit(d)), 4)],
    ],
  ])('%s', async (_, operatorsOf) => {
    // The shorter waits end while other calls are still in flight.
    for (const ms of [0, 8, 200])
      await marbles(async (helpers) => {
        const { queue } = await numbers(helpers, 24, { latencies, ...options })
        const save = worker<number>(2)
        let calls = 0
        const limit = (value) => {
          if (++calls % 11 === 2) throw new RetryAfter(ms)
          return value
        }
        await run(queue.source().pipe(...operatorsOf(limit, save)), { signal: stopAt(20_000) })
        expect(save.done.join(), `a wait of ${ms} ms`).toBe(upTo(24).join())
      })
  })
})

describe('a RetryAfter in an ordered stage repeats no call', () => {
  function refusingFirst(options?) {
    const calls: number[] = []
    const call = async (n: number) => {
      const isFirst = calls.push(n) === 1
      await wait(isFirst ? 5 : 10)
      if (isFirst) throw new RetryAfter(100, options)
      return n
    }
    return { calls, call }
  }

  it('of another key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: `${payload % 2}` })))
      const { calls, call } = refusingFirst()
      const save = worker(1)
      await drain(pipe(queue.source(), mapPayload(call, ORDERED), concatMap(save)))
      expect([calls.toSorted().join(''), save.done.join('')]).toEqual(['001223', '1302'])
    }))

  it('in another branch', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const { calls, call } = refusingFirst()
      const branch = (all) => pipe(all, mapPayload(call, ORDERED), concatMap(worker(1)))
      await drain(
        pipe(
          queue.source(),
          route(({ id }) => id, { 0: branch, 1: branch }),
        ),
      )
      expect(calls).toEqual([0, 1, 0])
    }))

  it('of a key whose later messages are in their calls, here and upstream', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll(upTo(3).map((payload) => ({ payload, key: 'a' })))
      const [{ calls, call }, save] = [refusingFirst(), worker(1)]
      const load = mapPayload((n: number) => wait(n === 2 ? 500 : 1).then(() => n), ORDERED)
      const send = mapPayload((n: number) => wait(n === 1 ? 200 : 1).then(() => call(n)), ORDERED)
      await drain(pipe(queue.source(), load, send, concatMap(save)))
      expect([calls.join(''), save.done.join('')]).toEqual(['0012', '012'])
    }))

  it('with inPlace', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const { calls, call } = refusingFirst({ inPlace: true })
      const save = worker(1)
      await drain(pipe(queue.source(), mapPayload(call, ORDERED), concatMap(save)))
      expect([calls.join(''), save.done.join('')]).toEqual(['01230', '0123'])
    }))
})

it.each([
  ['mapPayload', mapPayload],
  ['flatMapPayload', flatMapPayload],
])('an ordered %s goes on although later messages always use up the quota before the first', (_, stage) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const [api, save] = [limitedApi(3), worker(1)]
    const upload = (n: number) => wait(n === 0 ? 50 : 5).then(() => api.call([n]))
    await run(pipe(queue.source(), stage(upload, ORDERED), concatMap(save)), { signal: stopAt(6_000) })
    expect(save.done.flat()).toEqual(upTo(4))
  }),
)

it('an ordered stage with more lanes than its quota loses one window to repeats at most', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 24)
    const [api, save] = [limitedApi(4), worker(1)]
    const stage = mapPayload((n: number) => uneven(n).then(api.call), { concurrency: 8, ordered: true })
    await run(pipe(queue.source(), stage, concatMap(save)), { signal: stopAt(7_500) })
    expect(save.done).toEqual(upTo(24))
  }))

it("a key's repeated RetryAfter in an ordered stage does not block another key", () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll(upTo(64).map((payload) => ({ payload, key: payload < 4 ? 'limited' : 'free' })))
    const save = worker<number>(0)
    const call = (n: number) => even(n).then(() => (n === 0 ? Promise.reject(new RetryAfter(40)) : n))
    await run(pipe(queue.source(), mapPayload(call, ORDERED), concatMap(save)), { signal: stopAt(120) })
    expect(save.done).toEqual(upTo(64).slice(4))
  }))

it.each([
  ['outlasts the call of a follower', 5_000, false],
  ['ends before the call of a follower', 300, false],
  ['is ended by resume()', 5_000, true],
])("other keys flow through other branches during a key's cooldown that %s", (_, cooldownMs, resumes) =>
  marbles(async (helpers) => {
    const latencies = { claim: { request: 1, reply: 1 }, settle: { request: 1, reply: 1 } }
    const { queue } = await numbers(helpers, 0, { perKey: {}, latencies })
    await queue.enqueueAll(upTo(6).map((payload) => ({ payload, key: 'slow' })))
    const [save, alert] = [worker(1), worker(1)]
    const held: number[] = []
    queue.held.subscribe((count) => held.push(count))
    const call = async (n: number, { deliveryCount }) => {
      await wait(n === 1 ? 1_000 : 10)
      if (n === 0 && deliveryCount === 1) throw new RetryAfter(cooldownMs)
      return n
    }
    const branches = {
      slow: (source) => pipe(source, mapPayload(call, ORDERED), concatMap(save)),
      quick: concatMap(alert),
    }
    const running = run(
      pipe(
        queue.source(),
        route(({ key }) => key, branches),
      ),
      { signal: stopAt(9_000) },
    )
    await wait(100)
    await queue.enqueue(99, { key: 'quick' })
    await wait(10)
    expect(alert.done).toEqual([99])
    if (resumes) await queue.resume({ key: 'slow' })
    await running
    expect(save.done).toEqual(upTo(6))
    // Six of the seven messages may be released once. After resume(), five may be claimed once more while the follower runs.
    const claims = held.reduce((sum, count, at) => sum + Math.max(0, count - (held[at - 1] ?? 0)), 0)
    expect(claims).toBeLessThanOrEqual(7 + 6 + (resumes ? 5 : 0))
  }),
)

it('the recipe for strict order keeps it through an outage, with two workers and a deploy', () =>
  marbles(
    async (helpers) => {
      const latencies = { claim: { request: 3, reply: 3 }, settle: { request: 3, reply: 3 } }
      const { queue } = await numbers(helpers, 0, { perKey: { concurrency: 1 }, maxDeliveries: 1_000, latencies })
      await queue.enqueueAll([...upTo(6).map((payload) => ({ payload, key: 'down' })), { payload: 6, key: 'up' }])
      const [outage, save] = [stopAt(600_000), worker(5)]
      const send = (event) => (event.key === 'up' || outage.aborted ? save(event) : Promise.reject(new Error('503')))
      const work = (ms: number) =>
        run(pipe(queue.source(), retryLater({ maxMs: 60_000 }), mergeMap(send, 4)), { signal: stopAt(ms), ...quiet })
      await Promise.all([work(30_000), work(670_000)])
      expect(save.done).toEqual([6, ...upTo(6)])
    },
    { maxFrames: 700_000 },
  ))

it.each([
  ['waits in its lane', {}, 6_000, '01010'],
  ['of a key waits in its lane for 5 s', { perKey: {} }, 5_000, '01010'],
  ['of a key is released for a longer wait', { perKey: {} }, 5_001, '010101'],
  ['of a key is released while another key is in flight', { perKey: {} }, 100, '010101', 'another key'],
  ['is released if the stage serves another queue', {}, 100, '010101', 'another queue'],
  ['that is refused again and again runs alone', { perKey: {} }, 5_001, '01010001', undefined, 4],
])('once its release has wasted a later result, a message %s', (_, settings, ms, expected, company, refusals = 2) =>
  marbles(async (helpers) => {
    const [{ queue }, { queue: other }] = [await numbers(helpers, 0, settings), await numbers(helpers, 0)]
    await { 'another key': queue, 'another queue': other }[company]?.enqueue(9, { key: 'b' })
    await queue.enqueueAll(upTo(2).map((payload) => ({ payload, key: 'a' })))
    const calls: number[] = []
    const call = async (n: number) => {
      calls.push(n)
      await wait(n === 0 ? 5 : 1)
      if (n === 0 && calls.filter((each) => each === 0).length <= refusals) throw new RetryAfter(ms)
    }
    const flow = pipe(merge([other.source(), queue.source()]), mapPayload(call, ORDERED), concatMap(worker(500)))
    await run(flow, { signal: stopAt(25_000) })
    expect(calls.filter((n) => n < 9).join('')).toBe(expected)
  }),
)

it('a message is released three times at most, if the later calls always have their results first', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll(upTo(6).map((payload) => ({ payload, key: 'a' })))
    const calls = upTo(6).map(() => 0)
    const call = async (n: number) => {
      calls[n] += 1
      await wait(n === 0 ? 20 : 1)
      if (n === 0 && calls[0] <= 4) throw new RetryAfter(5_001)
    }
    const stage = mapPayload(call, { concurrency: 6, ordered: true })
    await run(pipe(queue.source(), stage, concatMap(worker(1))), { signal: stopAt(25_000) })
    expect(calls).toEqual([5, 4, 4, 4, 4, 4])
  }))

it('a handler releases a refused message, although an ordered stage upstream has wasted a result', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const call = async (n: number, { deliveryCount }) => {
      await wait(n === 0 ? 5 : 1)
      if (n === 0 && deliveryCount === 1) throw new RetryAfter(10)
    }
    const refuse = concatMap(() => Promise.reject(new RetryAfter(5_000)))
    const stats = wait(100).then(() => queue.stats())
    await run(pipe(queue.source(), mapPayload(call, ORDERED), refuse), { signal: stopAt(200) })
    expect(await stats).toMatchObject({ claimed: 0, ready: 2 })
  }))

it('other keys flow although a claim that was on its way brings a message of the key that cools down', () =>
  marbles(async (helpers) => {
    const latencies = { claim: { request: 1, reply: 20 }, settle: { request: 1, reply: 20 } }
    const { queue, seen } = await numbers(helpers, 0, { perKey: {}, latencies })
    await queue.enqueueAll(upTo(2).map((payload) => ({ payload, key: 'slow' })))
    // The first call is refused at 121 ms, and the second one outlasts the test.
    const call = (n: number) =>
      wait(n === 0 ? 100 : 1_000).then(() => Promise.reject(new RetryAfter(5_000, { inPlace: false })))
    const branches = {
      slow: (source) => pipe(source, mapPayload(call, ORDERED), concatMap(worker(1))),
      quick: concatMap(worker(1)),
    }
    void wait(110).then(() => queue.enqueue(2, { key: 'slow' }))
    void wait(300).then(() => queue.enqueue(3, { key: 'quick', id: 'quick' }))
    await run(
      pipe(
        queue.source(),
        route(({ key }) => key, branches),
      ),
      { signal: stopAt(400), graceMs: 1 },
    )
    expect(seen.acks).toEqual(['quick'])
  }))

it('two short waits during a slow call repeat no other call, in a mapPayload without lanes', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 0), worker(1)]
    await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: 'a' })))
    const [calls, refused] = [[], new Set([0, 2])]
    const call = async (n: number) => {
      calls.push(n)
      await wait([5, 30, 10, 1][n])
      if (refused.delete(n)) throw new RetryAfter(8)
      return n
    }
    await drain(pipe(queue.source(), mapPayload(call), oneAtATime(), mergeMap(save, 4)))
    expect([calls.join(''), save.done.join('')]).toEqual(['012302', '0123'])
  }))
