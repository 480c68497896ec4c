import { mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { counts, frames, takes } from '../support/marbles/handlers.ts'

describe('a store with latencies', () => {
  it('grants a message while its consumer is cancelled, which releases it after the answer', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = '   -a-b'
      const unsubscribe = '^------!'
      const results = '    -----a'
      const claimOfA = '   -^---!'
      const claimOfB = '   ------^-!'
      const released = '   --------b'

      const queue = testQueue(arrivals, undefined, { latencies: { claim: ['r', '--r'], settle: '-r' } })

      expectObservable(pipe(queue.source(), mergeMap(takes(2), 1)), unsubscribe).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
      expectObservable(queue.released).toBe(released)
    }))

  it.each([
    ['--r', '(^!)', '--a'],
    ['-sr', '^!', '--a'],
    ['s--r', '(^!)', '---a'],
    [{ request: 1, reply: 2 }, '^!', '---a'],
  ])('%j is when it runs an ack, and when its caller knows', (settle, claim, acked) =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, { latencies: { settle } })
      const ack = mergeMap((d: { id: string; ack(): Promise<unknown> }) => d.ack().then(() => d.id), 1)
      expectObservable(pipe(queue.source(), ack), '^------!').toBe(acked)
      expectSubscriptions(queue.claimsOf('a')).toBe(claim)
    }),
  )

  it.each([
    ['s-#', 'loses the answer', '(^!)'],
    ['s', 'never answers', '(^!)'],
    ['--#', 'never sees the call', '^ 39ms !'],
  ])('%s: it %s, and is asked again', (settle, _what, claim) =>
    marbles(async ({ testQueue, expectSubscriptions, flush }) => {
      const queue = testQueue('a', undefined, { latencies: { settle: [settle, 'r'] } })
      pipe(queue.source(), mergeMap(takes(0), 1)).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe(claim)
      await flush()
      expect(queue.backend.calls.filter((verb) => verb === 'settle')).toHaveLength(2)
    }),
  )

  it('gives a repeated claim or ack its first answer again', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, { latencies: { claim: ['s#', 'r'], settle: ['s#', 'r'] } })
      expectObservable(pipe(queue.source(), mergeMap(takes(1), 1)), '^ 99ms !').toBe('40ms a')
      expectObservable(queue.acks).toBe('40ms a')
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 39ms !')
    }))

  it('refuses unknown marbles', async () => {
    const test = marbles(async ({ testQueue }) => {
      await testQueue('', undefined, { latencies: { stats: '-x-r' } }).stats()
    })
    await expect(test).rejects.toThrow("a marble string of 's', 'r' and '#'")
  })
})

describe('a test queue', () => {
  it('emits the number of claims now, at each grant and at each end', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '   -a-b'
      const unsubscribe = '^------!'
      const results = '    ----a-b'
      const held = '       01-21-0'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), mergeMap(takes(3), 2)), unsubscribe).toBe(results)
      expectObservable(queue.held).toBe(held, counts)
    }))

  it('shows the end of a lease in its frame, although nobody calls the store', () =>
    marbles(
      ({ testQueue, expectSubscriptions }) => {
        const queue = testQueue('-a', undefined, { leaseMs: 50, latencies: { renew: '-' } })
        // Nobody can end a promise. So its lane stays occupied, and claims nothing after the lease is lost.
        const stuck = mergeMap(() => new Promise<never>(() => {}), 1)
        pipe(queue.source(), stuck).subscribe()
        expectSubscriptions(queue.claimsOf('a')).toBe('-^ 49ms !')
      },
      { maxFrames: 60 },
    ))

  it('shows the end of a claim whose message is purged', () =>
    marbles(async ({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a')
      const subscription = pipe(
        queue.source(),
        mergeMap(() => NEVER, 1),
      ).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe('^---!')
      await frames(4)
      expect(await queue.purge({ state: 'claimed' })).toBe(1)
      subscription.unsubscribe()
    }))

  it('fails the test when an arrival is refused', async () => {
    const test = marbles(({ testQueue }) => void testQueue('a', { a: { payload: 'a', priority: -1 } }))
    await expect(test).rejects.toThrow('marble a could not be enqueued')
  })

  it.each([
    ['warns of a repeated letter', undefined, [expect.stringContaining('marble a was dropped as a duplicate')]],
    ['takes a repeated id as intended', { a: { payload: 'a', id: 'a' } }, []],
  ])('%s', async (_, values, expected) => {
    const warnings: string[] = []
    await marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('-a-a-a|', values, { onWarning: ({ message }) => warnings.push(message) })
      expectObservable(pipe(queue.source(), mergeMap(takes(0), 1))).toBe('-a----|')
    })
    expect(warnings).toEqual(expected)
  })

  it('completes its sources after | when all messages have ended', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a|', { a: { payload: 'a', delayMs: 20 } })
      expectObservable(pipe(queue.source(), mergeMap(takes(3), 1))).toBe('23ms (a|)')
    }))

  it('also completes sources that are made after |', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('ab|')
      await frames(20)
      expect(await run(pipe(queue.source(), mergeMap(takes(3), 1)))).toMatchObject({ acked: 2 })
      expect(scheduler.frame).toBe(26)
    }))
})

it('a queue that plays a broker outlasts an outage that is longer than the wait for an ack', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('ab|', undefined, { broker: {}, onWarning() {} })
    const outage = queue.backend.inject({ verb: 'settle', kind: 'fail-request', times: 1_000 })
    void frames(6_000).then(() => outage.remove())
    await run(pipe(queue.source(), mergeMap(takes(1), 1)))
    expect(queue.inspect().stats).toMatchObject({ ready: 0, claimed: 0, ackedTotal: 2 })
  }))
