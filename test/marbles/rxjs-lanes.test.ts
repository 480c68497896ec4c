/** Operators of RxJS between a source and the lanes of Millrace. */
import { batch, concatMap, type Delivery, drain, filter, merge, mergeMap, pipe } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../support/marbles/handlers.ts'

type Step = (source: rx.Observable<Delivery<string>>) => rx.Observable<Delivery<string>>

const all = filter<string>(async () => true, { otherwise: 'ack' })
const idsAfter5 = (members: Delivery<string>[]) => takes(5)({ id: members.map(({ id }) => id).join('') })

describe('lanes behind an operator of RxJS', () => {
  it.each<[string, Step]>([
    ['tap', rx.tap(rx.noop)],
    ['share', rx.share()],
    ['several of them', (source) => pipe(source, rx.tap(rx.noop), rx.map(rx.identity), rx.tap(rx.noop))],
    ['our filter between two', (source) => pipe(source, rx.tap(rx.noop), all, rx.tap(rx.noop))],
    ['concatMap', rx.concatMap(async (delivery) => delivery)],
  ])('all work behind %s, and no more is claimed', (_, step) =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const results = ' -----(abc)(d|)'
      const claimOfD = '-----^----!'

      const queue = testQueue('(abcd|)')

      expectObservable(pipe(queue.source(), step, mergeMap(takes(5), 3))).toBe(results)
      expectSubscriptions(queue.claimsOf('d')).toBe(claimOfD)
    }),
  )

  it('all work on deliveries that are wrapped in other values', () =>
    marbles(({ testQueue, expectObservable }) => {
      const wrap = rx.map((delivery: Delivery<string>) => ({ delivery }))
      const work = async ({ delivery }: { delivery: Delivery<string> }) => {
        await frames(5)
        await delivery.ack()
        return delivery.id
      }
      expectObservable(pipe(testQueue('(abcd)').source(), wrap, mergeMap(work, 2)), '^ 11ms !').toBe('-----(ab)-(cd)')
    }))

  it('keep to a credit', () =>
    marbles(({ testQueue, expectObservable }) => {
      const source = testQueue('(abc|)').source({ credit: 2 })
      expectObservable(pipe(source, rx.tap(rx.noop), mergeMap(takes(5), 3))).toBe('-----(ab)-(c|)')
    }))

  it('keep the order with concatMap and with ordered', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const [one, many] = [testQueue('(ab|)'), testQueue('(ab|)')]
      const slowFirst = (delivery: Delivery<string>) => takes(delivery.id === 'a' ? 3 : 1)(delivery)

      expectObservable(pipe(one.source(), rx.tap(rx.noop), concatMap(slowFirst))).toBe('---a(b|)')
      expectSubscriptions(one.claimsOf('b')).toBe('---^!')
      expectObservable(pipe(many.source(), rx.tap(rx.noop), mergeMap(slowFirst, 2, { ordered: true }))).toBe('---(ab|)')
    }))

  it.each([
    ['before', (source) => pipe(source, rx.tap(rx.noop), batch({ size: 2, withinMs: 50 }))],
    ['behind', (source) => pipe(source, batch({ size: 2, withinMs: 50 }), rx.tap(rx.noop))],
  ] as [string, (source: rx.Observable<Delivery<string>>) => rx.Observable<Delivery<string>[]>][])(
    'get full batches with tap %s batch',
    (_, batched) =>
      marbles(({ testQueue, expectObservable }) => {
        const flow = pipe(testQueue('(abcdef|)').source(), batched, mergeMap(idsAfter5, 2))
        expectObservable(flow).toBe('-----(xy)-(z|)', { x: 'ab', y: 'cd', z: 'ef' })
      }),
  )

  it('are shared by merged sources, by weight', () =>
    marbles(async ({ testQueue }) => {
      const [letters, digits] = [testQueue('(abcdef)'), testQueue('(123456)')]
      const merged = merge([[letters.source(), { weight: 3 }], [digits.source()]])
      const working = pipe(merged, rx.tap(rx.noop), mergeMap(takes(5), 4)).subscribe()
      await frames(1)
      expect([letters, digits].map((queue) => queue.inspect().stats.claimed)).toEqual([3, 1])
      working.unsubscribe()
    }))

  it('take a message with autoAck only when one of them is free', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcd|)')
      pipe(queue.source({ autoAck: true }), rx.tap(rx.noop), mergeMap(takes(5), 2)).subscribe()
      expectObservable(queue.acks).toBe('(ab)-(cd)')
    }))

  it.each([{}, { credit: 5 }])('finish the messages that take lets through, with %o', (options) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abcdef)')
      const { acked } = await drain(pipe(queue.source(options), rx.take(3), mergeMap(takes(5), 2)))
      expect(acked).toBe(3)
      expect(queue.inspect().stats).toMatchObject({ ready: 3, claimed: 0 })
    }),
  )

  it('release at once what waits for them when they are unsubscribed', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('(ab)')
      expectObservable(pipe(queue.source({ credit: 2 }), rx.tap(rx.noop), mergeMap(takes(5), 1)), '^-!').toBe('')
      expectSubscriptions(queue.claimsOf('b')).toBe('^-!')
    }))

  it('go on behind share when the first subscriber has left', () =>
    marbles(({ testQueue, expectObservable }) => {
      const shared = pipe(testQueue('--ab|').source(), rx.share())
      expectObservable(pipe(shared, mergeMap(takes(1), 1)), '^!').toBe('')
      expectObservable(pipe(shared, mergeMap(takes(1), 1))).toBe('---a(b|)')
    }))
})

