import { concatMap, type Delivery, drain, InvalidOptionError, mergeMap, pipe, run, type SourceOptions } from 'millrace'
import { marbles } from 'millrace/testing'
import { mergeMap as rxMergeMap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames } from '../marbles/handlers.js'
import { expectStats, memoryQueue } from '../support/queues.js'
import { gate, turn, until } from '../support/wait.js'

describe('bounds and order', () => {
  it('the mergeMap of RxJS never holds more messages than the credit', async () => {
    const { queue } = memoryQueue<number>()
    await queue.enqueueAll(Array.from({ length: 10_000 }, (_, payload) => ({ payload })))
    const hold = gate()
    const source = queue.source({ credit: 4 })
    const subscription = pipe(
      source,
      rxMergeMap(() => hold.promise, 4),
    ).subscribe()
    await until('the credit is used', async () => (await queue.stats()).claimed === 4)
    await turn()
    await expectStats(queue, { claimed: 4, ready: 9_996 })
    subscription.unsubscribe()
    await source.stop({ graceMs: 0 })
    await expectStats(queue, { claimed: 0, ready: 10_000 })
  })

  it('a source reports once each time that its credit is used up', async () => {
    const { queue } = memoryQueue<number>()
    await queue.enqueueAll([1, 2, 3].map((payload) => ({ payload })))
    const source = queue.source({ credit: 2 })
    const story: string[] = []
    source.events.subscribe(({ type }) => {
      if (type === 'delivered' || type === 'credit-limited') story.push(type)
    })
    const subscription = source.subscribe()
    await until('the credit is used', () => story.includes('credit-limited'))
    await turn()
    expect(story).toEqual(['delivered', 'delivered', 'credit-limited'])
    subscription.unsubscribe()
    await source.stop({ graceMs: 0 })
  })

  it('a message with a delay of thirty days does not come at once', async () => {
    const { queue } = memoryQueue()
    const waiting = queue.receive({ timeoutMs: 30 })
    await queue.enqueue('a', { delayMs: 30 * 24 * 3_600_000 })
    expect(await waiting).toBeUndefined()
    await expectStats(queue, { delayed: 1 })
  })

  it.each([0, Number.NaN, Number.POSITIVE_INFINITY, -1, 1.5])(
    'a concurrency of %s throws an error that names the option',
    (n) => {
      expect(() => mergeMap(() => 1, n)).toThrow(InvalidOptionError)
      expect(() => mergeMap(() => 1, n)).toThrow(`mergeMap.n must be a whole number of 1 or more, not ${n}`)
    },
  )

  it.each([
    ['credit', 0],
    ['graceMs', -1],
    ['drainMs', Number.NaN],
    ['leaseMs', 49],
    ['until', 'never'],
    ['lanes', 4],
  ])('the source option %s = %s throws and names itself', (field, value) => {
    const { queue } = memoryQueue()
    expect(() => queue.source({ [field]: value } as SourceOptions)).toThrow(`source.${field}`)
  })

  it('five thousand messages that arrive in one millisecond come in order', async () => {
    const { queue } = memoryQueue<number>()
    await queue.enqueueAll(
      Array.from({ length: 5_000 }, (_, payload) => ({ payload, id: `${Math.random()}-${payload}` })),
    )
    const seen: number[] = []
    await drain(
      pipe(
        queue.source(),
        concatMap(({ payload }) => void seen.push(payload)),
      ),
    )
    expect(seen).toEqual(Array.from({ length: 5_000 }, (_, index) => index))
  })

  it('with ageing, a waiting message comes although urgent ones keep arriving', async () => {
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
  })

  it('delayed messages that become due in each millisecond do not cost a call each', async () => {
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
  })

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
