/** Waits and events report that a store does not answer. */
import { BackendUnavailableError, SettlementUnknownError } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

const FOR_EVER = Number.POSITIVE_INFINITY

const WAITS: Readonly<Record<string, (queue: TestQueue<string>, timeoutMs: number) => Promise<unknown>>> = {
  'receive()': (queue, timeoutMs) => queue.receive({ timeoutMs }),
  'outcome()': (queue, timeoutMs) => queue.outcome('a', { timeoutMs }),
}

describe.each(Object.entries(WAITS))('%s', (_name, wait) => {
  it.each(['drop-request', 'fail-request'] as const)(
    'rejects soon after its timeout if the store has never answered: %s',
    (kind) =>
      marbles(async ({ testQueue, scheduler }) => {
        const queue = testQueue('', undefined, { faults: [{ verb: 'settings', kind, times: FOR_EVER }] })
        await expect(wait(queue, 300)).rejects.toThrow(BackendUnavailableError)
        // A new queue has a second more, because a slow start is no outage.
        expect(scheduler.frame).toBeLessThanOrEqual(1_300)
      }),
  )
})

it('a wait that began before an outage does not take it for an empty queue', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('')
    const received = queue.receive({ timeoutMs: 300 })
    await frames(10)
    queue.backend.inject({ verb: '*', kind: 'fail-request', times: FOR_EVER })
    const stats = expect(queue.stats()).rejects.toThrow(BackendUnavailableError)
    await expect(received).rejects.toThrow(BackendUnavailableError)
    expect(scheduler.frame).toBe(300)
    await stats
  }))

it('a store that is slower than a timeout is no outage', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const slow = { request: 50, reply: 50 }
    const queue = testQueue('', undefined, { latencies: { claim: slow, outcome: slow } })
    await queue.stats()
    expect(await queue.receive({ timeoutMs: 10 })).toBeUndefined()
    expect(scheduler.frame).toBe(100)
    expect(await queue.outcome('a', { timeoutMs: 10 })).toEqual({ state: 'unknown' })
    expect(scheduler.frame).toBe(200)
  }))

const CALLS: Readonly<Record<string, (queue: TestQueue<string>) => Promise<unknown>>> = {
  'tryReceive()': (queue) => queue.tryReceive(),
  'tryTake()': (queue) => queue.tryTake(),
  'receive() without a wait': (queue) => queue.receive({ timeoutMs: 0 }),
  'stats()': (queue) => queue.stats(),
  'size()': (queue) => queue.size(),
  'enqueue()': (queue) => queue.enqueue('b'),
  'peek()': (queue) => queue.peek()[Symbol.asyncIterator]().next(),
  deadLetters: (queue) => queue.deadLetters[Symbol.asyncIterator]().next(),
  'cancel()': (queue) => queue.cancel('a'),
  'outcome()': (queue) => queue.outcome('a', { timeoutMs: 0 }),
  'purge()': (queue) => queue.purge(),
  'retry()': (queue) => queue.retry('a'),
  'pause()': (queue) => queue.pause(),
}

it.each(Object.entries(CALLS))('%s rejects after 10 s at the latest where the store stays away', (_name, call) =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a')
    await queue.stats()
    const outage = queue.backend.inject({ verb: '*', kind: 'fail-request', times: FOR_EVER })
    await expect(call(queue)).rejects.toThrow(BackendUnavailableError)
    expect(scheduler.frame).toBeLessThanOrEqual(10_000)
    outage.remove()
    expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0, purgedTotal: 0, paused: false })
  }),
)

it('an ack that the store never confirms is unknown after 5 s, and is not sent again', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a')
    const delivery = await queue.receive()
    const outage = queue.backend.inject({ verb: 'settle', kind: 'fail-reply', times: FOR_EVER })
    await expect(delivery?.ack('result')).rejects.toThrow(SettlementUnknownError)
    expect(scheduler.frame).toBe(5_000)
    outage.remove()
    const settlements = () => queue.backend.calls.filter((verb) => verb === 'settle').length
    const sent = settlements()
    expect(await delivery?.ack()).not.toBe('settled')
    expect(settlements()).toBe(sent)
    expect(await queue.stats()).toMatchObject({ claimed: 0, ackedTotal: 1 })
  }))

describe('when the store is back after a call has given up', () => {
  it('a wait on an empty queue ends without an error', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('')
      const received = queue.receive({ timeoutMs: 30_000 })
      await frames(10)
      const outage = queue.backend.inject({ verb: '*', kind: 'fail-request', times: FOR_EVER })
      await expect(queue.stats()).rejects.toThrow(BackendUnavailableError)
      outage.remove()
      expect(await received).toBeUndefined()
      expect(scheduler.frame).toBe(30_000)
    }))

  it('a source reports the next outage', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('')
      const source = queue.source()
      const events: string[] = []
      source.events.subscribe(({ type }) => events.push(type))
      source.subscribe()
      await frames(10)
      for (const _ of [1, 2]) {
        const outage = queue.backend.inject({ verb: '*', kind: 'fail-request', times: FOR_EVER })
        await expect(queue.stats()).rejects.toThrow(BackendUnavailableError)
        outage.remove()
        await frames(5_000)
      }
      expect(events).toEqual(['reconnecting', 'reconnected', 'reconnecting', 'reconnected'])
    }))
})
