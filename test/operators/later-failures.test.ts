/** An operator must keep some state from one failure to the next, and forget the rest. */
import {
  circuitBreaker,
  type Delivery,
  drain,
  flatMapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  retryInPlace,
} from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../marbles/handlers.js'

const QUIET = { onFailure() {} }
const ONE_ATTEMPT = { maxDeliveries: 1, onWarning() {} }

describe('a circuit', () => {
  /** Handles one message for each end, in order. Fulfils with the events of the circuit. */
  async function changesAfter(queue: TestQueue<string>, ends: readonly string[]): Promise<string[]> {
    await queue.enqueueAll(ends.map((payload) => ({ payload })))
    const source = queue.source()
    const types: string[] = []
    source.events.subscribe(({ type }) => types.push(type))
    const work = async (delivery: Delivery<string>) => {
      await frames(1)
      if (delivery.payload === 'fails') throw new Error('down')
      if (delivery.payload === 'is released' && delivery.deliveryCount === 1) await delivery.release()
    }
    const breaker = circuitBreaker({ failures: 2, windowMs: 1_000, halfOpenAfterMs: 10 })
    await drain(pipe(source, breaker, mergeMap(work, 1)), QUIET)
    return types.filter((type) => type.startsWith('circuit-'))
  }

  it('that has closed again forgets the failures that had opened it', () =>
    marbles(async ({ testQueue }) => {
      const ends = ['fails', 'fails', 'is done', 'fails', 'is done']
      const changes = await changesAfter(testQueue('', undefined, ONE_ATTEMPT), ends)
      expect(changes).toEqual(['circuit-opened', 'circuit-closed'])
    }))

  it('does not blame a released trial for the failure of the trial before it', () =>
    marbles(async ({ testQueue }) => {
      const ends = ['fails', 'fails', 'fails', 'is released']
      const changes = await changesAfter(testQueue('', undefined, ONE_ATTEMPT), ends)
      expect(changes).toEqual(['circuit-opened', 'circuit-opened', 'circuit-closed'])
    }))
})

it.each([
  ['fails', 'is released'],
  ['is released', 'fails'],
])('a message loses its attempt if one part %s, and a later part %s', (...ends) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a', undefined, ONE_ATTEMPT)
    const work = async (part: Delivery<string>) => {
      if (part.deliveryCount > 1) return
      await frames(1 + ends.indexOf(part.payload))
      if (part.payload === 'fails') throw new Error('down')
      await part.release()
    }
    const split = flatMapPayload((_: string) => ends)
    await drain(pipe(queue.source(), split, mergeMap(work, 2)), QUIET)
    expect(await queue.stats()).toMatchObject({ dead: 1, ackedTotal: 0 })
  }),
)

it('a handler runs at once, and again in place, when a resume has ended the cooldown of an earlier RetryAfter', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a', undefined, { latencies: { claim: 's-r' } })
    const errors = [new RetryAfter(1_000), new Error('down')]
    const deliveryCounts: number[] = []
    const work = async ({ deliveryCount }: Delivery<string>) => {
      deliveryCounts.push(deliveryCount)
      await frames(1)
      if (errors.length > 0) throw errors.shift()
    }
    const draining = drain(pipe(queue.source(), retryInPlace({ times: 1 }), mergeMap(work, 1)), QUIET)
    await frames(10)
    await queue.resume()
    await draining
    expect(deliveryCounts).toEqual([1, 2, 2])
    expect(scheduler.now()).toBeLessThan(100)
  }))
