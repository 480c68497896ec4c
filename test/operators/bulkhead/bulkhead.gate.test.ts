import {
  batch,
  broadcast,
  bulkhead,
  drain,
  flatMapPayload,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  PipelineError,
  pipe,
  RetryAfter,
  retryLater,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { crash } from '../../support/marbles/handlers.ts'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt } from '../../support/stages/calls.ts'

const now = () => rx.asyncScheduler.now()
const modulo = (keys: number, options = {}) =>
  bulkhead<number>({ concurrency: 2, by: ({ payload }) => payload % keys, ...options })
const hang = ({ signal }) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

/** A split whose payload is its number of rows. It counts the rows that it has made. */
function splitter(rowOf = (n: number): unknown => n) {
  function* rows(count: number) {
    for (let n = 0; n < count; n += 1) {
      rows.made += 1
      yield rowOf(n)
    }
  }
  rows.made = 0
  return rows
}

describe.each([
  ['hang', hang],
  ['get a 429', () => Promise.reject(new RetryAfter(4_000))],
])('while the calls for one huge file %s, a small file of another key ends at once', (_, trouble) => {
  const wall = () => bulkhead({ concurrency: 2 })
  const split = (rows) => flatMapPayload(rows, { concurrency: 2 })
  const guarded = (save) => (all) => pipe(all, wall(), mergeMap(save, 4))
  it.each([
    ['in a handler', (rows, save) => [split(rows), guarded(save)]],
    [
      'downstream of batches',
      (rows, save) => [
        split(rows),
        batch({ size: 8, withinMs: 5 }),
        mapBatch((all) => all, { concurrency: 2 }),
        guarded(save),
      ],
    ],
    ['downstream of an RxJS operator', (rows, save) => [split(rows), rx.tap(() => {}), guarded(save)]],
    ['in a branch', (rows, save) => [split(rows), route(() => 'all', { all: guarded(save) })]],
    ['in two branches', (rows, save) => [split(rows), broadcast([guarded(save), guarded(worker(1))])]],
    [
      'in a split of parts',
      (rows, save) => [split(rows), wall(), flatMapPayload((n) => [n, n], { concurrency: 4 }), guarded(save)],
    ],
    ['inside mapParts', (rows, save) => [mapParts(rows, guarded(save), { concurrency: 2 }), mergeMap(worker(1), 1)]],
  ])('%s', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueue(50_000, { key: 'huge' })
      void wait(100).then(() => queue.enqueue(10, { key: 'small', id: 'small' }))
      const rows = splitter()
      let calls = 0
      const save = (delivery) => (++calls > 4 && delivery.key === 'huge' ? trouble(delivery) : wait(5))
      await run(queue.source().pipe(...stepsOf(rows, save)), { signal: stopAt(200), ...quiet })
      expect([seen.acks, queue.inspect().stats.claimed]).toEqual([['small'], 0])
      expect(rows.made).toBeLessThan(140)
    }),
  )
})

it('finds another key while the backlogs of two keys keep all lanes busy', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 101, { broker: {} })
    const save = worker(10)
    await drain(
      pipe(
        queue.source(),
        bulkhead({ concurrency: 2, by: ({ payload }) => Math.floor(payload / 50) }),
        mergeMap(save, 4),
      ),
    )
    expect(save.done.indexOf(100)).toBe(4)
  }))

