import { getEventListeners } from 'node:events'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, stopwatch } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'
import { tick } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('waking', () => {
  it('a waiting consumer gets a delayed message in time, without another enqueue', async () => {
    const { queue } = memoryQueue()
    const waiting = queue.receive()
    await tick()
    const elapsed = stopwatch()
    await queue.enqueue('later', { delayMs: 60 })
    await waiting
    expect(elapsed()).toBe(60)
  })

  it('one message costs one claim, although two hundred sources wait', async () => {
    const { queue, backend } = memoryQueue()
    const sources = Array.from({ length: 200 }, () => queue.source())
    const nexts = sources.map((source) => source[Symbol.asyncIterator]())
    const pending = nexts.map((iterator) => iterator.next().then(({ value }) => value?.ack()))
    await tick()
    const before = backend.calls.filter((verb) => verb === 'claim').length
    await queue.enqueue('a')
    await Promise.race(pending)
    await tick()
    const claims = backend.calls.filter((verb) => verb === 'claim').length - before
    expect(claims).toBeLessThanOrEqual(3)
    await Promise.all(nexts.map((iterator) => iterator.return?.()))
    await Promise.all(pending)
  })

  it('a hint passes to the next consumer when the first is cancelled before it claims', async () => {
    const { queue } = memoryQueue()
    for (let round = 0; round < 200; round += 1) {
      const stop = new AbortController()
      const first = queue.take({ signal: stop.signal }).catch(() => undefined)
      const second = queue.take()
      await tick()
      const offering = queue.enqueue(String(round))
      stop.abort()
      await offering
      if ((await first) === undefined) expect(await second).toBe(String(round))
      else {
        await queue.enqueue('rest')
        await second
      }
    }
  })

  it('a wake-up costs the same, however many consumers have waited before', async () => {
    const { queue } = memoryQueue<number>()
    const stop = new AbortController()
    for (let round = 0; round < 500; round += 1) {
      const taking = queue.take({ signal: stop.signal })
      expect(getEventListeners(stop.signal, 'abort')).toHaveLength(1)
      await queue.enqueue(round)
      expect(await taking).toBe(round)
    }
    expect(getEventListeners(stop.signal, 'abort')).toHaveLength(0)
  })
})
