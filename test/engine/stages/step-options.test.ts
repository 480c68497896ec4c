/** One options object means the same in every stage and handler. */
import { concatMap, consume, drain, type Failure, forEach, mapPayload, pipe, retryInPlace, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { acks, STEPS } from './steps.ts'

const LONG = { maxFrames: 100_000 }

describe.each(Object.entries(STEPS))('%s', (name, step) => {
  it.each([
    [3, { name: 'work', concurrency: 3, prefetch: 2, timeoutMs: 50 }],
    [3, { concurrency: rx.of(3) }],
    [1, { name: 'work' }],
  ])('has %i lanes with %j', (lanes, options) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const work = worker(10)
      const { acked } = await drain(pipe(queue.source(), step(work, options)))
      expect([acked, work.most]).toEqual([9, lanes])
    }, LONG),
  )

  it('follows a changing concurrency, holds no claim at 0, and unsubscribes at its end', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20)
      const lanes = new rx.Subject<number>()
      const work = worker(10)
      const draining = drain(pipe(queue.source(), step(work, { concurrency: lanes })))
      const claimed: number[] = []
      for (const count of [4, 1, 0, 2]) {
        await wait(23)
        claimed.push((await queue.stats()).claimed)
        lanes.next(count)
      }
      expect(claimed).toEqual([0, 4, 1, 0])
      expect([(await draining).acked, work.done, lanes.observed]).toEqual([20, upTo(20), false])
    }, LONG))

  it('fails at a wrong number of lanes, and leaves no claim', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const concurrency = helpers.cold('a---b', { a: 2, b: -1 })
      const running = run(pipe(queue.source(), step(worker(10), { concurrency })))
      await expect(running).rejects.toMatchObject({ field: `${name}.concurrency` })
      expect(await queue.stats()).toMatchObject({ claimed: 0, delayed: 0 })
    }, LONG))
})

describe('a stage whose concurrency changes', () => {
  it('pauses the stages upstream at 0, and leaves their messages to other workers', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const pausing = STEPS.mapPayload(worker(10), { concurrency: helpers.cold('a---b', { a: 1, b: 0 }) })
      const running = run(pipe(queue.source(), mapPayload(String, { concurrency: 4 }), pausing), { signal: stopAt(60) })
      await wait(50)
      expect(await queue.stats()).toMatchObject({ claimed: 0, ready: 8 })
      expect(await running).toMatchObject({ acked: 1 })
    }, LONG))

  it('keeps the order with ordered, and reports its mean number of lanes', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 20)
      const concurrency = helpers.cold('a----b----c----d', { a: 4, b: 1, c: 0, d: 3 })
      const stage = mapPayload((n: number) => wait(4 - (n % 4)), { concurrency, ordered: true })
      const reports: unknown[] = []
      await drain(pipe(queue.source(), stage, acks), { onReport: ({ steps }) => reports.push(steps[1]) })
      expect(seen.acks).toEqual(upTo(20).map(String))
      expect(reports).toMatchObject([{ name: 'mapPayload', lanes: expect.closeTo((5 * 4 + 5 * 1 + 12 * 3) / 27) }])
    }, LONG))
})

it('mapPayload with only a name retries in place, and its failures have that name', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures: Failure[] = []
    const parse = mapPayload(() => failures.length > 0 || Promise.reject(new Error('busy')), { name: 'parse' })
    const flow = pipe(queue.source(), retryInPlace({ times: 1 }), parse, acks)
    expect(await drain(flow, { onFailure: (failure) => failures.push(failure) })).toMatchObject({
      acked: 1,
      requeued: 0,
    })
    expect(failures).toMatchObject([{ stage: 'parse' }])
  }))

it('concatMap and consume take the same options', () =>
  marbles(async (helpers) => {
    const options = { name: 'work', concurrency: 1, prefetch: 2, timeoutMs: 50 }
    for (const sink of [
      (source) => run(concatMap(worker(1), options)(source)),
      (source) => consume(source, worker(1), options),
    ]) {
      const { queue, seen } = await numbers(helpers, 9)
      await sink(queue.source({ until: 'empty' }))
      expect([seen.acks.length, seen.mostClaims]).toEqual([9, 3])
    }
  }))

it('concatMap and forEach refuse more lanes, and name a step that has them', async () => {
  expect(() => concatMap(String, { concurrency: 2 })).toThrow(/concatMap.concurrency.*mergeMap/)
  await expect(forEach(rx.of(1), String, { concurrency: 2 })).rejects.toThrow(/forEach.concurrency.*consume/)
})
