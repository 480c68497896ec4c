import { type Delivery, LeaseLostError, mergeMap, pipe, type SourceEvent } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../support/marbles/handlers.ts'

const never = mergeMap(() => NEVER, 1)
/** The latencies of a store that no renewal reaches. */
const unrenewed = { leaseMs: 100, latencies: { renew: '-' } }

function renewals<T>({ backend }: TestQueue<T>): number {
  return backend.calls.filter((verb) => verb === 'renew').length
}

describe('a lease', () => {
  it('is renewed for as long as the message is handled', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a|', undefined, { leaseMs: 60 })
      expectObservable(pipe(queue.source(), mergeMap(takes(1_000), 1))).toBe('1s (a|)')
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 999ms !')
    }))

  it('is renewed a few times before it ends, and not at all when nothing is held', () =>
    marbles(async ({ testQueue, flush }) => {
      const queue = testQueue('a', undefined, { leaseMs: 300 })
      pipe(queue.source(), mergeMap(takes(900), 1)).subscribe()
      await flush()
      expect(renewals(queue)).toBeGreaterThanOrEqual(8)
      expect(renewals(queue)).toBeLessThanOrEqual(13)
    }))

  it('is renewed in one request with all other leases', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abc)', undefined, { leaseMs: 300 })
      pipe(queue.source(), mergeMap(takes(150), 3)).subscribe()
      await frames(120)
      expect(renewals(queue)).toBe(1)
    }))

  it('is not cut short by a renewal that was sent before an extension', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a', undefined, { leaseMs: 300, latencies: { renew: 's----------r' } })
      const { value } = await queue.source()[Symbol.asyncIterator]().next()
      const delivery = value as Delivery<string>
      const claimedAt = delivery.leaseExpiresAt - 300
      // The renewal is due when a third of the lease is over.
      await frames(95)
      expect(await delivery.extend(60_000)).toBe('extended')
      await frames(20)
      // The next renewal requests 100 ms more. Otherwise it could end a little sooner.
      expect(delivery.leaseExpiresAt - claimedAt).toBe(60_195)
      expect(renewals(queue)).toBe(2)
    }))

  it('is not cut short by a renewal that reaches the store faster than the extension did', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a', undefined, { leaseMs: 300, latencies: { renew: ['----------sr', 'sr'] } })
      const { value } = await queue.source()[Symbol.asyncIterator]().next()
      const delivery = value as Delivery<string>
      expect(await delivery.extend(60_000)).toBe('extended')
      const { leaseExpiresAt } = delivery
      // When the store is back after an outage, all leases are renewed.
      queue.backend.inject({ verb: 'stats', kind: 'fail-request' })
      await queue.stats()
      await frames(5)
      expect(renewals(queue)).toBe(2)
      expect(delivery.leaseExpiresAt).toBeGreaterThanOrEqual(leaseExpiresAt)
    }))

  it('survives a failed renewal, because that is repeated in time', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a|', undefined, { leaseMs: 300, latencies: { renew: ['-#', 'r'] } })
      expectObservable(pipe(queue.source(), mergeMap(takes(1_000), 1))).toBe('1s (a|)')
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 999ms !')
    }))
})

