/** A resumable message waits out a long `RetryAfter` in its store. */
import {
  batch,
  broadcast,
  checkpoint,
  concatMap,
  filter,
  flatMapPayload,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  RetryAfter,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { failsFirst, recorder } from '../../support/stages/calls.ts'
import { limitedApi, payloads, rows } from '../../support/stages/limited-api.ts'

const LONG_MS = 10_000
const IDLE = { until: 'idle' } as const
const rowsOf = (file: number) => upTo(25).map((row) => `${file}.${row}`)
const split = (concurrency = 1) => flatMapPayload(rowsOf, { resumable: true, concurrency })
const oneRow = () => flatMapPayload(() => ['row'], { resumable: true })
const inBatches = (save = worker(1)) => [batch({ size: 100, withinMs: 200 }), mergeMap(save, 1)]

/** Refuses each call with a row from `from` on of file 0, until the test opens it. */
function closedFrom(from: number, error = new RetryAfter(LONG_MS)) {
  const api = { isOpen: false, saved: [] as string[], save }
  async function save(value) {
    await wait(1)
    if (!api.isOpen && payloads(value).some((row) => rowsOf(0).indexOf(row) >= from)) throw error
    api.saved.push(...payloads(value))
  }
  return api
}

describe.each([
  ['with keys', { perKey: {} }],
  ['without keys', {}],
])('in a queue %s', (_, settings) => {
  it.each([
    ['a handler', (call) => [split(), mergeMap((row) => call(row.payload), 4)]],
    ['a stage upstream of a batch', (call) => [split(), mapPayload(call, { concurrency: 4 }), ...inBatches()]],
    [
      'a filter upstream of a batch',
      (call) => [split(), filter((row) => call(row.payload), { otherwise: 'ack' }), ...inBatches()],
    ],
    ['a batch', (call) => [split(), batch({ size: 2, withinMs: 5 }), mergeMap((two) => call(payloads(two)), 2)]],
    [
      'mapParts',
      (call) => [
        mapParts(
          rowsOf,
          mergeMap(async (row) => void (await call(row.payload)), 4),
          { resumable: true },
        ),
        mergeMap(worker(1), 1),
      ],
    ],
    [
      'the split itself',
      (call) => [
        flatMapPayload(
          async function* (_, { cursor = 0 }) {
            for (let page = cursor; page < 25; page += 1) yield* [await call(page), checkpoint(page + 1)]
          },
          { resumable: true },
        ),
        ...inBatches(),
      ],
    ],
  ])('it holds no claim after a limit in %s, and repeats no call that the limit has allowed', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const latencies = { claim: { request: 2, reply: 2 }, settle: { request: 2, reply: 2 } }
      const { queue, seen } = await numbers(helpers, 0, { ...settings, latencies })
      await queue.enqueue(0, { id: 'file', key: 'a' })
      const api = limitedApi(10, LONG_MS)
      const working = run(queue.source(IDLE).pipe(...operatorsOf(api.call)), { signal: stopAt(4 * LONG_MS) })
      await wait(1_000)
      expect(await queue.explain('file')).toMatchObject({ state: 'limited', limit: 'retryAfter', attempt: 1 })
      expect([(await working).acked, api.paid.length, new Set(api.paid).size, seen.warnings]).toEqual([1, 25, 25, []])
    }),
  )
})

it('other keys get the lanes, a second worker waits too, and resume() ends the wait', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll(['a', 'b'].map((key, payload) => ({ key, payload })))
    const api = closedFrom(10)
    const work = (ms: number) => run(pipe(queue.source(), split(), mergeMap(api.save, 4)), { signal: stopAt(ms) })
    const first = work(1_000)
    await wait(100)
    expect(api.saved).toHaveLength(10 + 25)
    api.isOpen = true
    expect(await work(100)).toMatchObject({ acked: 0, released: 0 })
    await queue.resume({ key: 'a' })
    expect([(await first).acked, api.saved.length]).toEqual([2, 50])
  }))

it.each([
  ['the wait is short', new RetryAfter(5_000), () => []],
  ['the error says inPlace', new RetryAfter(LONG_MS, { inPlace: true }), () => []],
  [
    'it comes from a second split, whose parts no cursor keeps',
    undefined,
    () => [flatMapPayload((row) => ['other', row])],
  ],
])('a part waits in its lane if %s', (_, error, between) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const working = run(queue.source().pipe(split(), ...between(), mergeMap(closedFrom(10, error).save, 1)), {
      signal: stopAt(200),
    })
    await wait(199)
    expect(queue.inspect().stats.claimed).toBe(1)
    await working
  }),
)

it('a finished branch of a broadcast does not run again', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const [mail, api] = [worker(1), limitedApi(1, LONG_MS)]
    const branches = broadcast([concatMap(mail), concatMap(({ id }) => api.call(id))], { resumable: ['mail', 'index'] })
    expect(await run(pipe(queue.source(IDLE), branches))).toMatchObject({ acked: 2, released: 1 })
    expect([mail.done, api.paid]).toEqual([
      [0, 1],
      ['0', '1'],
    ])
  }))

it('the parts leave an ordered stage in their order', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    let calls = 0
    const call = (row) =>
      ++calls % 12 === 0 ? wait(3).then(() => Promise.reject(new RetryAfter(LONG_MS))) : wait(calls % 7).then(() => row)
    const save = worker(5)
    await run(pipe(queue.source(IDLE), split(), mapPayload(call, { concurrency: 4, ordered: true }), concatMap(save)))
    expect(save.done.join()).toBe([0, 1].flatMap(rowsOf).join())
  }))

