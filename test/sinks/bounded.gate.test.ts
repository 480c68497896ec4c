/** `toQueue` into a queue with a bound, with round trips in virtual time. */
import { consume, flatMapPayload, mapPayload, pipe, Queue, type QueueOptions, retryInPlace, toQueue } from 'millrace'
import { cancelSweep, faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../support/pipelines.ts'
import { expectUnfinished } from '../support/unfinished.ts'

const latencies = { enqueue: '-s-r', claim: '-s-r', settle: '-s-r' }

/** Two queues on another backend than the source's. Only `rows` has the limits. */
function targets({ testQueue }: MarbleHelpers, limits: QueueOptions<number>['limits']) {
  const backend = faultyBackend(testQueue('', undefined, { latencies }).backend)
  const enqueues = () => backend.calls.filter((verb) => verb === 'enqueue').length
  return {
    rows: new Queue<number>('rows', { backend, limits }),
    archive: new Queue<number>('archive', { backend }),
    enqueues,
  }
}

const rowsOf = (count: number) => flatMapPayload((n: number) => upTo(count).map((row) => n * count + row))

describe('the parts of a split', () => {
  async function* inBursts() {
    for (const row of upTo(30)) {
      if (row % 10 === 0) await wait(4)
      yield row
    }
  }

  it.each([
    ['a list', { maxLength: 10 }],
    ['a list', { maxBytes: 20 }],
    ['a list', { maxLength: 10, whenFull: 'dropOldest' }],
    ['one queue', { maxLength: 10 }],
    ['one queue', { maxLength: 15, whenFull: 'dropOldest' }],
  ] as const)('all reach a quick worker through %s with %o', (kind, limits) =>
    marbles(async (helpers) => {
      const [{ queue }, { rows, archive }] = [await numbers(helpers, 1), targets(helpers, limits)]
      const work = worker<number>(8)
      const working = rows.work(work, { concurrency: 5, signal: stopAt(1_000) })
      const split = pipe(queue.source({ until: 'empty' }), flatMapPayload(inBursts))
      const { acked } = await toQueue(split, kind === 'a list' ? [rows, archive] : rows)
      await working
      expect([acked, work.done]).toEqual([1, upTo(30)])
    }),
  )

  it('do not delay a stop while they go one by one', () =>
    marbles(async (helpers) => {
      const [{ queue }, { rows }] = [await numbers(helpers, 1), targets(helpers, { maxLength: 100 })]
      const moving = toQueue(pipe(queue.source(), rowsOf(150)), rows, { signal: stopAt(20) })
      expect(await Promise.race([moving, wait(30)])).toMatchObject({ released: 1 })
    }))

  it.each([{ maxLength: 250 }, { maxBytes: 750 }])('share their calls while they fit into %o', (limits) =>
    marbles(async (helpers) => {
      const [{ queue }, { rows, enqueues }] = [await numbers(helpers, 1), targets(helpers, limits)]
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(200)), rows)
      expect((await rows.stats()).ready).toBe(200)
      expect(enqueues()).toBeLessThan(20)
    }),
  )

  const small = (count: number) => upTo(count).map(() => 'x'.repeat(10))
  const withLarge = (length: number) => small(600).map((row, at) => (at % 300 === 299 ? 'x'.repeat(length) : row))

  it.each([
    ['290 rows', { maxLength: 300 }, 0, small(290), 100],
    ['300 rows', { maxLength: 300, whenFull: 'dropOldest' }, 0, small(300), 100],
    ['280 rows', { maxLength: 300 }, 10, small(280), 300],
    ['small and large rows', { maxBytes: 50_000 }, 0, withLarge(8_000), 100],
    ['small and large rows', { maxBytes: 50_000 }, 10, withLarge(8_000), 100],
  ] as const)('do not wait if %s fit into %o beside %i messages', (_, limits, others, items, maxMs) =>
    marbles(async (helpers) => {
      const [{ queue }, { rows }] = [await numbers(helpers, 1), targets(helpers, limits)]
      await rows.enqueueAll(upTo(others).map((payload) => ({ payload })))
      const split = pipe(
        queue.source({ until: 'empty' }),
        flatMapPayload(() => items),
      )
      await toQueue(split, rows, { signal: stopAt(maxMs) })
      expect((await rows.stats()).ready).toBe(others + items.length)
    }),
  )

  it('share their calls once a queue without workers drops its oldest', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const { rows, enqueues } = targets(helpers, { maxLength: 50, whenFull: 'dropOldest' })
      await rows.enqueueAll(upTo(50).map((payload) => ({ payload })))
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(50)), rows)
      expect(enqueues()).toBe(2)
    }))

  it.each(['reject', 'dropOldest'] as const)('of two flows all reach a worker that starts late, with %s', (whenFull) =>
    marbles(async (helpers) => {
      const [{ queue }, { rows, archive }] = [await numbers(helpers, 0), targets(helpers, { maxLength: 100, whenFull })]
      const [{ queue: other }, work] = [await numbers(helpers, 1), worker<number>(1)]
      await queue.enqueue(1)
      const move = (files) => toQueue(pipe(files.source({ until: 'empty' }), rowsOf(100)), [rows, archive])
      const working = wait(130).then(() => rows.work(work, { concurrency: 10, signal: stopAt(1_000) }))
      await Promise.all([move(queue), move(other), working])
      expect(work.done).toHaveLength(200)
    }),
  )
})

