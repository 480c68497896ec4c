/** The limit on the enqueues that wait for a store. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { tick } from '../../support/wait.ts'

describe.each(['was used before', 'is new'])('in an outage, a queue that %s', (age) => {
  it('does not count requests among the 10,000 enqueues', async () => {
    const backend = faultyBackend(memoryBackend())
    await using queue = new Queue<number>('q', { backend, waitForStoreMs: 3_600_000 })
    if (age !== 'is new') await queue.size()
    const outage = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const request = () => queue.request(0, { timeoutMs: 1 }).catch(() => {})
    await Promise.all([request(), outage.reached.then(tick)])
    await Promise.all(upTo(10_000).map(request))
    await Promise.all([queue.enqueue(1), tick().then(() => outage.remove())])
  })

  // In real time, because the virtual scheduler is slow with so many timers.
  it('refuses one more than 10,000 enqueues at once, but no request or later burst', async () => {
    const backend = faultyBackend(memoryBackend())
    await using queue = new Queue<number>('q', { backend, waitForStoreMs: 3_600_000 })
    if (age !== 'is new') await queue.size()
    const outage = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const waiting = [queue.enqueue(0)]
    await outage.reached.then(tick)
    waiting.push(...upTo(9_999).map((n) => queue.enqueue(n)))
    const message = expect.stringMatching(/was not sent.*waitForStoreMs.*10000/)
    await expect(queue.enqueue(0)).rejects.toMatchObject({ name: 'BackendUnavailableError', message })
    await expect(queue.request(0, { timeoutMs: 1 })).rejects.toThrow('gave no reply within 1 ms')
    outage.remove()
    await Promise.all(waiting)
    await Promise.all(upTo(10_001).map((n) => queue.enqueue(n)))
    expect(await queue.size()).toBe(20_001)

    // Enqueues that have ended do not count in the next outage.
    const next = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const first = queue.enqueue(0)
    await next.reached.then(tick)
    await Promise.all([first, queue.enqueue(1), tick().then(() => next.remove())])
  })
})