it('a file ends although its first stage uses up the quota of its handler in each delivery', () =>
  marbles(
    async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const api = limitedApi(2, LONG_MS)
      const flow = pipe(
        queue.source(IDLE),
        flatMapPayload(() => upTo(3), { resumable: true }),
        mapPayload(api.call, { concurrency: 2 }),
        mergeMap(api.call, 1),
      )
      expect(await run(flow, { signal: stopAt(40 * LONG_MS) })).toMatchObject({ acked: 1 })
    },
    { maxFrames: 50 * LONG_MS },
  ))

it('a file of a key ends although its download uses up the quota of its handler in each delivery', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueue(0, { key: 'a' })
    const { call } = limitedApi(1, 6_000)
    const flow = pipe(
      queue.source(IDLE),
      flatMapPayload(() => call(['row']), { resumable: true }),
      mergeMap(call, 1),
    )
    expect(await run(flow, { signal: stopAt(90_000) })).toMatchObject({ acked: 1 })
  }))

it('a stop lets the parts finish that have passed the limit', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const save = worker(20)
    const flow = pipe(
      queue.source(),
      split(),
      mapPayload(limitedApi(4, 4_000).call, { concurrency: 5 }),
      concatMap(save),
    )
    const working = run(flow, { signal: stopAt(15), drainMs: 1_000 })
    expect(await Promise.race([working, wait(200)])).toMatchObject({ released: 1 })
    expect(save.done).toHaveLength(4)
  }))

describe('a refused batch', () => {
  it.each([
    ['cools each of its keys', {}, 'limited'],
    ['of one key leaves the other keys alone', { by: ({ key }) => key }, 'done'],
  ])('%s', (_, options, state) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll(['a', 'b'].map((key, payload) => ({ id: key, key, payload })))
      const api = closedFrom(0)
      const working = run(
        pipe(queue.source(IDLE), split(2), batch({ size: 50, withinMs: 10, ...options }), concatMap(api.save)),
      )
      await wait(100)
      await queue.enqueue(2, { id: 'c', key: 'c' })
      await wait(100)
      const states = await Promise.all(['a', 'b', 'c'].map(async (id) => (await queue.explain(id)).state))
      api.isOpen = true
      expect([states, (await working).acked, api.saved.length]).toEqual([['limited', state, 'done'], 3, 75])
    }),
  )

  it('keeps its members that cannot resume', () =>
    marbles(async (helpers) => {
      const [one, other] = [await numbers(helpers, 1), await numbers(helpers, 1)]
      const api = closedFrom(20)
      const both = merge([pipe(one.queue.source(IDLE), split()), pipe(other.queue.source(IDLE), rows())])
      const working = run(pipe(both, batch({ size: 30, withinMs: 10 }), concatMap(api.save)))
      await wait(100)
      const claimed = [one, other].map(({ queue }) => queue.inspect().stats.claimed)
      api.isOpen = true
      expect([claimed, (await working).acked, api.saved.length]).toEqual([[0, 1], 2, 50])
    }))
})

it('after a long RetryAfter, earlier parts still get their call, and later ones wait for the next delivery', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const lookUp = mapPayload((row) => wait([9, 1, 5][row]).then(() => row), { concurrency: 3 })
    const save = recorder(failsFirst(new RetryAfter(20_000)))
    const flow = queue.source().pipe(
      flatMapPayload(() => upTo(3), { resumable: true }),
      lookUp,
      route(({ payload }) => (payload === 1 ? 'a' : 'b'), { a: mergeMap(save, 1), b: mergeMap(save, 2) }),
    )
    expect(await run(flow, { signal: stopAt(21_000) })).toMatchObject({ acked: 1, released: 1 })
    expect(save.calls).toEqual(['1@1', '0@9', '1@20003', '2@20007'])
  }))

it.each([
  [
    'stays for three waits in its tenth delivery if a release repeats a stage',
    [mapPayload(String, { concurrency: 1 }), oneRow()],
    [10, 10, 10, 10, 11],
  ],
  [
    'does so if a release repeats a stage of its part',
    [oneRow(), mapPayload(String, { concurrency: 1 })],
    [10, 10, 10, 10, 11],
  ],
  ['is always released if that repeats no call', [oneRow()], [10, 11, 12, 13, 14]],
])('a message without a finished part %s', (_, steps, expected) =>
  marbles(async (helpers) => {
    const [{ queue }, deliveries] = [await numbers(helpers, 1), []]
    const call = ({ deliveryCount }) => deliveries.push(deliveryCount) < 14 && Promise.reject(new RetryAfter(5_001))
    await run(queue.source(IDLE).pipe(...steps, mergeMap(call, 1)))
    expect(deliveries.slice(9)).toEqual(expected)
  }),
)

it.each([
  [6_000, 9_000],
  [9_000, 6_000],
])('after waits of %i and %i ms in two branches, the store keeps the longer one', (...waits) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const calls = waits.map((ms) => recorder(failsFirst(new RetryAfter(ms))))
    await run(
      pipe(
        queue.source(IDLE),
        broadcast(
          calls.map((call) => concatMap(call)),
          { resumable: ['a', 'b'] },
        ),
      ),
    )
    expect(calls.map((call) => call.calls.join())).toEqual(['0@0,0@9001', '0@0,0@9001'])
  }),
)