describe.each(['whole messages', 'parts'])('with waitForRoom, %s', (kind) => {
  const waitForRoom = true

  describe.each(['the same backend', 'another backend', 'a foreign queue'])('into %s', (where) => {
    /** A flow of the numbers from 0 to 11, as 12 messages or as the parts of three. */
    async function setUp(helpers: MarbleHelpers, options: Partial<QueueOptions<number>>, sourceOptions = {}) {
      const { queue, seen } = await numbers(helpers, kind === 'parts' ? 3 : 12, { latencies, maxDeliveries: 1 })
      const { backend } = where === 'the same backend' ? queue : helpers.testQueue('', undefined, { latencies })
      const rows = new Queue<number>('rows', { backend, ...options })
      // A queue of another copy of Millrace shows only its public methods, and so does this object.
      const foreign = Object.assign(Object.create(rows), { enqueue: rows.enqueue.bind(rows) })
      const to = where === 'a foreign queue' ? foreign : rows
      const stage = kind === 'parts' ? rowsOf(4) : mapPayload((n: number) => n, { concurrency: 1 })
      const flow = pipe(queue.source({ until: 'empty', ...sourceOptions }), stage)
      return { queue, seen, rows, to, flow, archive: new Queue<number>('archive', { backend }) }
    }

    it.each([
      ['one queue', { maxLength: 3 }],
      ['a list', { maxBytes: 3 }],
    ])('reach %s with %o in their order, after a wait beyond maxLeaseMs', (form, limits) =>
      marbles(async (helpers) => {
        const leases = { leaseMs: 900, maxLeaseMs: 1_000 }
        const { seen, rows, to, flow, archive } = await setUp(helpers, { limits }, leases)
        const work = worker<number>(20)
        const working = wait(3_000).then(() => rows.work(work, { signal: stopAt(2_000) }))
        const summary = await toQueue(flow, form === 'a list' ? [archive, to] : to, { waitForRoom })
        await working
        expect(summary).toMatchObject({ released: 0, deadLettered: 0, lost: 0 })
        expect([work.done, seen.warnings]).toEqual([upTo(12), []])
        expect((await archive.stats()).ready).toBe(form === 'a list' ? 12 : 0)
      }),
    )

    it('are released when the drain of a stop ends, without a failure', () =>
      marbles(async (helpers) => {
        const { queue, to, flow } = await setUp(helpers, { limits: { maxLength: 4 } })
        const failures: unknown[] = []
        const options = { waitForRoom, signal: stopAt(700), drainMs: 100, onFailure: (each) => failures.push(each) }
        await expectUnfinished(Promise.race([toQueue(flow, to, options), wait(820)]))
        expect(await queue.stats()).toMatchObject({ claimed: 0, dead: 0, ready: kind === 'parts' ? 2 : 8 })
        expect(failures).toEqual([])
      }))

    it('fail if one alone exceeds maxBytes, and the others go on', () =>
      marbles(async (helpers) => {
        const { rows, to, flow } = await setUp(helpers, { limits: { maxBytes: 14 } })
        const errors: string[] = []
        const onFailure = ({ error }) => errors.push(error.message)
        await toQueue(flow, to, ({ payload }) => (payload === 3 ? 1e14 : payload), { waitForRoom, onFailure })
        expect(errors).toEqual([expect.stringContaining('maxBytes is 14. This call alone needs 15')])
        expect((await rows.stats()).ready).toBe(11)
      }))
  })

  it('pass the middleware of the target once, and leave no claim at any instant of a stop', () =>
    cancelSweep({
      arrivals: 'ab',
      frames: 14,
      options: { latencies: { enqueue: 's-r', settle: 's-r' } },
      async scenario(source, { queue, signal, doneWhen }) {
        const passed: string[] = []
        const enqueue = ({ entries }, next) => {
          passed.push(entries[0].payload)
          return next(entries)
        }
        doneWhen((id) => id === 'a')
        const limits = { maxLength: 1 }
        const to = new Queue<string>('rows', { backend: queue.backend, limits, middleware: [{ enqueue }] })
        const flow = kind === 'parts' ? flatMapPayload((text: string) => [text])(source) : source
        await toQueue(flow, to, { signal, waitForRoom })
        expect(passed).toEqual([...new Set(passed)])
      },
    }))
})

