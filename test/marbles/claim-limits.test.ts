/** Limits on claims in virtual time: a message starts in the very frame in which it may. */
import { batch, type Delivery, type Entry, mergeMap, pipe, RetryAfter } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { frames, takes } from '../support/marbles/handlers.ts'

/** Messages whose keys are the lower case letters of their ids. */
const KEYED: Readonly<Record<string, Entry<string>>> = Object.fromEntries(
  ['a', 'A', 'b', 'B'].map((id) => [id, { payload: id, key: id.toLowerCase() }]),
)

it('starts at most two messages in ten frames', () =>
  marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
    const arrivals = 'abcde|'
    const claimOfB = '-^!'
    const claimOfC = '----------^!'
    const claimOfE = '--------------------^!'
    const results = ' -ab--------cd--------(e|)'

    const queue = testQueue(arrivals, undefined, { rate: { limit: 2, perMs: 10 } })
    expectObservable(pipe(queue.source(), mergeMap(takes(1), 8))).toBe(results)
    expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    expectSubscriptions(queue.claimsOf('c')).toBe(claimOfC)
    expectSubscriptions(queue.claimsOf('e')).toBe(claimOfE)
  }))

it('starts the next message of a key when the last one is acked', () =>
  marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
    const arrivals = '  aAbB|'
    const claimOfA1 = ' ^--!'
    const claimOfA2 = ' ---^--!'
    const claimOfB1 = ' --^--!'
    const claimOfB2 = ' -----^--!'
    const results = '   ---a-bA-(B|)'

    const queue = testQueue(arrivals, KEYED, { perKey: { concurrency: 1 } })
    expectObservable(pipe(queue.source(), mergeMap(takes(3), 8))).toBe(results)
    expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA1)
    expectSubscriptions(queue.claimsOf('A')).toBe(claimOfA2)
    expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB1)
    expectSubscriptions(queue.claimsOf('B')).toBe(claimOfB2)
  }))

it('lets only the key of a message rest after a RetryAfter', () =>
  marbles(({ testQueue, expectSubscriptions }) => {
    const arrivals = '   (aAb)'
    const claimsOfA1 = ['^!', '------^!'] // fails at frame 1, and cools down for five frames
    const claimOfA2 = '  -------^!'
    const claimOfB = '   -^!'

    const queue = testQueue(arrivals, KEYED, { perKey: {} })
    const work = async ({ id, deliveryCount }: Delivery<string>) => {
      await frames(1)
      if (id === 'a' && deliveryCount === 1) throw new RetryAfter(5)
    }
    pipe(queue.source(), mergeMap(work, 1)).subscribe()
    expectSubscriptions(queue.claimsOf('a')).toBe(claimsOfA1)
    expectSubscriptions(queue.claimsOf('A')).toBe(claimOfA2)
    expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
  }))

it('releases a whole batch after a RetryAfter, and does not try its messages alone', async () => {
  const sizes: number[] = []
  await marbles(({ testQueue, expectObservable }) => {
    const queue = testQueue('(ab)|')
    const work = async (deliveries: Delivery<string>[]) => {
      sizes.push(deliveries.length)
      if (deliveries[0]?.deliveryCount === 1) throw new RetryAfter(5)
      return deliveries.map(({ attempt }) => attempt)
    }
    expectObservable(pipe(queue.source(), batch({ size: 2, withinMs: 10 }), mergeMap(work, 1))).toBe('-----(x|)', {
      x: [1, 1],
    })
  })
  expect(sizes).toEqual([2, 2])
})