describe('a lease that is not renewed', () => {
  it('ends in the store, and the next consumer gets the message as another attempt', () =>
    marbles(async ({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, unrenewed)
      pipe(queue.source(), never).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe(['^ 99ms !', '100ms (^!)'])
      await frames(5)
      const next = await queue.receive()
      expect(next).toMatchObject({ id: 'a', attempt: 2, deliveryCount: 2 })
      await next?.ack()
    }))

  it('is lost for its handler before it ends in the store, and the signal says why', async () => {
    const lost: unknown[] = []
    await marbles(
      ({ testQueue, scheduler }) => {
        const handler = ({ signal }: Delivery<string>) => {
          signal.addEventListener('abort', () => lost.push(scheduler.frame, signal.reason))
          return NEVER
        }
        pipe(testQueue('a', undefined, unrenewed).source(), mergeMap(handler, 1)).subscribe()
      },
      { maxFrames: 99 },
    )
    expect(lost).toEqual([90, expect.any(LeaseLostError)])
    expect(lost[1]).toMatchObject({ why: 'expired', id: 'a' })
  })

  it('makes a late ack stale, which leaves the new claim alone', () =>
    marbles(
      async ({ testQueue, expectSubscriptions, expectObservable }) => {
        const queue = testQueue('a', undefined, unrenewed)
        const deliveries: Delivery<string>[] = []
        queue.source({ credit: 2 }).subscribe((delivery) => deliveries.push(delivery))
        expectSubscriptions(queue.claimsOf('a')).toBe(['^ 99ms !', '100ms ^ 99ms !', '200ms ^'])
        expectObservable(queue.acks).toBe('')
        await frames(150)
        expect(deliveries).toHaveLength(2)
        expect(await deliveries[0]?.ack()).toBe('stale')
      },
      { maxFrames: 240 },
    ))

  it('makes a dead letter of the message at the last attempt', () =>
    marbles(async ({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, { ...unrenewed, maxDeliveries: 2 })
      pipe(
        queue.source(),
        mergeMap(() => NEVER, 2),
      ).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe(['^ 99ms !', '100ms ^ 99ms !'])
      await frames(300)
      expect(queue.inspect().stats.dead).toBe(1)
    }))

  it('causes an event', async () => {
    const events: string[] = []
    await marbles(
      ({ testQueue, scheduler }) => {
        const source = testQueue('a', undefined, unrenewed).source()
        source.events.subscribe((event: SourceEvent) => events.push(`${scheduler.frame} ${event.type}`))
        pipe(source, never).subscribe()
      },
      { maxFrames: 95 },
    )
    expect(events).toEqual(['0 claimed', '0 delivered', '68 reconnecting', '90 lease-expired'])
  })

  it('releases a message whose claim was answered too late, and claims it again', () =>
    marbles(async ({ testQueue }) => {
      const latencies = { claim: ['s 98ms r', 'r'], renew: '-' }
      const queue = testQueue('a', undefined, { leaseMs: 100, latencies })
      await frames(1)
      // Granted at 1 and answered at 100. By then the lease may have ended. User code has not seen the message, so no attempt is counted.
      const { value } = await queue.source()[Symbol.asyncIterator]().next()
      expect(value).toMatchObject({ id: 'a', attempt: 1 })
    }))
})

describe('maxLeaseMs', () => {
  it('ends the lease of a handler that hangs, and aborts its signal', () =>
    marbles(async ({ testQueue }) => {
      const lost: string[] = []
      const events: string[] = []
      const source = testQueue('a', undefined, { leaseMs: 60 }).source({ maxLeaseMs: 200 })
      source.events.subscribe((event) => events.push(event.type))
      const hang = async ({ signal }: Delivery<string>) => {
        signal.addEventListener('abort', () => lost.push(signal.reason.why))
        await frames(90_000)
      }
      const subscription = pipe(source, mergeMap(hang, 1)).subscribe()
      await frames(400)
      subscription.unsubscribe()
      expect(lost).toEqual(['capped'])
      expect(events).toContain('stuck')
    }))

  it('starts anew with each progress()', () =>
    marbles(({ testQueue, expectObservable }) => {
      const work = async (delivery: Delivery<string>) => {
        for (let step = 1; step < 10; step += 1) {
          await frames(100)
          delivery.progress(step)
        }
        return delivery.id
      }
      const queue = testQueue('a|', undefined, { leaseMs: 60 })
      expectObservable(pipe(queue.source({ maxLeaseMs: 200 }), mergeMap(work, 1))).toBe('900ms (a|)')
    }))

  it('takes the claim from a handler without progress()', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { leaseMs: 60, maxDeliveries: 1 })
      pipe(queue.source({ maxLeaseMs: 200 }), mergeMap(takes(900), 1)).subscribe()
      expectObservable(queue.acks).toBe('')
    }))

  it('caps extend()', () =>
    marbles(async ({ testQueue }) => {
      const { value } = await testQueue('a').source({ maxLeaseMs: 1_000, leaseMs: 100 })[Symbol.asyncIterator]().next()
      expect(await value?.extend(1_100)).toBe('capped')
      expect(await value?.extend(900)).toBe('extended')
      await value?.ack()
    }))
})
