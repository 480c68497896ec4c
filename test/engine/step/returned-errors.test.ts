import { batch, consume, mapBatch, mapPayload, mergeMap, pipe, RetryAfter, run } from 'millrace'
import * as rx from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'

aroundEach(onFakeClock)

const BAD = new Error('no such row')

describe.each([
  ['without middleware', {}],
  ['inside middleware', { middleware: [{ work: (_, next) => next() }] }],
])('%s', (_, options) => {
  async function setUp(ids = ['a']) {
    const { queue } = memoryQueue({ ...options, maxDeliveries: 1, onWarning() {} })
    await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
    return { queue, source: queue.source({ until: 'idle' }) }
  }
  const batches = batch({ size: 3, withinMs: 1 })

  it.each([
    ['an error', () => BAD],
    ['a caught error', () => Promise.reject(BAD).catch((error) => error)],
    ['a promise of an Observable that fails', async () => rx.timer(10).pipe(rx.mergeMap(() => Promise.reject(BAD)))],
    [
      'a promise of a generator that fails',
      async () =>
        (async function* () {
          yield await Promise.reject(BAD)
        })(),
    ],
  ])('a handler that returns %s fails its message', async (_, handler) => {
    const { queue, source } = await setUp()
    await consume(source, handler)
    expect(await queue.outcome('a')).toEqual({ state: 'dead', reason: 'Error: no such row' })
  })

  it('a returned RetryAfter runs the message again after its wait', async () => {
    const { queue, source } = await setUp()
    const [elapsed, calls] = [stopwatch(), []]
    await consume(source, () => (calls.push(elapsed()) === 1 ? new RetryAfter(5_000) : 'sent'))
    expect(calls).toEqual([0, expect.toSatisfy((ms) => ms >= 5_000)])
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('the ack waits for a promise of an Observable, whose values are the results', async () => {
    const { queue, source } = await setUp()
    const results = rx.lastValueFrom(
      pipe(
        source,
        mergeMap(async () => rx.timer(100, 100).pipe(rx.take(2)), 1),
        rx.toArray(),
      ),
    )
    await pass(150)
    await expectStats(queue, { claimed: 1 })
    expect(await results).toEqual([0, 1])
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('an error among the results of a batch fails only its member, also if the handler has sorted the batch', async () => {
    const { queue, source } = await setUp(['a', 'b', 'c'])
    const saved: string[] = []
    const save = (rows) => rows.reverse().map(async ({ id }) => (id === 'a' ? BAD : saved.push(id)))
    await run(pipe(source, batches, mergeMap(save, 1)))
    expect(saved).toEqual(['c', 'b'])
    expect(await queue.outcome('a')).toEqual({ state: 'dead', reason: 'Error: no such row' })
    await expectStats(queue, { ackedTotal: 2, dead: 1 })
  })

  it.each([
    ['fails its row', {}, ['a', 'c']],
    ['is a payload with returnsErrors: false', { returnsErrors: false }, ['a', BAD, 'c']],
  ])('an error from mapBatch %s', async (_, options, expected) => {
    const { queue, source } = await setUp(['a', 'b', 'c'])
    const saved: unknown[] = []
    const load = mapBatch((ids) => ids.map((id) => (id === 'b' ? BAD : id)), { concurrency: 1, ...options })
    await run(
      pipe(
        source,
        batches,
        load,
        mergeMap(({ payload }) => saved.push(payload), 1),
      ),
    )
    expect(saved).toEqual(expected)
    await expectStats(queue, { ackedTotal: expected.length })
  })

  it.each([
    ['an error inside an object', [mergeMap(() => ({ error: BAD }), 1)]],
    ['a list with an error', [mergeMap(() => [BAD], 1)]],
    ['the error that is its payload', [mapPayload(() => BAD), mergeMap(({ payload }) => payload, 1)]],
    ['an error after its own ack', [mergeMap(({ ack }) => ack().then(() => BAD), 1)]],
    ['an endless Observable after its own ack', [mergeMap(({ ack }) => ack().then(() => rx.NEVER), 1)]],
  ])('a handler that returns %s is done', async (_, operators) => {
    const { queue, source } = await setUp()
    expect(await rx.lastValueFrom(pipe(source, ...operators, rx.count()))).toBe(1)
    await expectStats(queue, { ackedTotal: 1 })
  })
})

it('a middleware that catches an error and returns it fails the message', async () => {
  const middleware = [{ work: (_, next) => next().catch((error) => error) }]
  const { queue } = memoryQueue({ middleware, maxDeliveries: 1, onWarning() {} })
  await queue.enqueue('a')
  await consume(queue.source({ until: 'idle' }), () => Promise.reject(BAD))
  await expectStats(queue, { dead: 1 })
})
