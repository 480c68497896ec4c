import { getEventListeners } from 'node:events'
import { BackendUnavailableError, ClosedError } from 'millrace'
import { describe, expect, it } from 'vitest'
import { expectStats, memoryQueue, queueOn } from '../support/queues.js'
import { gate, turn } from '../support/wait.js'

describe('waiting and cancelling', () => {
  it('an aborted wait claims nothing, and the next wait gets the message at once', async () => {
    const { queue } = memoryQueue()
    const stop = new AbortController()
    const waiting = queue.receive({ signal: stop.signal })
    await turn()
    stop.abort()
    await expect(waiting).rejects.toThrow('cancelled')
    await queue.enqueue('a')
    const delivery = await queue.receive({ timeoutMs: 1_000 })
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

  it('a waiting consumer gets a delayed message in time, without another enqueue', async () => {
    const { queue } = memoryQueue()
    const waiting = queue.receive()
    await turn()
    const sentAt = performance.now()
    await queue.enqueue('later', { delayMs: 60 })
    await waiting
    expect(performance.now() - sentAt).toBeGreaterThan(55)
  })

  it('a take that meets an enqueue and an abort in one turn loses nothing, 1 000 times', async () => {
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

  it('a wait that meets a close in one turn settles', async () => {
    const { queue } = memoryQueue()
    const waiting = queue.receive()
    const closing = queue.close()
    await expect(waiting).rejects.toBeInstanceOf(ClosedError)
    expect(await closing).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 0 })
  })

  it('a queue that is never used leaves no unhandled rejection, also if the backend is down', async () => {
    const { queue, backend } = memoryQueue()
    backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    expect(backend.calls).toEqual([])
    queue.source()
    await turn()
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
    await turn()
    await iterator.return?.()
    expect(await Promise.all(nexts)).toEqual(Array.from({ length: 3 }, () => ({ done: true, value: undefined })))
    await queue.enqueue('a')
    await expectStats(queue, { ready: 1, claimed: 0 })
  })

  it('many waits on one signal share a listener, which is removed with the last', async () => {
    const { queue } = memoryQueue()
    const warnings: Error[] = []
    const warn = (warning: Error) => warnings.push(warning)
    process.on('warning', warn)
    const stop = new AbortController()
    const waits = Array.from({ length: 50 }, () => queue.receive({ signal: stop.signal, timeoutMs: 20 }))
    expect(getEventListeners(stop.signal, 'abort')).toHaveLength(1)
    expect(await Promise.all(waits)).toEqual(Array.from({ length: 50 }, () => undefined))
    expect(getEventListeners(stop.signal, 'abort')).toHaveLength(0)
    await turn()
    process.off('warning', warn)
    expect(warnings).toEqual([])
  })

  it('one message costs one claim, although two hundred sources wait', async () => {
    const { queue, backend } = memoryQueue()
    const sources = Array.from({ length: 200 }, () => queue.source())
    const nexts = sources.map((source) => source[Symbol.asyncIterator]())
    const pending = nexts.map((iterator) => iterator.next().then(({ value }) => value?.ack()))
    await turn()
    const before = backend.calls.filter((verb) => verb === 'claim').length
    await queue.enqueue('a')
    await Promise.race(pending)
    await turn()
    const claims = backend.calls.filter((verb) => verb === 'claim').length - before
    expect(claims).toBeLessThanOrEqual(3)
    await Promise.all(nexts.map((iterator) => iterator.return?.()))
    await Promise.all(pending)
  })

  it('a wait for the outcome of a purged or finished message settles', async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'a' })
    const removed = queue.outcome('a')
    await turn()
    await queue.cancel('a')
    expect(await removed).toEqual({ state: 'cancelled' })
    await queue.enqueue('b', { id: 'b' })
    const delivery = await queue.receive()
    await delivery?.ack({ ok: true })
    expect(await queue.outcome('b')).toEqual({ state: 'done', result: { ok: true } })
    expect(await queue.outcome('never', { timeoutMs: 10 })).toEqual({ state: 'unknown' })
  })

  it('a hint passes to the next consumer when the first is cancelled before it claims', async () => {
    const { queue } = memoryQueue()
    for (let round = 0; round < 200; round += 1) {
      const stop = new AbortController()
      const first = queue.take({ signal: stop.signal }).catch(() => undefined)
      const second = queue.take()
      await turn()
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

  it('a claim that is never answered is repeated', async () => {
    const { queue, backend } = memoryQueue()
    await queue.enqueue('a')
    const lost = backend.inject({ verb: 'claim', kind: 'fail-reply' })
    expect(await queue.receive()).toMatchObject({ payload: 'a', attempt: 1, deliveryCount: 1 })
    await lost.reached
    await expectStats(queue, { claimed: 1 })
  })

  it('a queue that is closed right after it was made does not connect', async () => {
    const { backend } = memoryQueue()
    const queue = queueOn(backend)
    await queue.close()
    expect(backend.calls).toEqual(['close'])
    await expect(queue.enqueue('a')).rejects.toBeInstanceOf(ClosedError)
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
    await turn()
    expect(backend.calls.length).toBe(calls)
  })
})