describe('with waitForRoom', () => {
  it('parts share their calls up to the bound', () =>
    marbles(async (helpers) => {
      const [{ queue }, { rows, enqueues }] = [await numbers(helpers, 1), targets(helpers, { maxLength: 50 })]
      const moving = toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(100)), rows, { waitForRoom: true })
      await wait(100)
      expect((await rows.stats()).ready).toBe(50)
      await rows.purge()
      expect(await moving).toMatchObject({ acked: 1 })
      expect(enqueues()).toBeLessThan(30)
    }))

  it('middleware learns how the last try of an atomic move has ended', () =>
    marbles(async (helpers) => {
      const [{ queue }, ends] = [await numbers(helpers, 2), [] as string[]]
      const enqueue = ({ entries }, next) => next(entries).then(([{ status }]) => void ends.push(status))
      const rows = new Queue('rows', { backend: queue.backend, limits: { maxLength: 1 }, middleware: [{ enqueue }] })
      const moving = toQueue(queue.source({ until: 'empty' }), rows, { waitForRoom: true })
      await Promise.all([moving, wait(50).then(() => rows.take())])
      expect(ends).toEqual(['enqueued', 'enqueued'])
    }))

  it('a message that autoAck has acked waits too, until a stop', () =>
    marbles(async (helpers) => {
      const [{ queue }, { rows }] = [await numbers(helpers, 4), targets(helpers, { maxLength: 1 })]
      const moving = toQueue(queue.source({ autoAck: true }), rows, { waitForRoom: true, signal: stopAt(200) })
      await Promise.all([moving, wait(50).then(() => rows.take())])
      expect([await rows.take(), await queue.take()]).toEqual([1, 3])
    }))
})

it.each([
  ['256 KiB', 1, 20, 'x'.repeat(100_000), 6],
  ['ten messages', 30, 1, 'x', 20],
])('while the target does not answer, toQueue holds two calls of %s', (_, messages, parts, row, most) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, messages)
    const target = helpers.testQueue('', undefined, { latencies: { enqueue: { request: 50, reply: 0 } } })
    const map = vi.fn(() => row)
    const moving = toQueue(queue.source({ until: 'empty' }).pipe(flatMapPayload(() => upTo(parts))), target, map)
    await wait(40)
    expect(map.mock.calls.length).toBeLessThanOrEqual(most)
    expect([(await moving).acked, target.inspect().stats.ready]).toEqual([messages, messages * parts])
  }),
)

it.each([
  [{ maxLength: 100 }, 0, 1],
  [{ maxLength: 100 }, 85, 10],
  [{ maxBytes: 150_000 }, 0, 1],
  [{ maxBytes: 150_000 }, 135, 10],
])('ten parts go to a queue with %j and %i delayed messages in %i calls', (limits, delayed, calls) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const target = helpers.testQueue('', undefined, { limits })
    const row = 'x'.repeat(1_000)
    for (const _ of upTo(delayed)) await target.enqueue(row, { delayMs: 9_000 })
    await toQueue(queue.source({ until: 'empty' }).pipe(flatMapPayload(() => Array(10).fill(row))), target)
    expect(target.backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(delayed + calls)
  }),
)

it('a part that a full queue refuses is retried in place, and keeps its position', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const target = helpers.testQueue('', undefined, { limits: { maxLength: 2 } })
    const save = worker(0)
    void wait(10).then(() => consume(target.source(), save, { signal: stopAt(500) }))
    const flow = queue.source({ until: 'empty' }).pipe(
      flatMapPayload(() => upTo(4)),
      retryInPlace({ times: 1, baseMs: 100 }),
    )
    expect(await toQueue(flow, target, quiet)).toMatchObject({ acked: 1, released: 0 })
    await wait(5)
    expect(save.done).toEqual(upTo(4))
  }))

it('with waitForRoom, parts go one by one to a small queue that drops its oldest', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const target = helpers.testQueue('', undefined, { limits: { maxLength: 10, whenFull: 'dropOldest' } })
    await toQueue(queue.source({ until: 'empty' }).pipe(flatMapPayload(() => upTo(5))), target, { waitForRoom: true })
    expect(target.backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(5)
  }))
