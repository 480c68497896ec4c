import { getEventListeners } from 'node:events'
import {
  BackendError,
  ClosedError,
  InvalidOptionError,
  json,
  type MessageStatus,
  type Queue,
  RetryAfter,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { lastValueFrom, map, toArray } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'
import { queueOn } from '../support/queues.ts'
import { tick } from '../support/wait.ts'

const MINUTE_MS = 60_000

/** The message `a` is ready. `web` watches, and only its calls meet `backend`. */
async function twoProcesses(options = {}) {
  const store = memoryBackend()
  const backend = faultyBackend(store)
  const warnings: string[] = []
  const web = queueOn(backend, { ...options, onWarning: ({ code }) => warnings.push(code) }, 'videos')
  const worker = queueOn(faultyBackend(store), options, 'videos')
  await worker.enqueue('talk.mov', { id: 'a' })
  return { backend, web, worker, warnings }
}

/** Collects statuses. `ended` resolves to `'complete'`, or to the error. */
function follow(statuses: AsyncIterable<MessageStatus<unknown>>) {
  const seen: MessageStatus<unknown>[] = []
  const read = async () => {
    for await (const status of statuses) seen.push(status)
    return 'complete'
  }
  return { seen, states: () => seen.map(({ state }) => state), ended: read().catch((error) => error) }
}

describe('queue.watch', () => {
  it('emits the present status, each change once, and the end', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      const { seen, ended } = follow(web.watch('a'))
      await pass(2_000)
      await (await worker.receive()).requeue({ reason: 'out of ink' })
      await pass(2_000)
      const delivery = await worker.receive()
      for (const step of [() => {}, () => delivery.progress(1), () => delivery.progress(1), () => worker.cancel('a')]) {
        await step()
        await pass(2_000)
      }
      await delivery.ack('talk.mp4')

      expect(await ended).toBe('complete')
      expect(seen).toMatchObject([
        { state: 'ready', attempts: 0, payload: 'talk.mov' },
        { state: 'ready', attempts: 1, reason: 'out of ink' },
        { state: 'claimed', attempts: 2 },
        { state: 'claimed', progress: 1 },
        { state: 'claimed', cancelRequested: true },
        await web.get('a'),
      ])
    }))

  it('shows each progress of 100 messages within a second', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      await worker.cancel('a')
      const messages = await worker.enqueueAll(Array.from({ length: 100 }, () => ({ payload: '' })))
      const elapsed = stopwatch()
      const delays: number[] = []
      for (const { id } of messages)
        web.watch(id).subscribe(({ progress }) => progress && delays.push(elapsed() - progress.at))

      const report = async (index: number) => {
        await pass(index * 7)
        const delivery = await worker.receive()
        for (let step = 0; step < 3; step += 1) {
          delivery.progress({ at: elapsed() })
          await pass(1_000)
        }
        await delivery.ack()
      }
      await Promise.all(messages.map((_, index) => report(index)))

      expect(delays).toHaveLength(300)
      expect(Math.max(...delays)).toBeLessThanOrEqual(751)
    }))

  it.each(['the message', 'its follow-up'])('emits the end of %s without waiting for a poll', (which) =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      const { ended } = follow(web.watch('a'))
      let delivery = await worker.receive()
      await pass(1_010)
      if (which === 'its follow-up') {
        await worker.enqueue('talk-2.mov', { id: 'a', ifExists: 'again' })
        await delivery.ack()
        delivery = await worker.receive()
        await pass(10)
      }
      const elapsed = stopwatch()
      await delivery.ack()

      expect({ ended: await ended, ms: elapsed() }).toEqual({ ended: 'complete', ms: 0 })
    }),
  )

  it('emits an end that comes between its first read and its request for a hint', () =>
    onFakeClock(async () => {
      const { backend, web, worker } = await twoProcesses()
      const asking = backend.inject({ verb: 'outcome', kind: 'hold-request' })
      const elapsed = stopwatch()
      const { states, ended } = follow(web.watch('a'))
      await asking.reached
      await worker.cancel('a')
      asking.release()
      await ended

      expect({ states: states(), ms: elapsed() }).toEqual({ states: ['ready', 'cancelled'], ms: 0 })
    }))

  it('gives a slow reader only the latest status, and the end of a message that is forgotten by then', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses({ retention: { outcomesMs: 1_000 } })
      const delivery = await worker.receive()
      const statuses = web.watch('a')[Symbol.asyncIterator]()
      await statuses.next()
      for (const percent of [10, 20, 30]) {
        delivery.progress(percent)
        await pass(1_000)
      }
      expect((await statuses.next()).value.progress).toBe(30)

      await delivery.ack()
      await pass(MINUTE_MS)
      expect(await web.get('a')).toBeUndefined()
      expect((await statuses.next()).value.state).toBe('done')
      expect((await statuses.next()).done).toBe(true)
    }))

  it('gives a new watcher a new read, although an older one is in flight', async () => {
    const { backend, web, worker } = await twoProcesses()
    const reading = backend.inject({ verb: 'inspect', kind: 'hold-reply' })
    const first = follow(web.watch('a'))
    await reading.reached
    await worker.cancel('a')
    const second = follow(web.watch('a'))
    reading.release()
    await Promise.all([first.ended, second.ended])

    expect(second.states()).toEqual(['cancelled'])
    expect(first.states()).toEqual(['ready', 'cancelled'])
  })

  it('emits the state unknown for an unknown id', async () => {
    const { web } = await twoProcesses()
    expect(await lastValueFrom(web.watch('typo').pipe(toArray()))).toEqual([{ id: 'typo', state: 'unknown' }])
  })

  it('invents no end for a message that the queue forgets', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses({ retention: { outcomesMs: 0 } })
      const delivery = await worker.receive()
      const { states, ended } = follow(web.watch('a'))
      await pass(1_000)
      await delivery.ack()

      expect({ ended: await ended, states: states() }).toEqual({ ended: 'complete', states: ['claimed', 'unknown'] })
    }))

  it('ends with the state unknown for a purged message', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      const { states, ended } = follow(web.watch('a'))
      await pass(1_000)
      await worker.purge()

      expect({ ended: await ended, states: states() }).toEqual({ ended: 'complete', states: ['ready', 'unknown'] })
    }))

  it("waits for as long as the codec's key service asks", () =>
    onFakeClock(async () => {
      const decode = vi.fn(json().decode)
      decode.mockRejectedValueOnce(new RetryAfter(2_000))
      const { web } = await twoProcesses({ codec: { ...json(), name: 'own', decode } })
      const { seen } = follow(web.watch('a'))
      await pass(1_900)
      expect(seen).toEqual([])

      await pass(500)
      expect(seen).toMatchObject([{ payload: 'talk.mov' }])
    }))

  it('decodes the payload only after a change', () =>
    onFakeClock(async () => {
      const decode = vi.fn(json().decode)
      const { web, worker } = await twoProcesses({ codec: { ...json(), name: 'own', decode } })
      follow(web.watch('a'))
      await pass(10_000)
      await worker.cancel('a')

      expect(decode).toHaveBeenCalledTimes(1)
    }))

  it('keeps the payload in each status, also of a newer version under the same id', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      const { seen } = follow(web.watch('a'))
      await pass(1_000)
      await worker.enqueue('recut.mov', { id: 'a', ifExists: 'replace' })
      const delivery = await worker.receive()
      await pass(1_000)
      delivery.progress(1)
      await pass(1_000)
      await delivery.ack()

      expect(seen.slice(0, 3).map(({ payload }) => payload)).toEqual(['talk.mov', 'recut.mov', 'recut.mov'])
    }))

  it('plays in a marble test', () =>
    marbles(({ testQueue, expectObservable, scheduler }) => {
      const videos = testQueue('a')
      scheduler.schedule(() => videos.cancel('a'), 3)
      const states = videos.watch('a').pipe(map(({ state }) => state))
      expectObservable(states, '-^').toBe('-r-(c|)', { r: 'ready', c: 'cancelled' })
    }))

  it('refuses a bad id or option at once', async () => {
    const { web } = await twoProcesses()
    expect(() => web.watch('')).toThrow(InvalidOptionError)
    expect(() => web.watch('a', { signal: 7 })).toThrow('watch.signal')
    expect(() => web.watch('a', { after: 1 })).toThrow('after')
  })
})

