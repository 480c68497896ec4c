import { type Delivery, deadLetter, filter, mapPayload, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, it } from 'vitest'
import { frames, takes } from '../../marbles/handlers.js'

describe('filter and mapPayload', () => {
  it.each([
    ['ack', 'acks'],
    ['dead-letter', 'dead'],
    ['requeue', 'requeues'],
  ] as const)("filter settles what it refuses: '%s'", (otherwise, settled) =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a')
      const passed = pipe(
        queue.source(),
        filter(() => false, { otherwise }),
        mergeMap(takes(1), 1),
      )
      expectObservable(passed, '^--!').toBe('')
      expectObservable(queue[settled]).toBe('a')
    }),
  )

  it('a predicate that throws fails its message', () =>
    marbles(({ testQueue, expectObservable }) => {
      const isFine = ({ id }: Delivery<string>) => {
        if (id === 'a') throw new Error('no')
        return true
      }
      const queue = testQueue('(ab)')
      const passed = pipe(
        queue.source(),
        deadLetter({ when: () => true }),
        filter(isFine, { otherwise: 'ack' }),
        mergeMap(takes(5), 1),
      )
      expectObservable(passed, '^------!').toBe('-----b')
      expectObservable(queue.dead).toBe('        a')
    }))

  it('mapPayload keeps the claim', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue<number>('a|', { a: 20 })
      const work = async ({ payload }: { payload: number }) => {
        await frames(3)
        return payload
      }
      const doubled = pipe(
        queue.source(),
        mapPayload((n) => n * 2),
        mergeMap(work, 1),
      )
      expectObservable(doubled).toBe('                ---(x|)', { x: 40 })
      expectSubscriptions(queue.claimsOf('a')).toBe('^--!')
    }))
})
