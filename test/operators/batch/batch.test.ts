import { batch, collect, type Delivery, filter, mergeMap, pipe, run } from 'millrace'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { expectStats, filled } from '../../support/queues.ts'
import { tick, until } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('batch', () => {
  it('ends a batch by size or by time, and acks every member after the handler', async () => {
    const { source, queue } = await filled(1, 2, 3, 4, 5)
    const sizes = await collect(
      pipe(
        source,
        batch({ size: 2, withinMs: 5 }),
        mergeMap((ds) => ds.map((d) => d.payload).join(), 1),
      ),
    )
    expect(sizes).toEqual(['1,2', '3,4', '5'])
    await expectStats(queue, { ackedTotal: 5 })
  })

  it('fills a batch although a filter has refused some messages', async () => {
    const { source } = await filled(1, 2, 3, 4)
    const flow = pipe(
      source,
      filter(({ payload }) => payload !== 2, { otherwise: 'ack' }),
      batch({ size: 4, withinMs: 5 }),
      mergeMap((ds) => ds.map((d) => d.payload).join(), 1),
    )
    expect(await collect(flow)).toEqual(['1,3,4'])
  })

  it('acks members that the handler settles, and fails each of the others alone', async () => {
    const { source, queue } = await filled(1, 2, 3)
    await run(
      pipe(
        source,
        batch({ size: 3, withinMs: 5 }),
        mergeMap(async (ds) => {
          if (ds.length === 3) await ds[0]?.ack()
          throw new Error('the rest')
        }, 1),
      ),
    )
    await expectStats(queue, { ackedTotal: 1, delayed: 2 })
  })

  it('releases an incomplete batch as unseen when it is stopped', async () => {
    const { queue } = await filled(1, 2)
    const source = queue.source()
    const iterator = pipe(source, batch({ size: 3, withinMs: 60_000 }))[Symbol.asyncIterator]()
    const waiting = iterator.next()
    await until('both are gathered', async () => (await queue.stats()).claimed === 2)
    await source.stop()
    expect(await waiting).toEqual({ done: true, value: undefined })
    expect(await queue.tryReceive()).toMatchObject({ payload: 1, attempt: 1, deliveryCount: 1 })
  })

  it('releases an incomplete batch as unseen when the loop is left, and fails the batch of the loop', async () => {
    const { queue } = await filled(1, 2, 3)
    const iterator = pipe(queue.source(), batch({ size: 2, withinMs: 60_000 }))[Symbol.asyncIterator]()
    const { value } = await iterator.next()
    expect(value?.map((d) => d.payload)).toEqual([1, 2])
    const waiting = iterator.next()
    await until('the third is gathered', async () => (await queue.stats()).claimed === 3)
    await iterator.return?.()
    expect(await waiting).toEqual({ done: true, value: undefined })
    await expectStats(queue, { claimed: 0, ready: 1, delayed: 2 })
    expect(await queue.tryReceive()).toMatchObject({ payload: 3, attempt: 1, deliveryCount: 1 })
  })

  it('gives an RxJS operator the next batch when the last is settled', async () => {
    const { queue } = await filled(1, 2, 3, 4)
    const source = queue.source()
    const batches: Delivery<number>[][] = []
    const subscription = pipe(source, batch({ size: 2, withinMs: 5 })).subscribe((ds) => batches.push(ds))
    await until('the first came', () => batches.length === 1)
    await tick()
    await expectStats(queue, { claimed: 2, ready: 2 })
    await Promise.all(batches[0]?.map((d) => d.ack()) ?? [])
    await until('the second came', () => batches.length === 2)
    subscription.unsubscribe()
    await source.stop({ graceMs: 0 })
  })

  it('needs both options', () => {
    expect(() => batch({ size: 2 } as never)).toThrow('batch.withinMs')
    expect(() => batch({ size: 0, withinMs: 1 })).toThrow('batch.size')
  })
})
