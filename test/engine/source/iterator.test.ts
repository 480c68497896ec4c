import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { tick } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('the iterator of a source', () => {
  it('return() before the first next() calls no backend, and does not end other iterators', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const before = backend.calls.length
    const source = queue.source()
    const iterator = source[Symbol.asyncIterator]()
    expect(await iterator.return?.()).toEqual({ done: true, value: undefined })
    expect(await iterator.next()).toEqual({ done: true, value: undefined })
    expect(backend.calls.length).toBe(before)
    const second = source[Symbol.asyncIterator]()
    const { value } = await second.next()
    await value?.ack()
    await second.return?.()
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('return() settles all pending next() calls', async () => {
    const { queue } = memoryQueue()
    const iterator = queue.source()[Symbol.asyncIterator]()
    const nexts = [iterator.next(), iterator.next(), iterator.next()]
    await tick()
    await iterator.return?.()
    expect(await Promise.all(nexts)).toEqual(Array.from({ length: 3 }, () => ({ done: true, value: undefined })))
    await queue.enqueue('a')
    await expectStats(queue, { ready: 1, claimed: 0 })
  })

  it('an abort during return() makes no error for a pending next()', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const claim = backend.inject({ verb: 'claim', kind: 'hold-reply' })
    const stop = new AbortController()
    const iterator = queue.source({ signal: stop.signal })[Symbol.asyncIterator]()
    const next = iterator.next()
    await claim.reached

    const returned = iterator.return?.()
    await tick()
    stop.abort()
    claim.release()
    expect(await Promise.all([next, returned])).toMatchObject([{ done: true }, { done: true }])
  })

  it('a claim that the backend refuses ends the loop with its error', async () => {
    const { queue, backend } = memoryQueue()
    await queue.stats()
    backend.inject({ verb: 'claim', kind: 'fail-request', error: new Error('corrupt') })
    await expect(queue.source()[Symbol.asyncIterator]().next()).rejects.toThrow('corrupt')
    await queue.enqueue('a')
    expect((await queue.receive())?.payload).toBe('a')
  })

  it('after an error in the middle, a new source goes on with the other messages', async () => {
    const { queue, backend } = memoryQueue<number>()
    await queue.enqueueAll(Array.from({ length: 1_000 }, (_, payload) => ({ payload })))
    const seen: number[] = []
    const consume = async () => {
      for await (const delivery of queue.source({ until: 'empty' })) {
        seen.push(delivery.payload)
        await delivery.ack()
      }
    }
    backend.inject({ verb: 'claim', kind: 'fail-request', nth: 500, error: new Error('broken') })
    await expect(consume()).rejects.toThrow('broken')
    await consume()
    expect(seen).toEqual(Array.from({ length: 1_000 }, (_, index) => index))
  })
})
