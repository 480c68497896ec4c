import { batch, concatMap, filter, mapPayload, mergeMap, pipe } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { map, NEVER, take, concatMap as thenMap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { counts, frames, takes } from '../support/marbles/handlers.ts'

function claimCalls<T>({ backend }: TestQueue<T>): number {
  return backend.calls.filter((verb) => verb === 'claim').length
}

describe('a source', () => {
  it('claims nothing before it has a subscriber', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('ab')
      pipe(queue.source(), mergeMap(takes(1), 2))
      expectObservable(queue.held).toBe('0', counts)
    }))

  it.each([
    [undefined, 'a'],
    [2, 'ab'],
    [3, 'abc'],
  ])('gives an observer that cannot ask as many as its credit of %s', (credit, deliveries) =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('abcd')
      const source = queue.source(credit === undefined ? {} : { credit })
      expectObservable(source.pipe(map(({ id }) => id)), '^-----!').toBe(deliveries)
      expectSubscriptions(queue.claimsOf('d')).toBe([])
    }),
  )

  it('delivers the next message when the store has confirmed a settlement', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '   ab'
      const ack = '        s--r'
      const unsubscribe = '^------!'
      const acked = '      ---a--b'
      const claimOfA = '   (^!)'
      const claimOfB = '   ---(^!)'

      const queue = testQueue(arrivals, undefined, { latencies: { settle: ack } })
      const settled = queue.source().pipe(thenMap((d) => d.ack().then(() => d.id)))

      expectObservable(settled, unsubscribe).toBe(acked)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    }))

  it('answers each pending next() with one message', () =>
    marbles(async ({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = 'abc'
      const held = '    0---2---(10)'

      const queue = testQueue(arrivals)
      const iterator = queue.source({ graceMs: 0 })[Symbol.asyncIterator]()
      expectObservable(queue.held).toBe(held, counts)
      expectSubscriptions(queue.claimsOf('c')).toBe([])

      await frames(4)
      const results = await Promise.all([iterator.next(), iterator.next()])
      expect(results.map(({ value }) => value?.id)).toEqual(['a', 'b'])
      await frames(4)
      await iterator.return?.()
    }))

  it('claims no other message after take(1)', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = 'abc'
      const results = ' -(a|)'
      const claimOfA = '^!'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), mergeMap(takes(1), 1), take(1))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe([])
    }))

  it('sends one claim for all next() calls that were made while the last claim was on its way', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcdef)', undefined, { latencies: { claim: '--r' } })
      expectObservable(pipe(queue.source(), mergeMap(takes(7), 3)), '^ 18ms !').toBe('9ms (abc) 4ms (def)')
      await frames(17)
      expect(claimCalls(queue)).toBeLessThanOrEqual(3)
    }))

  it('wakes one of many consumers for one message', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const queue = testQueue('-----a')
      for (let consumer = 0; consumer < 5; consumer += 1) pipe(queue.source(), mergeMap(takes(1), 1)).subscribe()
      expectObservable(queue.acks).toBe('------a')

      await frames(2)
      const before = claimCalls(queue)
      await frames(48)
      // The first consumer gets a message and wakes the second, which gets none. The first claims again after its handler.
      expect(claimCalls(queue) - before).toBe(3)
    }))
})

describe('lanes', () => {
  it.each([
    [1, '9ms a 8ms b 8ms c 8ms d 8ms (e|)'],
    [2, '9ms (ab) 5ms (cd) 5ms (e|)'],
    [3, '9ms (abc) 4ms (de|)'],
  ])('hold at most as many claims as there are (%i)', async (lanes, results) => {
    const held: number[] = []
    await marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcde)|')
      queue.held.subscribe((count) => held.push(count))
      expectObservable(pipe(queue.source(), mergeMap(takes(9), lanes))).toBe(results)
    })
    expect(Math.max(...held)).toBe(lanes)
  })

  it('claim the next message only after the last ack is confirmed', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '   ab'
      const ack = '         -s-r' // sent at frame 1, stored at 2, confirmed at 4
      const unsubscribe = '^--------!'
      const results = '    -a---b'
      const claimOfA = '   ^-!'
      const claimOfB = '   ----^-!'

      const queue = testQueue(arrivals, undefined, { latencies: { settle: ack } })
      const handled = pipe(queue.source(), mergeMap(takes(1), 1))

      expectObservable(handled, unsubscribe).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    }))

  it('work on one message at a time in concatMap', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '(abc)|'
      const results = ' ------a-----b-----(c|)'
      const held = '    (01)--(01)--(01)--0'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), concatMap(takes(6)))).toBe(results)
      expectObservable(queue.held).toBe(held, counts)
    }))

  it('are occupied by handlers that never end', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '   abc'
      const unsubscribe = '^----!'
      const results = '    --bc'
      const claimOfC = '   --^!'

      const queue = testQueue(arrivals)
      const handled = pipe(
        queue.source(),
        mergeMap((d) => (d.id === 'a' ? NEVER : takes(1)(d)), 2),
      )

      expectObservable(handled, unsubscribe).toBe(results)
      expectSubscriptions(queue.claimsOf('c')).toBe(claimOfC)
    }))
})

describe('demand passes through operators', () => {
  it('filter requests another message for each that it settles itself', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcd)|')
      const passed = pipe(
        queue.source(),
        filter(({ id }) => id === 'b' || id === 'd', { otherwise: 'ack' }),
        mergeMap(takes(4), 1),
      )
      expectObservable(passed).toBe('----b---(d|)')
    }))

  it('mapPayload requests as many messages as the lanes behind it', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abc)|')
      const upper = pipe(
        queue.source(),
        mapPayload((text) => text.toUpperCase()),
        mergeMap(({ payload }) => takes(6)({ id: payload }), 2),
      )
      expectObservable(upper).toBe('------(AB)--(C|)')
    }))

  it('batch claims as many messages as fit into it, and no others while they are handled', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '(abcd)|'
      const results = ' ---x--(y|)'
      const claimOfC = '---^--!'

      const queue = testQueue(arrivals)
      const batches = pipe(
        queue.source(),
        batch({ size: 2, withinMs: 5 }),
        mergeMap((ds) => takes(3)({ id: ds.map(({ id }) => id).join('') }), 1),
      )

      expectObservable(batches).toBe(results, { x: 'ab', y: 'cd' })
      expectSubscriptions(queue.claimsOf('c')).toBe(claimOfC)
    }))

  it('batch gives an RxJS operator the next batch when all members of the last are settled', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcd)')
      const batches = pipe(queue.source(), batch({ size: 2, withinMs: 5 })).pipe(
        thenMap(async (deliveries) => {
          for (const delivery of deliveries) {
            await delivery.ack()
            await frames(1)
          }
          return deliveries.map(({ id }) => id).join('')
        }),
      )
      expectObservable(batches, '^----!').toBe('--x-y', { x: 'ab', y: 'cd' })
    }))
})
