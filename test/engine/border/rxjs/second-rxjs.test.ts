/** A program may have another copy of RxJS than Millrace has, for example after `npm install ../millrace`. */
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { collect, type Delivery, drain, handle, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as ours from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../../support/pipelines.ts'

const require = createRequire(import.meta.url)
// The bundle shares no class with the modules of the package.
const rx: typeof ours = require(join(dirname(require.resolve('rxjs/package.json')), 'dist/bundles/rxjs.umd.js'))

const work = ({ payload }: Delivery<number>) => wait(10).then(() => payload)

describe('with the operators of a second copy of RxJS', () => {
  it('the copy has classes of its own', () => {
    expect(new rx.Subscriber()).not.toBeInstanceOf(ours.Subscriber)
  })

  it.each<[string, (source: ours.Observable<Delivery<number>>) => ours.Observable<unknown>]>([
    ['before the handler', (source) => pipe(source, rx.tap(String), mergeMap(work, 4))],
    ['behind the handler', (source) => pipe(source, mergeMap(work, 4), rx.tap(String))],
    ['around the flow', (source) => rx.defer(() => pipe(source, mergeMap(work, 4)))],
    ['around handle', (source) => source.pipe(rx.mergeMap(handle(work), 4))],
  ])('a stop drains and counts the messages, with an operator %s', (_, flowOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const { acked } = await run(flowOf(queue.source()), { signal: stopAt(15), drainMs: 100 })
      expect([acked, queue.inspect().stats.claimed, seen.warnings]).toEqual([seen.acks.length, 0, []])
      expect(acked).toBeGreaterThanOrEqual(8)
    }),
  )

  it('drain ends when the queue is empty', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      expect((await drain(pipe(queue.source(), rx.tap(String), mergeMap(work, 4)))).acked).toBe(9)
    }))

  it.each<[string, boolean]>([
    ['the signal of the sink lets a save behind the handler finish', false],
    ['the signal of the source does too', true],
  ])('%s', (_, isOfSource) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const stop = { signal: stopAt(35) }
      const save = rx.concatMap((rows: number[]) => wait(5).then(() => rows))
      const flow = pipe(
        queue.source(isOfSource ? stop : {}),
        mergeMap(work, 4),
        rx.toArray(),
        save,
        rx.mergeWith(rx.NEVER),
      )
      const saved = (await collect(flow, isOfSource ? {} : stop)).flat()
      expect([saved.length, seen.warnings]).toEqual([16, []])
    }),
  )

  it('a sink keeps no subscriber of the work that has ended', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 50)
      const saved = pipe(
        queue.source(),
        mergeMap(work, 4),
        rx.concatMap((row) => rx.of(row)),
      )
      let kept = 0
      const watched = new ours.Observable((sink) => {
        queue.acks.subscribe(() => {
          kept = Math.max(kept, Reflect.get(sink, '_finalizers').length)
        })
        return saved.subscribe(sink)
      })
      await drain(watched)
      expect(kept).toBeLessThan(10)
    }))

  it('take ends a subscription to the events', () =>
    marbles(async (helpers) => {
      const source = (await numbers(helpers, 1)).queue.source()
      const first = rx.firstValueFrom(source.events.pipe(rx.take(1)))
      await drain(pipe(source, mergeMap(work, 1)))
      expect([(await first).type, Reflect.get(source.events, 'isObserved')]).toEqual(['claimed', false])
    }))

  it('publish keeps its method connect', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const shared = pipe(
        queue.source({ until: 'empty' }),
        mergeMap(work, 1),
        rx.publish(),
      ) as unknown as ours.ConnectableObservable<number>
      const rows = rx.lastValueFrom(shared.pipe(rx.toArray()))
      shared.connect()
      expect(await rows).toEqual([0, 1])
    }))
})
