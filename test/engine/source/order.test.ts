import { concatMap, type Delivery, drain, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { onFakeClock, stopwatch } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

describe('order and delays', () => {
  it('a message with a delay of thirty days comes after thirty days', () =>
    onFakeClock(async () => {
      const delayMs = 30 * 24 * 3_600_000
      const { queue } = memoryQueue()
      const elapsed = stopwatch()
      const waiting = queue.receive({ timeoutMs: 30 })
      await queue.enqueue('a', { delayMs })
      expect(await waiting).toBeUndefined()
      await expectStats(queue, { delayed: 1 })
      await queue.receive()
      expect(elapsed()).toBe(delayMs)
    }))

  it('five thousand messages that arrive in one millisecond come in order', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue<number>()
      // The order of the ids is not that of the arrivals.
      await queue.enqueueAll(
        Array.from({ length: 5_000 }, (_, payload) => ({ payload, id: `${(payload * 7_919) % 5_000}` })),
      )
      const seen: number[] = []
      await drain(
        pipe(
          queue.source(),
          concatMap(({ payload }) => void seen.push(payload)),
        ),
      )
      expect(seen).toEqual(Array.from({ length: 5_000 }, (_, index) => index))
    }))

  it('with ageing, a waiting message comes although urgent ones keep arriving', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue({ ageing: { stepMs: 20 } })
      await queue.enqueue('low', { priority: 20 })
      const served: string[] = []
      await until('it is served', async () => {
        await queue.enqueue('urgent')
        const delivery = await queue.tryReceive()
        if (delivery) served.push(delivery.payload)
        await delivery?.ack()
        return delivery?.payload === 'low'
      })
      expect(served.length).toBeGreaterThan(1)
    }))

  it('delayed messages that become due in each millisecond do not cost a call each', () =>
    onFakeClock(async () => {
      const { queue, backend } = memoryQueue<number>()
      await queue.enqueueAll(Array.from({ length: 200 }, (_, payload) => ({ payload, delayMs: payload + 1 })))
      const before = backend.calls.length
      let seen = 0
      await run(
        pipe(
          queue.source({ until: 'idle' }),
          mergeMap(() => {
            seen += 1
          }, 10),
        ),
      )
      expect(seen).toBe(200)
      expect(backend.calls.length - before).toBeLessThan(1_200)
    }))

  it.each([2 ** 31, 2 ** 32])('leases, delays and order hold across %d milliseconds of uptime', async (instant) => {
    const log: string[] = []
    await marbles(
      async ({ testQueue, scheduler }) => {
        const queue = testQueue('', undefined, { leaseMs: 300 })
        await frames(instant - 500)
        await queue.enqueueAll([{ payload: 'late', delayMs: 1_000 }, { payload: 'b', priority: 1 }, { payload: 'a' }])
        const work = async ({ payload, attempt }: Delivery<string>) => {
          log.push(`${scheduler.frame - instant} ${payload}${attempt}`)
          await frames(1_200)
        }
        const subscription = pipe(queue.source(), mergeMap(work, 2)).subscribe()
        await frames(5_000)
        subscription.unsubscribe()
        expect(queue.inspect().stats.ackedTotal).toBe(3)
      },
      { maxFrames: instant + 6_000 },
    )
    expect(log).toEqual(['-500 a1', '-500 b1', '700 late1'])
  })
})