describe('splits', () => {
  it('a paused split goes on, and keeps the lanes of its key busy', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [save, beganAt] = [worker(1), now()]
      await drain(
        pipe(
          queue.source(),
          flatMapPayload(() => upTo(200)),
          modulo(1),
          mergeMap(save, 8),
        ),
      )
      expect([save.done, save.most, now() - beganAt]).toEqual([upTo(200), 2, 100])
    }))

  it('a failure ends a paused split', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const fail = () => wait(5).then(() => Promise.reject(new Error('bad row')))
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(200)),
        modulo(1),
        mergeMap(fail, 8),
      )
      expect(await drain(flow, quiet)).toMatchObject({ deadLettered: 1 })
    }))

  it('open splits take turns in a batch', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const shares: number[] = []
      const embed = (rows) => wait(shares.push(rows.filter(Boolean).length)).then(() => rows)
      const split = flatMapPayload((n) => Array(32).fill(n), { concurrency: 2 })
      await drain(
        pipe(
          queue.source(),
          split,
          batch({ size: 16, withinMs: 9 }),
          mapBatch(embed, { concurrency: 1 }),
          modulo(2),
          mergeMap(worker(1), 4),
        ),
      )
      expect(shares).toEqual([8, 8, 8, 8])
    }))

  it.each([
    ['text', 'x'.repeat(200_000)],
    ['a buffer', new Uint8Array(200_000)],
    ['a row with a bigint and a map', { id: 1n, files: new Map([['a', new ArrayBuffer(200_000)]]) }],
  ])('a split pauses sooner if its parts are large: %s', (_, row) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0)
      await queue.enqueue(1_000, { key: 'a' })
      const rows = splitter(() => row)
      await run(pipe(queue.source(), flatMapPayload(rows), bulkhead({ concurrency: 2 }), mergeMap(hang, 4)), {
        signal: stopAt(50),
      })
      expect(rows.made).toBeLessThan(10)
    }),
  )
})

describe('claims', () => {
  const large = mapPayload(() => new Uint8Array(1_000))
  const ofOneKey = (options) => modulo(1, { by: () => 'a', ...options })
  it.each([
    ['its lanes, while all keys differ', [modulo(99)], {}, 4],
    ['its lanes and its look-ahead, for one key', [modulo(1, { lookAhead: 10 })], {}, 14],
    ['as many from a broker', [modulo(1, { lookAhead: 10 })], { broker: {} }, 14],
    ['as many and the lane of a split', [flatMapPayload((n) => [n]), modulo(1, { lookAhead: 10 })], {}, 15],
    ['fewer if their payloads are large', [large, ofOneKey({ lookAheadBytes: 4_000 })], {}, 9],
    ['its lanes, if a crash would cost the only attempt', [modulo(1)], { maxDeliveries: 1 }, 4],
  ])('it holds %s', (_, steps, options, most) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 30, options)
      const draining = drain(queue.source().pipe(...steps, mergeMap(worker(10), 4)))
      await wait(5)
      expect([queue.inspect().stats.claimed, (await draining).acked]).toEqual([most, 30])
    }),
  )

  it('the last attempts of a failing key block no other key', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 20, { maxDeliveries: 3 })
      void wait(100).then(() => queue.enqueue(-1, { id: 'other' }))
      const save = (d) => (d.payload < 0 ? wait(1) : d.attempt < 3 ? Promise.reject(new Error('down')) : hang(d))
      const steps = [
        modulo(1, { by: ({ payload }) => Number(payload < 0) }),
        retryLater({ baseMs: 1 }),
        mergeMap(save, 4),
      ]
      await run(queue.source().pipe(...steps), { signal: stopAt(110), ...quiet })
      expect(seen.acks).toEqual(['other'])
    }))

  it('a stop releases the waiting messages at once, also with drainMs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const flow = pipe(queue.source(), modulo(1), mergeMap(worker(10), 4))
      expect(await run(flow, { signal: stopAt(5), drainMs: 1_000 })).toMatchObject({ acked: 2, released: 7 })
    }))

  it('all pipelines of one operator share its bound', () =>
    marbles(async (helpers) => {
      const [wall, save] = [modulo(1), worker<number>(10)]
      const work = async () => drain(pipe((await numbers(helpers, 5)).queue.source(), wall, mergeMap(save, 4)))
      await Promise.all([work(), work()])
      expect([save.done.length, save.most]).toEqual([10, 2])
    }))
})