describe('sources behind the merge of RxJS', () => {
  const LANES = 8
  const BACKLOG = '(abcdefghijklmnopqrst)'
  const claimedIn = (queue: TestQueue<string>) => queue.inspect().stats.claimed
  const sum = (counts: number[]) => counts.reduce((one, other) => one + other)

  it.each<[string, (sources: rx.Observable<Delivery<string>>[]) => rx.Observable<unknown>, number]>([
    ['alone', (sources) => rx.merge(...sources), 1],
    ['before a delay', (sources) => rx.merge(...sources).pipe(rx.delay(1)), 1],
    ['behind our filter', (sources) => rx.merge(...sources.map(all)), 1],
    ['behind our merge', (sources) => rx.merge(...sources.map((source) => merge([[source]]))), 1],
    ['as batches', (sources) => rx.merge(...sources.map(batch({ size: 2, withinMs: 50 }))), 2],
  ])('fill the lanes, and hold one more each at most: %s', (_, join, size) =>
    marbles(async ({ testQueue }) => {
      const queues = Array.from({ length: 4 }, () => testQueue(BACKLOG))
      const most = { running: 0, claimed: 0 }
      let running = 0
      const work = async () => {
        most.running = Math.max(most.running, ++running)
        await frames(5)
        most.claimed = Math.max(most.claimed, sum(queues.map(claimedIn)))
        running -= 1
      }

      const { acked } = await drain(pipe(join(queues.map((queue) => queue.source())), mergeMap(work, LANES)))

      expect(acked).toBe(80)
      expect(most.running).toBe(LANES)
      expect(most.claimed).toBeLessThanOrEqual((LANES + queues.length) * size)
    }),
  )

  it.each([false, true])(
    'take one message of a queue that fills while the lanes are busy, with autoAck %s',
    (autoAck) =>
      marbles(async ({ testQueue }) => {
        const [late, busy] = [testQueue(`---${BACKLOG}`), testQueue(BACKLOG)]
        const joinsLater = busy.source().pipe(rx.subscribeOn(rx.asyncScheduler, 1))
        const working = pipe(rx.merge(late.source({ autoAck }), joinsLater), mergeMap(takes(9), LANES)).subscribe()
        await frames(5)
        expect(claimedIn(busy)).toBe(LANES)
        expect(late.inspect().stats.ready).toBe(19)
        working.unsubscribe()
      }),
  )

  it('leave all lanes to one source while the other is empty, also for wrapped deliveries', () =>
    marbles(async ({ testQueue }) => {
      const [empty, busy] = [testQueue('-'), testQueue(BACKLOG)]
      const ids = rx.merge(empty.source(), busy.source({ graceMs: 0 })).pipe(rx.map(({ id }) => ({ id })))
      const working = pipe(ids, mergeMap(takes(9), LANES)).subscribe()
      await frames(1)
      expect(claimedIn(busy)).toBe(LANES)
      working.unsubscribe()
    }))
})
