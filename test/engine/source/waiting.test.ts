import { getEventListeners } from 'node:events'
import { BackendUnavailableError } from 'millrace'
import { aroundEach, describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { gate, tick } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('waiting and cancelling', () => {
  it('an aborted wait claims nothing, and the next wait gets the message at once', async () => {
    const { queue } = memoryQueue()
    const stop = new AbortController()
    const waiting = queue.receive({ signal: stop.signal })
    await tick()
    stop.abort()
    await expect(waiting).rejects.toThrow('cancelled')
    await queue.enqueue('a')
    const elapsed = stopwatch()
    const delivery = await queue.receive()
    expect(elapsed()).toBe(0)
    expect(delivery).toMatchObject({ payload: 'a', attempt: 1, deliveryCount: 1 })
  })

  it('an abort in the microtask after the answer to a claim releases the message uncounted', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const claim = backend.inject({ verb: 'claim', kind: 'hold-reply' })
    const stop = new AbortController()
    const waiting = queue.receive({ signal: stop.signal })
    await claim.reached
    stop.abort()
    claim.release()
    await expect(waiting).rejects.toMatchObject({ name: 'AbortError' })
    await expectStats(queue, { ready: 1, claimed: 0 })
    expect(await queue.tryReceive()).toMatchObject({ attempt: 1, deliveryCount: 1 })
  })

  it('the backend answers promptly after an aborted wait', async () => {
    const { queue } = memoryQueue()
    const stop = new AbortController()
    const waiting = queue.receive({ signal: stop.signal }).catch((error: Error) => error.name)
    stop.abort()
    expect(await waiting).toBe('AbortError')
    expect(await queue.enqueue('a')).toMatchObject({ status: 'enqueued' })
  })

  it('a source that starts during an outage can be aborted, and delivers after the outage', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const down = backend.inject({ verb: 'claim', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const stop = new AbortController()
    const aborted = queue.receive({ signal: stop.signal }).catch((error: unknown) => error)
    const waiting = queue.receive()
    await down.reached
    stop.abort(new Error('enough'))
    down.remove()
    expect((await waiting)?.payload).toBe('a')
    expect(await aborted).toMatchObject({ name: 'AbortError', cause: { message: 'enough' } })
  })

  it('a wait that times out while the backend is down rejects', async () => {
    const { queue, backend } = memoryQueue()
    await queue.stats()
    const outage = backend.inject({ verb: 'claim', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    await expect(queue.receive({ timeoutMs: 30 })).rejects.toBeInstanceOf(BackendUnavailableError)
    outage.remove()
  })

  it('a take that meets an enqueue and an abort in one tick loses nothing, 1 000 times', async () => {
    const { queue } = memoryQueue<number>()
    let taken = 0
    for (let round = 0; round < 1_000; round += 1) {
      const stop = new AbortController()
      const taking = queue.take({ signal: stop.signal }).then(
        () => 1,
        () => 0,
      )
      if (round % 3 === 0) await Promise.resolve()
      const offering = queue.enqueue(round)
      if (round % 2 === 0) await Promise.resolve()
      stop.abort()
      await offering
      taken += await taking
    }
    await expectStats(queue, { ready: 1_000 - taken, claimed: 0, ackedTotal: taken })
  })

  it('a queue that is never used leaves no unhandled rejection, also if the backend is down', async () => {
    const { queue, backend } = memoryQueue()
    backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    expect(backend.calls).toEqual([])
    queue.source()
    await tick()
    expect(backend.calls).toEqual([])
  })

  it('a second cancel of a consumer is harmless', async () => {
    const { queue } = memoryQueue()
    const source = queue.source()
    const subscription = source.subscribe()
    subscription.unsubscribe()
    subscription.unsubscribe()
    expect(await source.stop()).toEqual(await source.stop())
  })

  it('a signal of a polyfill aborts a wait', async () => {
    const { queue } = memoryQueue()
    const listeners: (() => void)[] = []
    const signal = {
      aborted: false,
      reason: 'poly',
      addEventListener: (_type: string, work: () => void) => listeners.push(work),
      removeEventListener: () => {},
    }
    const waiting = queue.receive({ signal: signal as unknown as AbortSignal })
    signal.aborted = true
    for (const work of listeners) work()
    await expect(waiting).rejects.toMatchObject({ name: 'AbortError', cause: 'poly' })
  })

  it('a signal that has already aborted rejects with its reason and without I/O', async () => {
    const { queue, backend } = memoryQueue()
    const reason = new Error('before')
    await expect(queue.receive({ signal: AbortSignal.abort(reason) })).rejects.toMatchObject({ cause: reason })
    await expect(queue.enqueue('a', { signal: AbortSignal.abort(reason) })).rejects.toMatchObject({ cause: reason })
    await expect(
      queue
        .source({ signal: AbortSignal.abort(reason) })
        [Symbol.asyncIterator]()
        .next(),
    ).rejects.toMatchObject({ cause: reason })
    expect(backend.calls).toEqual([])
  })

  it('many waits on one signal share a listener, which is removed with the last', async () => {
    const { queue } = memoryQueue()
    const warn = vi.spyOn(process, 'emitWarning')
    const stop = new AbortController()
    const waits = Array.from({ length: 50 }, () => queue.receive({ signal: stop.signal, timeoutMs: 20 }))
    expect(getEventListeners(stop.signal, 'abort')).toHaveLength(1)
    expect(await Promise.all(waits)).toEqual(Array.from({ length: 50 }, () => undefined))
    expect(getEventListeners(stop.signal, 'abort')).toHaveLength(0)
    expect(warn).not.toHaveBeenCalled()
  })

  it('a claim whose answer is lost is repeated', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const lost = backend.inject({ verb: 'claim', kind: 'fail-reply' })
    expect(await queue.receive()).toMatchObject({ payload: 'a', attempt: 1, deliveryCount: 1 })
    await lost.reached
    await expectStats(queue, { claimed: 1 })
  })

  it('an abort during an outage settles and leaves no timer', async () => {
    const { queue, backend } = memoryQueue({ leaseMs: 50 })
    await queue.stats()
    const down = backend.inject({ verb: 'claim', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
    const stop = new AbortController()
    const waiting = queue.receive({ signal: stop.signal })
    await down.reached
    const done = gate<string>()
    waiting.catch((error: Error) => done.open(error.name))
    stop.abort()
    expect(await done.promise).toBe('AbortError')
    const calls = backend.calls.length
    await pass(60_000)
    expect(backend.calls.length).toBe(calls)
  })
})

it('a receive on a backend that is down from the start rejects at its timeout', async () => {
  const { queue, backend } = memoryQueue()
  const outage = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
  const elapsed = stopwatch()
  await expect(queue.receive({ timeoutMs: 300 })).rejects.toBeInstanceOf(BackendUnavailableError)
  expect(elapsed()).toBe(300)
  outage.remove()
})
