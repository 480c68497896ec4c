import { mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { Consumption, takeRest, WAYS } from '../../support/marbles/cancelling.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { gate } from '../../support/wait.ts'

it('a handler that ignores its cancel loses the message after the grace, and the stop counts it', () =>
  onFakeClock(async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a')
    const started = gate()
    const stop = new AbortController()
    const running = run(
      pipe(
        queue.source(),
        mergeMap(() => {
          started.open()
          return new Promise(() => {})
        }, 1),
      ),
      { signal: stop.signal, graceMs: 20 },
    )
    await started.promise
    const elapsed = stopwatch()
    stop.abort()
    expect(await running).toMatchObject({ released: 1, acked: 0, abandoned: 0 })
    expect(elapsed()).toBe(20)
    expect(await queue.tryReceive()).toMatchObject({ attempt: 1, deliveryCount: 2 })
  }))

describe('stopping', () => {
  it('a stop aborts a handler only after drainMs', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue()
      await queue.enqueue('a')
      const source = queue.source()
      const { value } = await source[Symbol.asyncIterator]().next()
      const stopping = source.stop({ drainMs: 5_000 })
      await pass(4_999)
      expect(value?.signal.aborted).toBe(false)
      expect(await value?.ack()).toBe('settled')
      expect(await stopping).toEqual({ released: 0, settledDuringGrace: 1, abandoned: 0 })
    }))

  it('a shutdown does not use up the only attempt of a message', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue({ maxDeliveries: 1 })
      await queue.enqueue('a')
      const started = gate()
      const stop = new AbortController()
      const running = run(
        pipe(
          queue.source(),
          mergeMap(async ({ signal }) => {
            started.open()
            await new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
          }, 1),
        ),
        { signal: stop.signal },
      )
      await started.promise
      stop.abort()
      expect(await running).toMatchObject({ released: 1, deadLettered: 0 })
      await expectStats(queue, { ready: 1, dead: 0 })
      expect(await queue.tryReceive()).toMatchObject({ attempt: 1 })
    }))

  it('killSignal ends a stop that is still waiting', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue()
      await queue.enqueue('a')
      const started = gate()
      const stop = new AbortController()
      const kill = new AbortController()
      const running = run(
        pipe(
          queue.source(),
          mergeMap(() => {
            started.open()
            return new Promise(() => {})
          }, 1),
        ),
        { signal: stop.signal, killSignal: kill.signal, drainMs: 60_000, graceMs: 60_000 },
      )
      await started.promise
      stop.abort()
      const elapsed = stopwatch()
      kill.abort()
      expect(await running).toMatchObject({ released: 1 })
      expect(elapsed()).toBe(0)
    }))

  it.each(WAYS)('a cancel in the tick of the claim releases the message that is granted after it (%s)', (way) =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('-----a', undefined, { latencies: { claim: '--r' } })
      helpers.expectSubscriptions(queue.claimsOf('a')).toBe(['-----^-!', '--------^-!'])
      const consumption = new Consumption(helpers, queue, way)
      const isClaiming = () => queue.backend.calls.filter((verb) => verb === 'claim').length === 2
      await frames(5)
      while (!isClaiming()) await undefined
      expect(await consumption.cancel()).toEqual({ released: 1, settledDuringGrace: 0, abandoned: 0 })
      expect(helpers.scheduler.frame).toBe(7)
      expect(consumption.log.filter((entry) => entry.includes('out'))).toEqual([])
      await frames(1)
      expect(await takeRest(queue)).toEqual(['a 1 1'])
    }),
  )
})
