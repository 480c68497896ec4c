/** A branch that fails ends the other branches with its error, however late that error comes. They publish no partial result. */
import { batch, broadcast, collect, concatMap, route, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait, worker } from '../../support/pipelines.ts'

const breaks = rx.pipe(
  concatMap(worker(5)),
  rx.mergeMap(() => rx.throwError(() => new Error('broken'))),
)
const rethrowsLater = rx.catchError((error) => wait(50).then(() => Promise.reject(error)))
const byRoute = (first, counting) => route(({ payload }) => (payload === 1 ? 'first' : 'counting'), { first, counting })

async function scene(helpers, divide, first) {
  const { queue } = await numbers(helpers, 2)
  const ends: string[] = []
  const note = (end: string) => () => ends.push(`${end}@${helpers.scheduler.now()}`)
  const counting = rx.pipe(concatMap(worker(1)), rx.count(), rx.tap({ next: note('count'), error: note('error') }))
  return { queue, ends, flow: queue.source().pipe(divide(first, counting)) }
}

describe.each([
  ['route', byRoute],
  ['broadcast', (first, counting) => broadcast([first, counting])],
])('an idle branch of %s', (_, divide) => {
  describe.each([
    ['an async catchError', rx.pipe(breaks, rethrowsLater)],
    [
      'a catchError downstream of a misused batch',
      rx.pipe(
        concatMap(worker(5)),
        rx.map(() => 'broken'),
        batch({ size: 1, withinMs: 1 }),
        rethrowsLater,
      ),
    ],
    ['observeOn', rx.pipe(breaks, rx.observeOn(rx.asyncScheduler, 50))],
    ['a catchError downstream of share', rx.pipe(breaks, rx.share(), rethrowsLater)],
    [
      'a catchError downstream of an inner route',
      rx.pipe(
        route(() => 'breaks', { breaks }),
        rethrowsLater,
      ),
    ],
    ['a catchError downstream of the handler', rx.pipe(rx.timeout(5), concatMap(worker(1)), rethrowsLater)],
  ])('gets an error that %s delays', (_, first) => {
    it.each([run, collect, rx.lastValueFrom])('under sink %#', (sink) =>
      marbles(async (helpers) => {
        const { queue, ends, flow } = await scene(helpers, divide, first)
        await expect(sink(flow)).rejects.toThrow(/broken|Timeout/)
        expect([ends, queue.inspect().stats.claimed]).toEqual([[expect.stringMatching(/^error@5\d/)], 0])
      }),
    )
  })

  it.each([
    [
      55,
      'has recovered and ended',
      rx.pipe(
        breaks,
        rx.catchError(() => wait(50)),
      ),
    ],
    [
      99,
      'still handles its error at a stop',
      rx.pipe(
        breaks,
        rx.catchError(() => rx.NEVER),
      ),
    ],
    [55, 'has left without an error, and goes on', rx.pipe(concatMap(worker(5)), rx.take(1), rx.delay(50))],
  ])('completes in frame %i, if the other branch %s', (frame, _, first) =>
    marbles(async (helpers) => {
      const { ends, flow } = await scene(helpers, divide, first)
      await run(flow, { signal: stopAt(99), graceMs: 10 })
      expect(ends).toEqual([`count@${frame}`])
    }),
  )
})

it('a branch that recovers with an endless stream delays the results of the others by ten seconds at most', () =>
  marbles(async (helpers) => {
    const recovers = rx.catchError(() => rx.NEVER)
    const { ends, flow } = await scene(helpers, byRoute, rx.pipe(breaks, recovers))
    await run(flow, { killSignal: stopAt(20_000) })
    expect(ends).toEqual(['count@10005'])
  }))
