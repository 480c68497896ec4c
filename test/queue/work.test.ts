import { ClosedError, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../support/fake-clock.ts'
import { memoryQueue } from '../support/queues.ts'

aroundEach(onFakeClock)

describe('queue.work', () => {
  it('tries a failed message again, and fulfils with a summary when its signal aborts', async () => {
    const { queue } = memoryQueue()
    const stop = new AbortController()
    const options = { signal: stop.signal, storeResult: true, onFailure: () => {} }
    const working = queue.work(({ attempt }) => (attempt === 1 ? Promise.reject(new Error('down')) : attempt), options)

    const { id } = await queue.enqueue('a')
    expect(await queue.outcome(id)).toEqual({ state: 'done', result: 2 })
    stop.abort()
    expect(await working).toMatchObject({ requeued: 1, acked: 1 })
  })

  it('works on a group until its topic closes, and stores no result by default', async () => {
    const topic = new Topic<string>('orders', { backend: memoryBackend() })
    const mail = await topic.group('mail')
    const working = mail.work(() => 'sent').catch((error) => error)

    const { id } = await topic.publish('a')
    expect(await mail.outcome(id)).toMatchObject({ state: 'done', result: undefined })
    await topic.close()
    expect(await working).toBeInstanceOf(ClosedError)
  })

  it.each([
    ['work.handler', undefined, {}],
    ['work', () => {}, 8],
    ['work.concurrency', () => {}, { concurrency: 0 }],
  ])('refuses a bad %s before any I/O', async (field, handler, options) => {
    const { queue, backend } = memoryQueue()
    await expect(queue.work(handler as never, options as never)).rejects.toMatchObject({ field })
    expect(backend.calls).toEqual([])
  })
})
