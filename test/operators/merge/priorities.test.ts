import { batch, drain, InvalidOptionError, mapPayload, merge, mergeMap, pipe, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const now = () => rx.asyncScheduler.now()

/** A queue whose payloads are its name. */
async function filled({ testQueue }: MarbleHelpers, name: string, count: number, options = {}) {
  const queue = testQueue<string>('', undefined, options)
  await queue.enqueueAll(upTo(count).map(() => ({ payload: name })))
  return queue
}

describe('priority', () => {
  it.each([
    ['a quick store', {}, (work) => [mergeMap(work, 2)]],
    ['a slow store', { latencies: { claim: '--s--r' } }, (work) => [mergeMap(work, 2)]],
    ['a broker', { broker: {} }, (work) => [mergeMap(work, 1)]],
    ['a stage behind it', {}, (work) => [mapPayload(String, { concurrency: 2 }), mergeMap(work, 2)]],
    ['batches behind it', {}, (work) => [batch({ size: 2, withinMs: 1 }), mergeMap(work, 1)]],
  ])('serves the lowest number first, with %s', (_, options, stepsOf) =>
    marbles(async (helpers) => {
      const [bulk, urgent] = [await filled(helpers, 'b', 4), await filled(helpers, 'U', 8, options)]
      const work = worker<string>(10)
      const jobs = merge([[bulk.source(), { priority: 1 }], urgent.source()])
      await run(jobs.pipe(...stepsOf(work)), { signal: stopAt(500) })
      expect(work.done.join('')).toBe('UUUUUUUUbbbb')
    }),
  )

  /** Four lanes work on bulk, and become free from frame 100 on, one in each frame. The urgent messages arrive in frame 50. */
  async function playBurst(helpers: MarbleHelpers, options) {
    const [bulk, urgent] = [await filled(helpers, 'b', 8), await filled(helpers, 'U', 0, options)]
    const began: [string, number][] = []
    const work = ({ payload }, index: number) =>
      began.push([payload, now()]) && wait(index < 4 ? 100 + index - now() : 100)
    void wait(50).then(() => urgent.enqueueAll(upTo(8).map(() => ({ payload: 'U' }))))
    await run(pipe(merge([[bulk.source(), { priority: 1 }], urgent.source()]), mergeMap(work, 4)), {
      signal: stopAt(900),
    })
    return began.slice(4)
  }

  it('holds at the start of a burst, for the lanes that become free during one round trip', () =>
    marbles(async (helpers) => {
      const began = await playBurst(helpers, { latencies: { claim: '--s--r' } })
      expect(began.map(([payload]) => payload).join('')).toBe('UUUUUUUUbbbb')
    }))

  it('keeps lanes for 250 ms at most if the urgent store hangs at the start of a burst', () =>
    marbles(async (helpers) => {
      const began = await playBurst(helpers, { latencies: { claim: [{ reply: 1 }, { reply: 2_000 }] } })
      expect(began[0]).toEqual(['b', 350])
    }))

  it('keeps the lanes busy while urgent messages trickle in from a distant store', () =>
    marbles(async (helpers) => {
      const urgent = await filled(helpers, 'U', 0, { latencies: { claim: { request: 40, reply: 40 } } })
      const bulk = await filled(helpers, 'b', 300)
      for (const n of upTo(20)) void wait(100 * n).then(() => urgent.enqueue('U'))
      const jobs = merge([urgent.source(), [bulk.source(), { priority: 1 }]])
      const work = mergeMap((_, index) => wait(11 + ((index * 7) % 13)), 4)
      expect((await run(pipe(jobs, work), { signal: stopAt(2_000) })).acked).toBeGreaterThan(120)
    }))

  it('holds at the start of a burst again, some seconds after a trickle', () =>
    marbles(async (helpers) => {
      const urgent = await filled(helpers, 'U', 0, { latencies: { claim: { request: 40, reply: 40 } } })
      const bulk = await filled(helpers, 'b', 400)
      for (const n of upTo(20)) void wait(100 * n).then(() => urgent.enqueue('trickle'))
      let began: string[] = []
      void wait(6_100).then(() => {
        began = []
        return urgent.enqueueAll(upTo(12).map(() => ({ payload: 'U' })))
      })
      // All lanes become free during one round trip.
      const work = mergeMap(({ payload }, index) => began.push(payload) && wait(200 - (now() % 200) + (index % 4)), 4)
      await run(pipe(merge([urgent.source(), [bulk.source(), { priority: 1 }]]), work), { signal: stopAt(8_000) })
      expect(began.join('')).toMatch(/^U{12}b+$/)
    }))

  it('shares one level by weight', () =>
    marbles(async (helpers) => {
      const [urgent, a, b] = [
        await filled(helpers, 'U', 9),
        await filled(helpers, 'a', 6),
        await filled(helpers, 'b', 3),
      ]
      const work = worker<string>(10)
      const jobs = merge([urgent.source(), [a.source(), { priority: 1, weight: 2 }], [b.source(), { priority: 1 }]])
      await drain(pipe(jobs, mergeMap(work, 1)))
      expect(work.done.join('')).toBe('UUUUUUUUUabaabaaba')
    }))

  it('leaves a reserve to its source', () =>
    marbles(async (helpers) => {
      const [urgent, bulk] = [await numbers(helpers, 50), await numbers(helpers, 50)]
      const jobs = merge([urgent.queue.source(), [bulk.queue.source(), { priority: 1, reserve: 1 }]])
      await run(pipe(jobs, mergeMap(worker(10), 4)), { signal: stopAt(95) })
      expect([urgent.seen.acks.length, bulk.seen.acks.length]).toEqual([30, 10])
    }))
})

describe('beside an urgent queue that is never empty', () => {
  /** Each urgent message enqueues the next. Returns how long each bulk message has waited. */
  async function waitsOfBulk(helpers: MarbleHelpers, arrivals: number[], settings, options = {}, delayMs = 0) {
    const [urgent, bulk] = [await filled(helpers, 'U', 2, options), helpers.testQueue<number>('', undefined, options)]
    for (const ms of arrivals) void wait(ms).then(() => bulk.enqueue(now() + delayMs, { delayMs }))
    const waits: number[] = []
    const work = async ({ payload }) => {
      if (payload === 'U') await urgent.enqueue('U')
      else waits.push(now() - payload)
      await wait(10)
    }
    await wait(1)
    const jobs = merge([urgent.source(), [bulk.source(), { priority: 5 }]], settings)
    await run(pipe(jobs, mergeMap(work, 1)), { signal: stopAt(2_500) })
    return waits
  }
  const ageing = { stepMs: 100 }

  it('bulk starves without ageing', () =>
    marbles(async (helpers) => expect(await waitsOfBulk(helpers, [0], {})).toEqual([])))

  it.each([
    ['a backlog', [0, 0, 0, 0], {}],
    ['a backlog on a broker', [0, 0, 0, 0], { broker: {} }],
    ['a steady stream', [0, 40, 80, 120, 160], {}],
    ['a message after a long silence', [0, 1_500], {}],
  ])('with ageing, %s waits for its five levels', (_, arrivals, options) =>
    marbles(async (helpers) => {
      const waits = await waitsOfBulk(helpers, arrivals, { ageing }, options)
      expect(waits).toHaveLength(arrivals.length)
      expect(Math.min(...waits)).toBeGreaterThanOrEqual(460)
      expect(Math.max(...waits)).toBeLessThanOrEqual(570)
    }),
  )

  it('the delay of a message does not count as waiting', () =>
    marbles(async (helpers) => {
      const waits = await waitsOfBulk(helpers, [0, 0, 0], { ageing }, {}, 1_000)
      expect(waits.map((ms) => ms >= 500 && ms <= 570)).toEqual([true, true, true])
    }))
})

it('ageing serves old bulk before young urgent messages', () =>
  marbles(async (helpers) => {
    const urgent = await filled(helpers, 'U', 2)
    const bulk = await filled(helpers, 'b', 3)
    await wait(1_000)
    await urgent.enqueueAll(upTo(4).map(() => ({ payload: 'V' })))
    const work = worker<string>(10)
    const jobs = merge([urgent.source(), [bulk.source(), { priority: 1 }]], { ageing: { stepMs: 500 } })
    await drain(pipe(jobs, mergeMap(work, 1)))
    // The merge learns only from the first V that the urgent messages are young.
    expect(work.done.join('')).toBe('UUVbbbVVV')
  }))

it.each([
  [{ priority: -1 }, {}],
  [{ priority: 0.5 }, {}],
  [{}, { ageing: {} }],
  [{}, { ageing: 100 }],
  [{}, { ageing: { stepMs: 0 } }],
])('refuses the options %j and %j', (ofSource, settings) => {
  expect(() => merge([[rx.NEVER, ofSource]], settings)).toThrow(InvalidOptionError)
})

it('an urgent merge within a merge keeps the lanes at the start of a burst', () =>
  marbles(async (helpers) => {
    const [bulk, urgent] = [
      await filled(helpers, 'b', 8),
      await filled(helpers, 'U', 0, { latencies: { claim: '--s--r' } }),
    ]
    const began: string[] = []
    const work = ({ payload }, index: number) => began.push(payload) && wait(index < 4 ? 100 + index - now() : 100)
    void wait(50).then(() => urgent.enqueueAll(upTo(4).map(() => ({ payload: 'U' }))))
    await run(merge([[bulk.source(), { priority: 1 }], merge([urgent.source()])]).pipe(mergeMap(work, 4)), {
      signal: stopAt(150),
    })
    expect(began.join('')).toBe('bbbbUUUU')
  }))

it.each([
  ['before', 1_025, 'bbbUU'],
  ['after', 1_015, 'bUUbb'],
])(
  'with ageing, bulk of frame 1,000 with two steps of 10 ms comes %s urgent messages that were enqueued at %i',
  (_, at, order) =>
    marbles(async (helpers) => {
      await wait(1_000)
      const [bulk, urgent, work] = [await filled(helpers, 'b', 3), await filled(helpers, 'U', 0), worker<string>(50)]
      void wait(at - 1_000).then(() => urgent.enqueueAll(upTo(2).map(() => ({ payload: 'U' }))))
      const jobs = merge([[bulk.source(), { priority: 2 }], urgent.source()], { ageing: { stepMs: 10 } })
      await run(jobs.pipe(mergeMap(work, 1)), { signal: stopAt(300) })
      expect(work.done.join('')).toBe(order)
    }),
)
