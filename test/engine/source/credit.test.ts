import { pipe } from 'millrace'
import { mergeMap as rxMergeMap } from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { gate, tick, until } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('credit', () => {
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
    await tick()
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
    await tick()
    expect(story).toEqual(['delivered', 'delivered', 'credit-limited'])
    subscription.unsubscribe()
    await source.stop({ graceMs: 0 })
  })
})
