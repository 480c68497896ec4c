/** An async function without lanes, upstream of `oneAtATime`. */
import { drain, filter, flatMapPayload, mapPayload, mergeMap, oneAtATime, pipe, RetryAfter, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const byKey = (payloads: number[]) => payloads.toSorted((one, other) => (one % 3) - (other % 3))
const byPayload = () => oneAtATime<number>({ by: ({ payload }) => payload % 3 })
const uneven = (payload: number) => wait(1 + ((payload * 7) % 11)).then(() => payload)
const slowFirst = (payload: number) => wait(payload === 0 ? 5_000 : 1).then(() => payload)
const check = (call: (payload: number) => Promise<unknown>, passes = (_: number) => true) =>
  filter<number>(({ payload }) => call(payload).then(() => passes(payload)), { otherwise: 'ack' })

async function threeKeys({ testQueue }: MarbleHelpers, options = {}) {
  const queue = testQueue<number>('', undefined, { onWarning() {}, ...options })
  await queue.enqueueAll(upTo(45).map((payload) => ({ payload, key: `${payload % 3}` })))
  return queue
}

const ALWAYS_IN_ORDER = [
  ['two functions and an RxJS operator', [check(uneven), mapPayload(uneven), rx.tap(() => {})]],
  ['a filter', [check(uneven)]],
  ['a filter of parts', [flatMapPayload((n: number) => [n], { concurrency: 8 }), check(uneven)]],
]
const CHANGE_PAYLOAD = [
  ['a mapPayload', [mapPayload(uneven)]],
  ['a function that is async only now and then', [mapPayload((n: number) => (n % 4 ? n : uneven(n)))]],
  ['two functions', [check(uneven), mapPayload(uneven)]],
  ['a filter upstream of a stage', [check(uneven), mapPayload(uneven, { concurrency: 8 })]],
  ['a filter upstream of a split', [check(uneven), flatMapPayload((n: number) => [n], { concurrency: 8 })]],
  [
    'a filter whose payloads have other keys',
    [mapPayload((n: number) => n / 2), check(uneven), mapPayload((n: number) => n * 2)],
  ],
]

describe.each([
  ['the key of the message', oneAtATime, [...ALWAYS_IN_ORDER, ...CHANGE_PAYLOAD]],
  ['a key from the payload', byPayload, ALWAYS_IN_ORDER],
])('with %s, the order survives', (_, inTurn, cases) => {
  it.each(cases)('%s', (_, steps) =>
    marbles(async (helpers) => {
      const [queue, save] = [await threeKeys(helpers), worker<number>(1)]
      await drain(pipe(queue.source(), ...steps, inTurn(), mergeMap(save, 8)))
      expect(byKey(save.done)).toEqual(byKey(upTo(45)))
    }),
  )

  it('a RetryAfter, a failure and dropped messages', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await threeKeys(helpers, { maxDeliveries: 1 }), worker<number>(1)]
      const errors = { 3: [new RetryAfter(50)], 14: [new Error('bad')] }
      const call = (n: number) => uneven(n).then(() => errors[n]?.length && Promise.reject(errors[n].pop()))
      const passes = (n: number) => n % 5 !== 4
      const flow = pipe(queue.source(), check(call, passes), inTurn(), mergeMap(save, 8))
      await run(flow, { ...quiet, signal: stopAt(1_000) })
      expect(byKey(save.done)).toEqual(byKey(upTo(45).filter(passes)))
    }))
})

it.each([
  ['a filter', {}, check(slowFirst), oneAtATime()],
  ['a filter, with by', {}, check(slowFirst), byPayload()],
  ['a mapPayload', {}, mapPayload(slowFirst), oneAtATime()],
  ['a mapPayload, with perKey', { perKey: {} }, mapPayload(slowFirst), oneAtATime()],
])('a slow call of %s delays only its own key, and a stop releases that key', (_, options, step, inTurn) =>
  marbles(async (helpers) => {
    const [queue, save] = [await threeKeys(helpers, options), worker<number>(1)]
    await run(pipe(queue.source(), step, inTurn, mergeMap(save, 4)), { signal: stopAt(100) })
    expect(byKey(save.done)).toEqual(byKey(upTo(45)).slice(15))
    expect(await queue.stats()).toMatchObject({ ready: 15, claimed: 0 })
  }),
)

