import { batch, type Delivery, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { takes } from '../../marbles/handlers.js'

/** Batches of the messages `a1`, `b1`, `a2` and so on, by their letter. Emits their digits. */
const names = (deliveries: readonly Delivery<string>[]) => deliveries.map(({ id }) => id).join('')

const isLetter = ({ id }: Delivery<string>) => (id < 'a' ? 'digits' : 'letters')

describe('batch', () => {
  it('makes batches of one key each, and fills them side by side', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a1b2c3')
      const batches = pipe(
        queue.source(),
        batch({ size: 3, withinMs: 9, by: isLetter }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 2),
      )
      expectObservable(batches, '^ 40ms !').toBe('-----xy', { x: 'abc', y: '123' })
    }))

  it('hands out each batch in time, however many keys there are', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('abcd')
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 5, by: ({ id }) => id }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 40ms !').toBe('------abcd')
    }))

  it('gathers no more than `size` messages for each lane, and lets the oldest go then', async () => {
    const held: number[] = []
    await marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(1abcde2)')
      queue.held.subscribe((count) => held.push(count))
      const batches = pipe(
        queue.source(),
        batch({ size: 4, withinMs: 50, by: isLetter }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 90ms !').toBe('-xy 50ms ez', { x: '1', y: 'abcd', e: 'e', z: '2' })
    })
    expect(Math.max(...held)).toBe(4)
  })

  it('releases a batch that no lane takes for a second', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(a1)')
      const batches = pipe(
        queue.source(),
        batch({ size: 2, withinMs: 5, by: isLetter }),
        mergeMap((batch) => takes(3_000)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 9s !').toBe('3000ms a 3004ms 1')
      expectObservable(queue.released, '^ 9s !').toBe('1005ms 1')
    }))

  it('claims nothing while no lane waits for a batch', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a---b')
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 2 }),
        mergeMap((batch) => takes(9)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 30ms !').toBe('11ms a 10ms b')
      expectSubscriptions(queue.claimsOf('b')).toBe('11ms ^ 10ms !')
    }))

  it('bounds the bytes of a batch', () =>
    marbles(({ testQueue, expectObservable }) => {
      // As JSON, each has two more bytes.
      const queue = testQueue('(abcde)', { a: 'xx', b: 'xxxx', c: 'x', d: 'x'.repeat(90), e: 'x' })
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 5, bytes: 10 }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 9),
      )
      expectObservable(batches, '^ 30ms !').toBe('-(xcd)e', { x: 'ab', c: 'c', d: 'd', e: 'e' })
    }))

  it('fails a delivery whose key cannot be computed, and goes on', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abc)')
      const by = ({ id }: Delivery<string>) => {
        if (id === 'b') throw new Error('no key')
        return 'key'
      }
      const batches = pipe(
        queue.source(),
        batch({ size: 2, withinMs: 5, by }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 30ms !').toBe('-a-----c')
      expectObservable(queue.requeues).toBe('-b')
    }))
})
