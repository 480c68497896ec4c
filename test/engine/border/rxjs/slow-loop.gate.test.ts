/** A loop that reads the results of a handler through RxJS operators. */
import { concatMap, forEach, handle, mergeMap, mergeMapSettled, pipe, runWorker, toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../../support/pipelines.ts'

const charge = ({ payload }) => wait(5).then(() => payload)

it.each([
  ['map', rx.map(String), 6],
  ['an operator that makes ten values of each', rx.mergeMap(() => upTo(10)), 2],
  ['bufferCount', rx.bufferCount(10), 52],
  ['takeUntil with a timer', rx.takeUntil(rx.timer(3_600_000)), 6],
  ['delay', rx.delay(20), 15],
  ['bufferTime', rx.bufferTime(20), 50],
  ['an async concatMap', rx.concatMap((result) => wait(4).then(() => result)), 10],
  ['a concatMap that makes ten late values of each', rx.concatMap(() => rx.interval(1).pipe(rx.take(10))), 8],
  ['a merged heartbeat', rx.mergeWith(rx.interval(15_000)), 6],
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
])('a loop that is slower than %s does not stall the handler', (_, operator) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 200)
    await forEach(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), operator), () => wait(100))
    expect(seen.acks).toHaveLength(200)
  }),
)

describe.each([
  ['mergeMap', mergeMap(charge, 2)],
  ['handle', rx.mergeMap(handle(charge), 2)],
])('beside a merged Subject, %s', (_, handler) => {
  async function play(helpers, everyMs: number) {
    const { queue, seen } = await numbers(helpers, 2_000)
    const ticks = new rx.Subject<string>()
    const ticking = rx.interval(everyMs).subscribe(() => ticks.next('tick'))
    const read: unknown[] = []
    for await (const value of pipe(queue.source(), handler, rx.mergeWith(ticks))) {
      if (read.push(value) === 300) break
      await wait(100)
    }
    ticking.unsubscribe()
    return { acked: seen.acks.length, unread: seen.acks.length - read.filter((value) => value !== 'tick').length }
  }

  it('keeps the pace of a loop that the Subject floods', () =>
    marbles(async (helpers) => {
      const { acked } = await play(helpers, 50)
      expect(acked).toBeGreaterThan(200)
      expect(acked).toBeLessThan(320)
    }))

  it('stays close to a loop that keeps up with the Subject', () =>
    marbles(async (helpers) => expect((await play(helpers, 130)).unread).toBeLessThanOrEqual(5)))
})

it('a flood of other values lets autoAck ack only one unread message', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 100)
    let [reads, deliveries] = [0, 0]
    for await (const value of pipe(queue.source({ autoAck: true }), rx.mergeWith(rx.interval(300)))) {
      if (typeof value !== 'number') deliveries += 1
      if (++reads === 50) break
      await wait(1_000)
    }
    expect([deliveries > 2, seen.acks.length - deliveries]).toEqual([true, 1])
  }))

it('a slow loop leaves the rate of the handler alone downstream of share', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 100)
    const reading = forEach(pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), rx.share()), () => wait(900))
    await wait(251)
    expect(seen.acks).toHaveLength(100)
    await reading
  }))

it.each([
  ['fires', [], 'TimeoutError'],
  ['stays quiet with share', [rx.share()], 'completed'],
])('a timeout that is shorter than the body of a loop %s', (_, last, end) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 30)
    const flow = pipe(queue.source({ until: 'empty' }), mergeMap(charge, 2), rx.timeout(500), ...last)
    expect(
      await forEach(flow, () => wait(1_000)).then(
        () => 'completed',
        ({ name }) => name,
      ),
    ).toBe(end)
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