it.each([
  [{}, 2 + 5],
  [{ maxDeliveries: 1 }, 2],
])('with %o, the results behind a slow call stay within the look-ahead', (options, released) =>
  marbles(async (helpers) => {
    const queue = await threeKeys(helpers, options)
    const flow = pipe(queue.source(), check(slowFirst), oneAtATime({ lookAhead: 5 }), mergeMap(worker(1), 2))
    expect(await run(flow, { signal: stopAt(100) })).toMatchObject({ released })
  }),
)

it.each([
  [{}, 5, 44, ['MILLRACE_ERROR:overtaken']],
  [{ maxDeliveries: 1 }, 100, 44, ['MILLRACE_ERROR:overtaken']],
  [{}, 100, 30, []],
])(
  'with %o and a look-ahead of %i, a slow call blocks other keys for a second at most',
  (options, lookAhead, count, expected) =>
    marbles(async (helpers) => {
      const kinds: string[] = []
      const queue = await threeKeys(helpers, { ...options, onWarning: ({ kind }) => kinds.push(kind) })
      const save = worker<number>(1)
      const draining = drain(pipe(queue.source(), check(slowFirst), oneAtATime({ lookAhead }), mergeMap(save, 4)))
      const done = await wait(1_200).then(() => save.done.length)
      await draining
      expect([done, kinds]).toEqual([count, expected])
      expect(byKey(save.done.filter(Boolean))).toEqual(byKey(upTo(45).slice(1)))
    }),
)

it.each([
  ['a stage', mapPayload((n) => n, { concurrency: 4 })],
  ['a split', flatMapPayload((n) => [n], { concurrency: 4 })],
])('upstream of %s, a slow call blocks other keys for a second at most', (_, step) =>
  marbles(async (helpers) => {
    const kinds: string[] = []
    const [queue, save] = [await threeKeys(helpers, { onWarning: ({ kind }) => kinds.push(kind) }), worker<number>(1)]
    const draining = drain(pipe(queue.source(), check(slowFirst), step, oneAtATime(), mergeMap(save, 4)))
    const done = await wait(1_200).then(() => save.done.length)
    await draining
    expect([done, kinds]).toEqual([44, ['MILLRACE_ERROR:overtaken']])
  }),
)

it.each([
  ['without perKey', {}, []],
  ['with perKey', { perKey: {} }, []],
  ['downstream of a stage', {}, [mapPayload((n) => n, { concurrency: 4 })]],
])('%s, the repeats after a RetryAfter do not use up a quota', (_, options, upstream) =>
  marbles(async (helpers) => {
    const [queue, save] = [await threeKeys(helpers, options), worker<number>(1)]
    const paid: number[] = []
    let calls = 0
    async function call(payload: number): Promise<number> {
      await uneven(++calls)
      const second = Math.floor(rx.asyncScheduler.now() / 1_000)
      if (paid.filter((each) => each === second).length >= 8) throw new RetryAfter(1_000)
      paid.push(second)
      return payload
    }
    const flow = pipe(queue.source(), ...upstream, mapPayload(call), oneAtATime(), mergeMap(save, 16))
    await run(flow, { signal: stopAt(30_000) })
    expect(byKey(save.done)).toEqual(byKey(upTo(45)))
    expect(paid.length).toBeLessThanOrEqual(45 + 3 * 8)
  }),
)

it('results that were released while they waited leave no surplus of requests', () =>
  marbles(async (helpers) => {
    const [queue, calls, save] = [await threeKeys(helpers), worker<number>(5), worker<number>(1)]
    async function call(payload: number, delivery): Promise<number> {
      await calls(delivery)
      if (payload === 0 && delivery.deliveryCount === 1) throw await wait(200).then(() => new RetryAfter(50))
      return payload
    }
    const steps = [mapPayload(call), mapPayload((n) => n), oneAtATime(), mergeMap(save, 4)]
    await run(pipe(queue.source(), ...steps), { signal: stopAt(2_000) })
    expect([calls.most, byKey(save.done)]).toEqual([4, byKey(upTo(45))])
  }))