describe('many watchers', () => {
  it.each([
    { ids: 1, callsPerSecond: 4 },
    { ids: 1_000, callsPerSecond: 400 },
  ])('of $ids ids make $callsPerSecond calls a second, and all get their end', ({ ids, callsPerSecond }) =>
    onFakeClock(async () => {
      const { backend, web, worker } = await twoProcesses()
      const messages = await worker.enqueueAll(Array.from({ length: ids }, () => ({ payload: '' })))
      const watchers = Array.from({ length: 1_000 }, (_, index) => follow(web.watch(messages[index % ids].id)))
      await pass(100)
      const before = backend.calls.length
      await pass(1_000)
      expect(backend.calls.length - before).toBe(callsPerSecond)

      for (const { id } of messages) await worker.cancel(id)
      await Promise.all(watchers.map(({ ended }) => ended))
      expect(new Set(watchers.map(({ states }) => states().join()))).toEqual(new Set(['ready,cancelled']))
    }),
  )

  it('of 900 ids see a progress within three seconds, as the manual says', () =>
    onFakeClock(async () => {
      const { web, worker } = await twoProcesses()
      const delivery = await worker.receive()
      const others = await worker.enqueueAll(Array.from({ length: 899 }, () => ({ payload: '' })))
      for (const { id } of others) follow(web.watch(id))
      const { seen } = follow(web.watch('a'))
      for (const step of [1, 2]) {
        delivery.progress(step)
        await pass(3_000)
        expect(seen.at(-1).progress).toBe(step)
      }
      await delivery.ack()
    }))

  it('keep at most 100 polls in flight while the store is silent', () =>
    onFakeClock(async () => {
      const { backend, web, worker } = await twoProcesses()
      const messages = await worker.enqueueAll(Array.from({ length: 300 }, () => ({ payload: '' })))
      for (const { id } of messages) follow(web.watch(id))
      await pass(100)
      backend.inject({ verb: 'inspect', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      const before = backend.calls.length
      await pass(3_000)

      expect(backend.calls.length - before).toBe(100)
    }))
})

describe('a watcher in an outage', () => {
  it.each([
    ['fail-request', 'before'],
    ['fail-request', 'during'],
    ['drop-request', 'before'],
    ['drop-request', 'during'],
  ])('outlasts a %s that begins %s the watch, and warns', (kind, when) =>
    onFakeClock(async () => {
      const { backend, web, worker, warnings } = await twoProcesses()
      const begin = () => backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
      const early = when === 'before' && begin()
      const { states, ended } = follow(web.watch('a'))
      await pass(1_000)
      const outage = early || begin()
      await worker.cancel('a')
      await pass(MINUTE_MS)
      outage.remove()

      expect(await ended).toBe('complete')
      expect(states().at(-1)).toBe('cancelled')
      expect(warnings).toEqual(['MILLRACE_UNREACHABLE'])
    }),
  )

  it('fails if the store rejects the read', async () => {
    const { backend, web } = await twoProcesses()
    const error = new BackendError('no permission')
    backend.inject({ verb: 'inspect', kind: 'fail-request', error })
    expect(await follow(web.watch('a')).ended).toBe(error)
  })
})

describe.each(['answers', 'is silent', 'was never reached'])('while the store %s', (store) => {
  /** Each way starts a watcher, and returns the function that ends it. */
  const ways = {
    'an abort'(web: Queue, stop: AbortController) {
      const { ended } = follow(web.watch('a', { signal: stop.signal }))
      return async () => {
        stop.abort()
        expect(await ended).toMatchObject({ name: 'AbortError' })
      }
    },
    'an unsubscribe'(web: Queue, { signal }: AbortController) {
      const subscription = web.watch('a', { signal }).subscribe()
      return () => subscription.unsubscribe()
    },
    'the stop of a sink'(web: Queue, stop: AbortController) {
      const running = run(web.watch('a'), { signal: stop.signal })
      return () => {
        stop.abort()
        return running
      }
    },
    'a close'(web: Queue, { signal }: AbortController) {
      const { ended } = follow(web.watch('a', { signal }))
      return async () => {
        await Promise.all([web.close(), expect(ended).resolves.toBeInstanceOf(ClosedError)])
        expect(await follow(web.watch('a')).ended).toBeInstanceOf(ClosedError)
      }
    },
  }

  it.each(Object.keys(ways))('%s leaves no timer, call or listener', (way) =>
    onFakeClock(async () => {
      const { backend, web, worker } = await twoProcesses()
      const silence = () => backend.inject({ verb: '*', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      const stop = new AbortController()
      const early = store === 'was never reached' && silence()
      const end = ways[way](web, stop)
      await pass(600)
      const fault = store === 'is silent' ? silence() : early
      await pass(600)

      await end()
      await tick()
      const calls = backend.calls.length
      expect(vi.getTimerCount()).toBe(0)
      expect(getEventListeners(stop.signal, 'abort')).toEqual([])
      await worker.cancel('a')
      await pass(MINUTE_MS)
      expect(backend.calls).toHaveLength(calls)
      if (fault) fault.remove()
    }),
  )
})

it('a watcher whose signal has aborted makes no call', async () => {
  const { backend, web } = await twoProcesses()
  expect(await follow(web.watch('a', { signal: AbortSignal.abort() })).ended).toMatchObject({ name: 'AbortError' })
  expect(backend.calls).toEqual([])
})
