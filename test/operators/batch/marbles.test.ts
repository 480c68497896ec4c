import { batch, type Delivery, deadLetter, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { of, throwError } from 'rxjs'
import { describe, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

describe('batch', () => {
  const ids = mergeMap((ds: readonly { id: string }[]) => of(ds.map(({ id }) => id).join('')), 1)

  it.each([
    ['when it is full', { size: 2, withinMs: 9 }, 'a-b-c-d', '  --x---y', { x: 'ab', y: 'cd' }],
    [
      'when the time of its first message is over',
      { size: 9, withinMs: 4 },
      '-a-b-----c',
      '-----x-------y',
      { x: 'ab', y: 'c' },
    ],
  ])('is emitted %s', (_when, options, arrivals, batches, values) =>
    marbles(({ testQueue, expectObservable }) => {
      expectObservable(pipe(testQueue(arrivals).source(), batch(options), ids), '^ 20ms !').toBe(batches, values)
    }),
  )

  it('fails as a whole', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(ab)')
      const handled = pipe(
        queue.source(),
        deadLetter({ when: () => true }),
        batch({ size: 2, withinMs: 9 }),
        mergeMap(() => throwError(() => new Error('no')), 1),
      )
      expectObservable(handled, '^---!').toBe('')
      expectObservable(queue.dead).toBe('(ab)')
    }))

  it('is settled at the end of its handler, except for members that are settled already', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const unsubscribe = '^-----!'
      const results = '    ----x'
      const claimOfA = '   (^!)'
      const claimOfB = '   ^---!'
      const requeues = '   a'
      const acks = '       ----b'

      const queue = testQueue('(ab)')
      const work = async ([first]: readonly Delivery<string>[]) => {
        await first?.requeue({ delayMs: 50 })
        await frames(4)
        return 'done'
      }
      const handled = pipe(queue.source(), batch({ size: 2, withinMs: 9 }), mergeMap(work, 1))

      expectObservable(handled, unsubscribe).toBe(results, { x: 'done' })
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
      expectObservable(queue.requeues).toBe(requeues)
      expectObservable(queue.acks).toBe(acks)
    }))
})
