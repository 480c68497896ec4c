import { deadLetter, drain, mergeMap, pipe, Queue, retryInPlace, retryLater } from 'millrace'
import { marbles } from 'millrace/testing'
import { map } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { failsAfter, failsOnce } from '../../support/marbles/handlers.ts'
import { numbers, quiet } from '../../support/pipelines.ts'
import { failsFirst } from '../../support/stages/calls.ts'

describe('retryLater', () => {
  it('frees the lane at once', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '    (ab)|'
      const results = '     -------------a-(b|)'
      const claimsOfA = ['  ^-!', '-----------^-!']
      const claimsOfB = ['  --^-!', '-------------^-!']

      const queue = testQueue(arrivals)
      const handled = pipe(
        queue.source(),
        retryLater(() => 9),
        mergeMap(failsOnce(2), 1),
      )

      expectObservable(handled).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimsOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimsOfB)
    }))

  it('waits longer each time, up to its maximum', () =>
    marbles(({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, { maxDeliveries: 5 })
      const backoff = { baseMs: 10, factor: 3, maxMs: 50, jitter: 0 }
      pipe(queue.source(), retryLater(backoff), mergeMap(failsAfter(1), 1)).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe(['^!', '11ms ^!', '42ms ^!', '93ms ^!', '144ms ^!'])
    }))

  it('makes a dead letter when no attempt is left', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = 'a|'
      const requeues = '-a--a'
      const dead = '    -------a'
      const results = ' -------|'

      const queue = testQueue(arrivals, undefined, { maxDeliveries: 3 })
      const handled = pipe(
        queue.source(),
        retryLater(() => 2),
        mergeMap(failsAfter(1), 1),
      )

      expectObservable(queue.requeues).toBe(requeues)
      expectObservable(queue.dead).toBe(dead)
      expectObservable(handled).toBe(results)
    }))

  it('gives its function the attempt and the error', async () => {
    const asked: unknown[] = []
    await marbles(({ testQueue }) => {
      const queue = testQueue('a', undefined, { maxDeliveries: 3 })
      const later = retryLater((attempt, error) => {
        asked.push(attempt, (error as Error).message)
        return 1
      })
      pipe(queue.source(), later, mergeMap(failsAfter(1), 1)).subscribe()
    })
    expect(asked).toEqual([1, 'no', 2, 'no', 3, 'no'])
  })
})

describe('retryInPlace', () => {
  it('keeps the claim and the lane', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '(ab)|'
      const results = ' -----a----(b|)'
      const claimOfA = '^----!'
      const claimOfB = '-----^----!'

      const queue = testQueue(arrivals)
      const retry = retryInPlace({ times: 2, baseMs: 3, factor: 1, jitter: 0 })

      expectObservable(pipe(queue.source(), retry, mergeMap(failsOnce(1), 1))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    }))

  it('leaves the message to retryLater after its last run', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = 'a|'
      const requeues = '--a'
      const dead = '    ---------a'
      const results = ' ---------|'

      const queue = testQueue(arrivals, undefined, { maxDeliveries: 2 })
      const handled = pipe(
        queue.source(),
        retryLater(() => 5),
        retryInPlace({ times: 1 }),
        mergeMap(failsAfter(1), 1),
      )

      expectObservable(queue.requeues).toBe(requeues)
      expectObservable(queue.dead).toBe(dead)
      expectObservable(handled).toBe(results)
    }))

  it('releases the message when it is cancelled between two tries', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const unsubscribe = '^---!'
      const claimOfA = '   ^---!'
      const released = '   ----a'

      const queue = testQueue('a')
      const retry = retryInPlace({ times: 2, baseMs: 50, jitter: 0 })

      expectObservable(pipe(queue.source(), retry, mergeMap(failsAfter(1), 1)), unsubscribe).toBe('')
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectObservable(queue.released).toBe(released)
    }))
})

describe('deadLetter', () => {
  it('makes a dead letter at once of a message whose failure is final', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(ab)')
      const handled = pipe(
        queue.source(),
        retryLater(() => 50),
        deadLetter({ when: (_error, { id }) => id === 'a' }),
        mergeMap(failsAfter(1), 2),
      )
      expectObservable(handled, '^--------!').toBe('')
      expectObservable(queue.dead).toBe('          -a')
      expectObservable(queue.requeues).toBe('      -b')
    }))

  it('moves the message to another queue in the same frame', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a|')
      const refused = new Queue<string>('refused', { backend: queue.backend })
      expectObservable(
        pipe(queue.source(), deadLetter({ to: refused, when: () => true }), mergeMap(failsAfter(2), 1)),
      ).toBe('--|')
      expectObservable(refused.source().pipe(map(({ payload }) => payload)), '^-----!').toBe('             --a')
    }))
})

it('each of two deadLetter policies takes its own errors', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const policies = ['a', 'b'].map((final) => deadLetter({ when: (error) => error === final }))
    expect(await drain(queue.source().pipe(...policies, mergeMap(failsFirst('a', 'b', 'c'), 1)), quiet)).toMatchObject({
      deadLettered: 2,
      requeued: 1,
    })
  }))

it('deadLetter needs a queue or a condition', () => {
  expect(() => deadLetter({ all: false })).toThrow('`to`, `when`, or both')
})

it('the queue of a deadLetter with `when` does not get a message that has used up its attempts', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const to = helpers.testQueue('')
    await drain(queue.source().pipe(deadLetter({ to, when: () => false }), mergeMap(failsFirst('bad'), 1)), quiet)
    expect([queue.inspect().stats.dead, to.inspect().stats.ready]).toEqual([1, 0])
  }))
