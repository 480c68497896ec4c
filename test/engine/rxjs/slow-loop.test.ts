/** A loop that reads the results of a handler through RxJS operators. */
import { concatMap, forEach, mapPayload, mergeMap, mergeMapSettled, pipe, runWorker, toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.js'

const charge = ({ payload }) => wait(5).then(() => payload)

it.each([
  ['map', rx.map(String), 6],
  ['an operator that makes ten values of each', rx.mergeMap(() => upTo(10)), 2],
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

it('a slow loop reads through an operator whose subscriptions contain each other', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 20)
    const tied = (source) =>
      new rx.Observable((subscriber) => {
        const resource = new rx.Subscription()
        resource.add(source.subscribe(subscriber))
        return resource
      })
    await forEach(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), rx.map(String), tied), () => wait(100))
    expect(seen.acks).toHaveLength(20)
  }))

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
  ['delay', rx.delay(20)],
  ['observeOn', rx.observeOn(rx.asyncScheduler)],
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

it.each([1, 2, 4, 8])('a slow loop does not make a timeout fire downstream of a filter, with %i lanes', (lanes) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 30)
    const results: number[] = []
    for await (const result of pipe(
      queue.source({ until: 'empty' }),
      mergeMap(charge, lanes),
      rx.filter((payload) => payload !== 1),
      rx.timeout(500),
    )) {
      results.push(result)
      await wait(1_000)
    }
    expect(results).toHaveLength(29)
  }),
)

it('a slow loop over two merged handlers also reads the one with fewer lanes', () =>
  marbles(async (helpers) => {
    const flowOf = async (name: string, lanes: number) => {
      const queue = helpers.testQueue(name)
      await queue.enqueueAll(upTo(100).map((payload) => ({ payload })))
      return pipe(
        queue.source(),
        mergeMap(() => wait(5).then(() => name), lanes),
      )
    }
    const read: string[] = []
    for await (const name of pipe(await flowOf('bulk', 8), rx.mergeWith(await flowOf('urgent', 2)))) {
      if (read.push(name) === 100) break
      await wait(100)
    }
    expect(read.filter((name) => name === 'urgent').length).toBeGreaterThan(15)
  }))

it('the body of a loop can read a group to its end', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6)
    const groups: number[][] = []
    for await (const group of pipe(
      queue.source({ until: 'empty' }),
      mergeMap(charge, 1),
      rx.groupBy((payload) => payload % 3, { connector: () => new rx.ReplaySubject() }),
    ))
      groups.push(await rx.lastValueFrom(group.pipe(rx.toArray())))
    expect(groups.flat()).toEqual([0, 3, 1, 4, 2, 5])
  }))

it.each([
  ['a handler', rx.identity],
  ['a stage', mapPayload(rx.identity, { concurrency: 1 })],
])('a slow loop does not make a timeout fire upstream of %s', (_, stage) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 10)
    const untilIdle = rx.timeout({ each: 500, with: () => rx.EMPTY })
    await forEach(pipe(queue.source(), untilIdle, stage, mergeMap(charge, 1), rx.map(String)), () => wait(1_000))
    expect(seen.acks).toHaveLength(10)
  }),
)

it('with share, the body of a loop can wait for a later message', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 10, { retention: { outcomesMs: 60_000 } })
    const results: number[] = []
    for await (const result of pipe(queue.source({ until: 'empty' }), mergeMap(charge, 1), rx.share())) {
      results.push(result)
      await queue.outcome('9')
    }
    expect(results).toEqual(upTo(10))
  }))

it('a slow second handler leaves the rate of the first alone downstream of an RxJS operator', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 100)
    const flow = pipe(
      queue.source({ until: 'empty' }),
      mergeMapSettled(charge, 2),
      rx.map(String),
      mergeMap(() => wait(20), 1),
    )
    const working = runWorker(flow)
    await wait(251)
    expect(seen.acks).toHaveLength(100)
    await working
  }))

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
