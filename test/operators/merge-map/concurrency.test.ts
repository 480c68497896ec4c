/** The number of lanes follows an Observable. */

import {
  batch,
  ClosedError,
  collect,
  consume,
  type Delivery,
  drain,
  InvalidOptionError,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  pipe,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { BehaviorSubject, EMPTY, NEVER, type Observable, of, Subject, tap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { asyncContext } from '../../support/async-context.ts'
import { counts, frames, takes } from '../../support/marbles/handlers.ts'
import { numbers, worker } from '../../support/pipelines.ts'
import { claimedAt } from '../../support/stages/calls.ts'

describe('a concurrency that is an Observable', () => {
  it.each([
    ['adds a lane at once', '1-2', '----a-b-c-d-e'],
    ['takes a lane away when its handler has ended', '121', '----ab---c---d---e'],
    ['begins with its first value', '---1', '-------a---b---c---d---e'],
    ['pauses at 0', '1-0------1', '----a--------b---c---d---e'],
    ['keeps its last value when it completes', '12|', '----ab--cd--e'],
    ['stays paused when it completes at 0', '10|', '----a'],
    ['fails the flow with its error', '1-----#', '----a-#'],
  ])('%s', async (_, lanes, results) => {
    for (const prefetch of [0, 2]) {
      await marbles(({ testQueue, cold, expectObservable }) => {
        const flow = pipe(testQueue('(abcde)').source(), mergeMap(takes(4), cold(lanes, counts), { prefetch }))
        expectObservable(flow, '40ms !').toBe(results)
      })
    }
  })

  it.each<[string, number, (source: Observable<Delivery<string>>) => Observable<unknown>]>([
    ['a source', 2, (source) => source],
    ['a merge', 2, (source) => merge([[source], [source]])],
    ['batches', 4, batch({ size: 2, withinMs: 1 })],
    ['an operator of RxJS', 2, tap(() => {})],
  ])('holds no message of %s for idle lanes that have gone', (_, claimed, before) =>
    marbles(async ({ testQueue, cold }) => {
      const queue = testQueue('----(abcdefghij)')
      pipe(
        before(queue.source()),
        mergeMap(() => NEVER, cold('8-0-------2', counts)),
      ).subscribe()
      await frames(8)
      expect(queue.inspect().stats.claimed).toBe(0)
      await frames(8)
      expect(queue.inspect().stats.claimed).toBe(claimed)
    }),
  )

  it('gives back, uncounted, the messages of a claim that was on its way', () =>
    marbles(async ({ testQueue, cold }) => {
      const queue = testQueue('(abc)', undefined, { latencies: { claim: '-s--r' } })
      pipe(
        queue.source(),
        mergeMap(() => NEVER, cold('3-1', counts)),
      ).subscribe()
      await frames(8)
      expect(queue.inspect().stats).toMatchObject({ claimed: 1, ready: 2 })
      expect(await queue.receive()).toMatchObject({ id: 'b', attempt: 1, deliveryCount: 1 })
    }))

  it('gives back all prefetched messages at 0', () =>
    marbles(async ({ testQueue, cold }) => {
      const queue = testQueue('(abcde)')
      pipe(
        queue.source(),
        mergeMap(() => NEVER, cold('1---0', counts), { prefetch: 3 }),
      ).subscribe()
      await frames(3)
      expect(queue.inspect().stats.claimed).toBe(4)
      await frames(3)
      expect(queue.inspect().stats.claimed).toBe(1)
    }))

  it('drops no value of a plain Observable', () =>
    marbles(({ cold, expectObservable }) => {
      const flow = mergeMap((id: string) => takes(2)({ id }), cold('30----1', counts))(cold('--abc|'))
      expectObservable(flow).toBe('--------a-b-(c|)')
    }))

  it('lets a paused worker end with its queue, and unsubscribes', () =>
    marbles(async ({ testQueue }) => {
      const [queue, lanes] = [testQueue('a'), new Subject<number>()]
      const working = queue.work(takes(1), { concurrency: lanes }).catch((error) => error)
      await frames(5)
      await queue.close()
      expect([await working, lanes.observed]).toEqual([expect.any(ClosedError), false])
    }))

  it('does not pass its async context on to the handlers', () =>
    marbles(async ({ testQueue }) => {
      const [storage, lanes] = [asyncContext(), new Subject<number>()]
      const seen: unknown[] = []
      const source = testQueue('(ab)|').source()
      const working = storage.run('worker', () =>
        consume(source, () => seen.push(storage.getStore()), { concurrency: lanes }),
      )
      await frames(2)
      storage.run('admin', () => lanes.next(2))
      await working
      expect(seen).toEqual(['worker', 'worker'])
    }))

  it.each([-1, Number.NaN, 1.5, Number.POSITIVE_INFINITY, '2', undefined])(
    'stops the worker at %s, and loses nothing',
    (value) =>
      marbles(async ({ testQueue }) => {
        const [queue, lanes] = [testQueue('(abcd)'), new BehaviorSubject(1)]
        const working = queue.work(takes(5), { concurrency: lanes, prefetch: 2, drainMs: 10 }).catch((error) => error)
        await frames(2)
        lanes.next(value as number)
        expect(await working).toBeInstanceOf(InvalidOptionError)
        expect(await working).toMatchObject({ field: 'concurrency', value })
        expect(queue.inspect().stats).toMatchObject({ ackedTotal: 1, ready: 3, claimed: 0 })
      }),
  )

  it.each([
    ['begins with a wrong value', of(-1)],
    ['completes without a value', EMPTY],
  ])('claims nothing if it %s', (_, lanes) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a')
      await expect(run(pipe(queue.source(), mergeMap(takes(1), lanes)))).rejects.toMatchObject({ field: 'mergeMap.n' })
      expect(queue.backend.calls).not.toContain('claim')
    }),
  )
})

it.each([
  ['still fits', [], 2],
  ['a stage has begun', [mapPayload((n) => n, { concurrency: 1 })], 0],
])('fewer lanes release only the prefetched messages that no longer fit, and none that %s', (_, upstream, released) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6)
    const lanes = helpers.cold('3----1', counts)
    expect(await drain(queue.source().pipe(...upstream, mergeMap(worker(10), lanes, { prefetch: 3 })))).toMatchObject({
      acked: 6,
      released,
    })
  }),
)

it('a batch with a look-ahead claims nothing while there are no lanes', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const claimed = claimedAt(queue, 3)
    const flow = queue
      .source()
      .pipe(batch({ size: 2, withinMs: 1, lookAhead: 9 }), mergeMap(worker(1), helpers.cold('0----1', counts)))
    expect([(await drain(flow)).acked, await claimed]).toEqual([9, [0]])
  }))

it('with a prefetch, the flow completes only when the store has confirmed each ack', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3, { latencies: { settle: { request: 5, reply: 5 } } })
    const ends = await collect(queue.source({ until: 'empty' }).pipe(mergeMapSettled(worker(1), 1, { prefetch: 2 })))
    expect(ends.map(({ outcome }) => outcome)).toEqual(['acked', 'acked', 'acked'])
  }))