it('by never gets a delivery that has failed upstream, and so has no payload', () =>
  marbles(async (helpers) => {
    const [queue, payloads] = [await threeKeys(helpers, { maxDeliveries: 1 }), new Set()]
    const failing = check(async (n) => n === 9 && Promise.reject(new Error('bad')))
    const inTurn = oneAtATime<number>({ by: ({ payload }) => payloads.add(payload) && payload % 3 })
    await drain(pipe(queue.source(), failing, check(uneven), inTurn, mergeMap(worker(1), 4)), quiet)
    expect(payloads).toEqual(new Set(upTo(45)))
  }))

it('a RetryAfter releases no earlier message', () =>
  marbles(async (helpers) => {
    const [queue, save] = [
      await threeKeys(helpers, { perKey: {}, latencies: { claim: 's 19ms r' } }),
      worker<number>(50),
    ]
    const calls: number[] = []
    async function call(payload: number, { deliveryCount }): Promise<number> {
      calls.push(payload)
      await wait({ 3: 7, 6: 5 }[payload] ?? 1)
      if (payload === 6 && deliveryCount === 1) throw new RetryAfter(100)
      return payload
    }
    await run(pipe(queue.source(), mapPayload(call), oneAtATime(), mergeMap(save, 12)), { signal: stopAt(2_000) })
    expect([calls.filter((each) => each === 3), byKey(save.done)]).toEqual([[3], byKey(upTo(45))])
  }))

describe('if by reads a mapped payload,', () => {
  it.each([{}, { perKey: {} }])('with %o, a slow call delays no other message', (options) =>
    marbles(async (helpers) => {
      const [queue, save] = [await threeKeys(helpers, options), worker<number>(1)]
      const lock = oneAtATime<number>({ by: ({ payload }) => payload })
      await run(pipe(queue.source(), mapPayload(slowFirst), lock, mergeMap(save, 4)), { signal: stopAt(100) })
      expect(save.done).toHaveLength(44)
    }),
  )

  it('a slow RetryAfter repeats no other call', () =>
    marbles(async (helpers) => {
      const queue = await threeKeys(helpers)
      let calls = 0
      async function call(payload: number): Promise<number> {
        if (++calls === 1) throw await wait(200).then(() => new RetryAfter(50))
        return payload
      }
      await run(pipe(queue.source(), mapPayload(call), byPayload(), mergeMap(worker(1), 4)), { signal: stopAt(1_000) })
      expect(calls).toBe(46)
    }))

  async function outcomeOf(helpers: MarbleHelpers, steps) {
    const kinds: string[] = []
    const [queue, save] = [await threeKeys(helpers, { onWarning: ({ kind }) => kinds.push(kind) }), worker<number>(1)]
    await drain(pipe(queue.source(), ...steps, byPayload(), mergeMap(save, 8)))
    return { kinds, isInOrder: `${byKey(save.done)}` === `${byKey(upTo(45))}` }
  }

  it.each(CHANGE_PAYLOAD)('the process warns when %s breaks the order of a key', (_, steps) =>
    marbles(async (helpers) => {
      expect(await outcomeOf(helpers, steps)).toEqual({ kinds: ['MILLRACE_ERROR:overtaken'], isInOrder: false })
    }),
  )

  it.each([
    ['only other keys overtake', mapPayload((n: number) => wait(n % 3 ? 1 : 20).then(() => n))],
    ['mapPayload has a concurrency', mapPayload(uneven, { concurrency: 8 })],
  ])('no warning comes if %s', (_, step) =>
    marbles(async (helpers) => {
      expect(await outcomeOf(helpers, [step])).toEqual({ kinds: [], isInOrder: true })
    }),
  )
})
