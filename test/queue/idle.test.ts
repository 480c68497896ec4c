import { getEventListeners } from 'node:events'
import { BackendError, ClosedError, InvalidOptionError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'
import { queueOn } from '../support/queues.ts'

const MINUTE_MS = 60_000

/** The message `a` is ready. `script` waits, and only its calls meet `backend`. */
async function twoProcesses() {
  const store = memoryBackend()
  const backend = faultyBackend(store)
  const warnings: string[] = []
  const script = queueOn(backend, { onWarning: ({ code }) => warnings.push(code) }, 'photos')
  const worker = queueOn(faultyBackend(store), {}, 'photos')
  await worker.enqueue('a.jpg', { id: 'a' })
  return { backend, script, worker, warnings }
}

describe('queue.idle', () => {
  it('waits while a message is ready, claimed or delayed, and claims nothing', () =>
    onFakeClock(async () => {
      const { script, worker } = await twoProcesses()
      const onIdle = vi.fn()
      void script.idle().then(onIdle)
      await pass(MINUTE_MS)
      const first = await worker.receive()
      await pass(MINUTE_MS)
      await first.requeue({ delayMs: MINUTE_MS })
      await pass(2 * MINUTE_MS)
      const second = await worker.receive()
      expect([onIdle.mock.calls, second.deliveryCount]).toEqual([[], 2])
      await second.ack()
      await pass(251)
      expect(onIdle).toHaveBeenCalledWith(undefined)
    }))

  it.each([1, 3, 50])('resolves in memory without a timer, behind a worker of %d lanes', (concurrency) =>
    onFakeClock(async () => {
      const { script, worker } = await twoProcesses()
      await worker.enqueueAll(Array.from({ length: 20 }, () => ({ payload: 'b.jpg' })))
      const elapsed = stopwatch()
      const stop = new AbortController()
      const working = worker.work(async () => {}, { concurrency, signal: stop.signal })
      await script.idle()
      expect([elapsed(), (await script.stats()).ackedTotal]).toEqual([0, 21])
      stop.abort()
      await working
    }),
  )

  it.each([0, 1, 2, 3, 5, 8, 13, 21])('resolves without a timer behind one handler of %d ticks', (ticks) =>
    onFakeClock(async () => {
      const queue = queueOn(memoryBackend())
      await queue.enqueue('a')
      const elapsed = stopwatch()
      const stop = new AbortController()
      const handler = async () => {
        for (let tick = 0; tick < ticks; tick += 1) await Promise.resolve()
      }
      const working = queue.work(handler, { signal: stop.signal })
      await queue.idle()
      expect([elapsed(), (await queue.stats()).ackedTotal]).toEqual([0, 1])
      stop.abort()
      await working
    }),
  )

  it('sees an enqueue of its queue object that was not awaited', () =>
    onFakeClock(async () => {
      const queue = queueOn(memoryBackend())
      const onIdle = vi.fn()
      void queue.enqueue('a')
      void queue.idle().then(onIdle, () => {})
      await pass(MINUTE_MS)
      expect(onIdle).not.toHaveBeenCalled()
    }))

  it.each(['fail-request', 'drop-request'])('outlasts an outage by %s, and warns', (kind) =>
    onFakeClock(async () => {
      const { backend, script, worker, warnings } = await twoProcesses()
      const outage = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
      const idle = script.idle()
      await worker.cancel('a')
      await pass(MINUTE_MS)
      outage.remove()
      await idle
      expect(warnings).toEqual(['MILLRACE_UNREACHABLE'])
    }),
  )

  it('rejects if the store refuses the read', async () => {
    const { backend, script } = await twoProcesses()
    const error = new BackendError('no permission')
    backend.inject({ verb: 'stats', kind: 'fail-request', error })
    await expect(script.idle()).rejects.toBe(error)
  })

  it('rejects at an abort, and leaves no listener and no timer', () =>
    onFakeClock(async () => {
      const { script } = await twoProcesses()
      await script.stats()
      await pass(MINUTE_MS)
      const timers = vi.getTimerCount()
      const stop = new AbortController()
      const idle = script.idle({ signal: stop.signal }).catch(String)
      await pass(1_000)
      stop.abort()
      expect(await idle).toBe('AbortError: cancelled while waiting')
      await pass(MINUTE_MS)
      expect([getEventListeners(stop.signal, 'abort'), vi.getTimerCount()]).toEqual([[], timers])
      await expect(script.idle({ signal: stop.signal })).rejects.toMatchObject({ name: 'AbortError' })
    }))

  it('rejects when the queue closes, and afterwards', async () => {
    const { script } = await twoProcesses()
    const idle = script.idle().catch((error) => error)
    await script.close()
    expect(await idle).toBeInstanceOf(ClosedError)
    await expect(script.idle()).rejects.toBeInstanceOf(ClosedError)
  })

  it('refuses an unknown option', async () => {
    await expect(queueOn(memoryBackend()).idle({ timeoutMs: 1 })).rejects.toBeInstanceOf(InvalidOptionError)
  })
})
