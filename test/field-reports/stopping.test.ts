import { mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { Consumption, takeRest, WAYS } from '../marbles/cancelling.js'
import { frames } from '../marbles/handlers.js'
import { expectStats, memoryQueue } from '../support/queues.js'
import { gate, turn } from '../support/wait.js'

describe('stopping', () => {
  it('close() of an idle queue takes no time', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('')
      const iterator = queue.source()[Symbol.asyncIterator]()
      const waiting = iterator.next().catch((error: Error) => error.constructor.name)
      await frames(10)
      await queue.close()
      expect(scheduler.frame).toBe(10)
      expect(await waiting).toBe('ClosedError')
    }))

  it('after close(), a handler that never ends causes no call of the backend', async () => {
    const { queue, backend } = memoryQueue({ leaseMs: 50 })
    await queue.enqueue('a')
    const delivery = await queue.receive()
    await queue.close({ graceMs: 5 })
    const calls = backend.calls.length
    await new Promise((resolve) => setTimeout(resolve, 80))
    expect(backend.calls.length).toBe(calls)
    expect(await delivery?.ack()).toBe('stale')
    expect(backend.calls.length).toBe(calls)
  })

  it('a stop aborts a handler only after drainMs', async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a')
    const source = queue.source()
    const { value } = await source[Symbol.asyncIterator]().next()
    const stopping = source.stop({ drainMs: 5_000 })
    await turn()
    expect(value?.signal.aborted).toBe(false)
    expect(await value?.ack()).toBe('settled')
    expect(await stopping).toEqual({ released: 0, settledDuringGrace: 1, abandoned: 0 })
  })

  it('a queue goes on after a resume, but not after a resume during close()', async () => {
    const { queue } = memoryQueue()
    await queue.pause()
    await queue.enqueue('a')
    const waiting = queue.receive()
    await turn()
    await expectStats(queue, { ready: 1, claimed: 0, paused: true })
    await queue.resume()
    expect((await waiting)?.payload).toBe('a')
    const closing = queue.close({ graceMs: 0 })
    await queue.resume()
    expect(await closing).toMatchObject({ released: 1 })
  })

  it('a shutdown does not use up the only attempt of a message', async () => {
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
  })

  it('killSignal ends a stop that is still waiting', async () => {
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
    kill.abort()
    expect(await running).toMatchObject({ released: 1 })
  })

  it.each(WAYS)('a cancel in the turn of the claim releases the message that is granted after it (%s)', (way) =>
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
