/** A loop that reads the results of a handler through RxJS operators. */
import { concatMap, forEach, mergeMap, pipe, toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.js'

const charge = ({ payload }) => wait(5).then(() => payload)

it.each([
  ['map', rx.map(String), 6],
  ['an operator that makes ten values of each', rx.mergeMap(() => upTo(10)), 2],
  ['observeOn', rx.observeOn(rx.asyncScheduler), 8],
  ['bufferCount', rx.bufferCount(10), 52],
])('a slow loop holds the handler back through %s', (_, operator, most) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 500)
    let reads = 0
    for await (const _ of pipe(queue.source(), mergeMap(charge, 2), operator)) {
      await wait(10_000)
      if (++reads === 3) break
    }
    expect(seen.acks.length).toBeLessThanOrEqual(most)
  }),
)

it('a Readable holds the handler back through an operator', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 500)
    const readable = toReadable(pipe(queue.source(), mergeMap(charge, 2), rx.map(String)))
    readable.read()
    await wait(10_000)
    expect(seen.acks.length).toBeLessThan(25)
    readable.destroy()
  }))

it.each([
  ['toArray', rx.toArray()],
  ['bufferTime', rx.bufferTime(20)],
  [
    'bufferTime and map',
    rx.pipe(
      rx.bufferTime(20),
      rx.map((rows) => ({ rows })),
    ),
  ],
  ['an interval', rx.pipe(rx.mergeWith(rx.interval(20)), rx.takeUntil(rx.timer(1_000)))],
])('a loop that is slower than %s does not stall the handler', (_, operator) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 200)
    await forEach(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), operator), () => wait(100))
    expect(seen.acks).toHaveLength(200)
  }),
)

it.each([
  ['timeout', rx.timeout(1_000)],
  ['throttleTime', rx.throttleTime(20)],
  ['auditTime', rx.auditTime(20)],
  [
    'bufferTime and filter',
    rx.pipe(
      rx.bufferTime(20),
      rx.filter((rows) => rows.length > 0),
    ),
  ],
  ['share', rx.share()],
])('a slow loop leaves the rate of the handler alone downstream of %s', (_, operator) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 100)
    const reading = forEach(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), operator), () => wait(900))
    await wait(251)
    expect(seen.acks).toHaveLength(100)
    await reading
  }),
)

it('a loop that is as fast as the handler costs no rate', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 400)
    const flow = pipe(
      queue.source({ until: 'empty' }),
      mergeMap(() => wait(80), 8),
      rx.map(String),
    )
    await forEach(flow, () => wait(10))
    expect(helpers.scheduler.now()).toBeLessThan(4_200)
  }))

it('messages that autoAck has acked at an RxJS operator do not wait for a slow loop', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 50)
    const work = worker(5)
    const flow = pipe(queue.source({ autoAck: true }), rx.delay(10), mergeMap(work, 4), rx.map(String))
    await forEach(flow, () => wait(1_000), { signal: stopAt(3_000) })
    expect(work.done).toHaveLength(50)
  }))

it('a group that begins while the loop is busy gets its first message', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 20)
    const results: number[] = []
    const source = queue.source({ until: 'empty', credit: 4 })
    for await (const result of pipe(
      source,
      rx.concatMap((delivery) => wait(10).then(() => delivery)),
      rx.groupBy(({ id }) => id),
      rx.mergeMap(concatMap(charge)),
    )) {
      results.push(result)
      await wait(100)
    }
    expect(results).toEqual(upTo(20))
  }))

it('a subscriber keeps the rate of the handler', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100)
    await rx.lastValueFrom(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), rx.map(String)))
    expect(helpers.scheduler.now()).toBe(250)
  }))
