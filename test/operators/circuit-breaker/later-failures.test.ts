/** A circuit keeps some state from one failure to the next, and forgets the rest. */
import { circuitBreaker, type Delivery, drain, mergeMap, pipe } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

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