describe('mistakes', () => {
  it.each([
    undefined,
    4,
    {},
    { concurrency: 0 },
    { concurrency: 1, by: 'user' },
    { concurrency: 1, lookAheadBytes: 0 },
  ])('refuses the options %j', (options) => {
    expect(() => bulkhead(options)).toThrow(InvalidOptionError)
  })

  it('refuses results, batches and autoAck', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      expect(() => pipe(queue.source(), mergeMap(worker(1), 1), modulo(1))).toThrow(PipelineError)
      for (const source of [queue.source({ autoAck: true }), pipe(queue.source(), batch({ size: 1, withinMs: 1 }))])
        await expect(drain(pipe(source, modulo(1), mergeMap(worker(1), 1)))).rejects.toThrow('bulkhead()')
    }))
})

it('looks ahead for only one message of a free key for each busy lane, and again when those have begun', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 30)
    const claimed = claimedAt(queue, 5, 15, 25)
    const save = ({ payload }) => wait(payload === 0 ? 100 : 10)
    await drain(
      queue.source().pipe(bulkhead({ concurrency: 1, by: ({ payload }) => Math.max(1, payload) }), mergeMap(save, 2)),
    )
    // Two run, one waits for its key, and two wait for a lane.
    expect(await claimed).toEqual([5, 5, 5])
  }))

it('does not look ahead past messages that have lost a lease', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 12)
    await crash(queue, 12, 1)
    await wait(1)
    const claimed = claimedAt(queue, 5)
    await drain(queue.source().pipe(modulo(1), mergeMap(worker(10), 4)))
    expect(await claimed).toEqual([4])
  }))

it.each([
  ['a Set', new Set(['x'.repeat(1_000)])],
  ['the fields after a null', { none: null, row: { text: 'x'.repeat(1_000) } }],
  ['numbers', upTo(125)],
])('weighs %s in a waiting payload', (_, payload) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 30)
    const claimed = claimedAt(queue, 5)
    await drain(
      queue.source().pipe(
        mapPayload(() => payload),
        modulo(1, { by: () => 'a', lookAheadBytes: 4_000 }),
        mergeMap(worker(10), 4),
      ),
    )
    expect(await claimed).toEqual([9])
  }),
)

it.each([
  [1, 64],
  [70, 70],
])('with a concurrency of %i, a split pauses when %i of its parts wait', (concurrency, waiting) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0)
    await queue.enqueue(500, { key: 'a' })
    const rows = splitter()
    await run(queue.source().pipe(flatMapPayload(rows), bulkhead({ concurrency }), mergeMap(hang, concurrency + 1)), {
      signal: stopAt(5),
    })
    expect(rows.made - concurrency - waiting).toBeOneOf([0, 1])
  }),
)

it.each([{}, { maxDeliveries: 1 }])(
  'a file counts once for the look-ahead, and only while its parts wait: %j',
  (options) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 12, options)
      const claimed = claimedAt(queue, 5, 95, 185)
      await drain(
        queue.source().pipe(
          flatMapPayload(() => upTo(3)),
          modulo(1, { concurrency: 1, lookAhead: 2 }),
          mergeMap(worker(10), 2),
        ),
      )
      // The third file that waits takes the place of the free lane.
      expect(await claimed).toEqual([3, 3, 3])
    }),
)

it.each([
  ['an unchanged payload', (n) => n, 0],
  ['a text', () => 'abc', 3],
  ['an object with null', () => ({ a: null, b: ['xy'] }), 8 + 8 + 8 + 2],
  ['a buffer', () => new Uint8Array(5), 5],
])('lookAheadBytes counts %s and its stored byte exactly', (_, map, bytes) =>
  marbles(async ({ testQueue }) => {
    const claimsWith = async (lookAheadBytes: number) => {
      const queue = testQueue('')
      for (const n of upTo(9)) void wait(n).then(() => queue.enqueue(n))
      const flow = queue
        .source()
        .pipe(mapPayload(map), bulkhead({ concurrency: 1, by: () => 'a', lookAheadBytes }), mergeMap(hang, 2))
      return (await run(flow, { signal: stopAt(10) })).released
    }
    // One message is in flight. Beyond the bound, each of the two lanes has requested one more.
    expect([await claimsWith(3 * (bytes + 1) - 1), await claimsWith(3 * (bytes + 1))]).toEqual([1 + 2 + 2, 1 + 3 + 2])
  }),
)
