import { ClosedError, consume, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue, queueOn } from '../../support/queues.ts'
import { tick } from '../../support/wait.ts'

/** Uses a queue in every way but a stream. */
async function use(queue: Queue<string>): Promise<unknown[]> {
  const { id } = await queue.enqueue('a')
  const seen: unknown[] = []
  for await (const { payload } of queue.peek({ state: 'ready' })) seen.push(payload)
  seen.push(await queue.tryTake(), (await queue.outcome(id)).state)
  const reply = queue.request('b')
  await (await queue.receive())?.ack('reply')
  return [...seen, await reply]
}

const USED = ['a', 'a', 'done', 'reply']

/** Closes while a handler is at work. Fulfils with what the handler returns, or with its error. */
async function during(close: () => Promise<unknown>, queue: Queue<string>, work: () => Promise<unknown>) {
  let result: unknown
  await queue.enqueue('job')
  const handler = async () => {
    result = await work().catch((error) => error)
  }
  const ended = consume(queue.source(), handler).catch(() => {})
  await frames(5)
  await Promise.all([close(), ended])
  return result
}

describe('a handler that may finish during a close', () => {
  it.each(['its own', 'another', 'a new'])('can use %s queue of a backend that closes', (which) =>
    marbles(async ({ scheduler }) => {
      const backend = memoryBackend({ scheduler })
      const [jobs, other] = [new Queue<string>('jobs', { backend }), new Queue<string>('other', { backend })]
      const pick = () =>
        which === 'a new' ? new Queue<string>('new', { backend }) : which === 'another' ? other : jobs
      const work = () => frames(10).then(() => use(pick()))
      expect(await during(() => backend.close(), jobs, work)).toEqual(USED)
    }),
  )

  it('can use its own queue that closes', () =>
    marbles(async ({ scheduler }) => {
      const jobs = new Queue<string>('jobs', { backend: memoryBackend({ scheduler }) })
      const work = () => frames(10).then(() => use(jobs))
      expect(await during(() => jobs.close(), jobs, work)).toEqual(USED)
    }))

  it('can use another group of a topic that closes', () =>
    marbles(async ({ scheduler }) => {
      const topic = new Topic<string>('t', { backend: memoryBackend({ scheduler }) })
      const [jobs, other] = [await topic.group('jobs'), await topic.group('other')]
      const work = () => frames(10).then(() => use(other))
      expect(await during(() => topic.close(), jobs, work)).toEqual(USED)
    }))

  it('goes on waiting for a reply and an outcome, and other waits end with the close', () =>
    marbles(async ({ scheduler }) => {
      const backend = memoryBackend({ scheduler })
      const [jobs, other] = [new Queue<string>('jobs', { backend }), new Queue<string>('other', { backend })]
      await other.enqueue('never', { id: 'never', delayMs: 60_000 })
      const outside = other.outcome('never').catch((error) => error)
      const answer = async () => {
        await frames(10)
        await (await other.receive())?.ack('reply')
      }
      const work = () => Promise.all([other.request('a'), other.outcome('never', { timeoutMs: 20 }), answer()])
      expect(await during(() => backend.close(), jobs, work)).toEqual(['reply', { state: 'pending' }, undefined])
      expect(await outside).toBeInstanceOf(ClosedError)
    }))

  it('can start no stream', () =>
    marbles(async ({ scheduler }) => {
      const backend = memoryBackend({ scheduler })
      const jobs = new Queue<string>('jobs', { backend })
      const work = () => frames(10).then(() => new Queue('new', { backend }).source())
      expect(await during(() => backend.close(), jobs, work)).toBeInstanceOf(ClosedError)
    }))
})

describe('a queue that closes', () => {
  it('close() of an idle queue takes no time', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('')
      const iterator = queue.source()[Symbol.asyncIterator]()
      const waiting = iterator.next().catch((error: Error) => error.constructor.name)
      await frames(10)
      await queue.close()
      expect(scheduler.frame).toBe(10)
      expect(await waiting).toBe('ClosedError')
    }))

  it('after close(), a handler that never ends causes no call of the backend', () =>
    onFakeClock(async () => {
      const { queue, backend } = memoryQueue({ leaseMs: 50 })
      await queue.enqueue('a')
      const delivery = await queue.receive()
      await queue.close({ graceMs: 5 })
      const calls = backend.calls.length
      await pass(60_000)
      expect(backend.calls.length).toBe(calls)
      expect(await delivery?.ack()).toBe('stale')
      expect(backend.calls.length).toBe(calls)
    }))

  it('a queue goes on after a resume, but not after a resume during close()', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue()
      await queue.pause()
      await queue.enqueue('a')
      const waiting = queue.receive()
      await tick()
      await expectStats(queue, { ready: 1, claimed: 0, paused: true })
      await queue.resume()
      expect((await waiting)?.payload).toBe('a')
      const closing = queue.close({ graceMs: 0 })
      await queue.resume()
      expect(await closing).toMatchObject({ released: 1 })
    }))

  it('close() fulfils although the backend never answers again', () =>
    onFakeClock(async () => {
      const { queue, backend } = memoryQueue({ leaseMs: 50 })
      await queue.enqueue('a')
      const delivery = await queue.receive()
      backend.inject({ verb: '*', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      const closing = queue.close({ graceMs: 0 })
      expect(await closing).toMatchObject({ abandoned: 1 })
      expect(await delivery?.ack()).toBe('stale')
    }))

  it('a wait that meets a close in one tick settles', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue()
      const waiting = queue.receive()
      const closing = queue.close()
      await expect(waiting).rejects.toBeInstanceOf(ClosedError)
      expect(await closing).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 0 })
    }))

  it('a queue that is closed right after it was made does not connect', async () => {
    const { backend } = memoryQueue()
    const queue = queueOn(backend)
    await queue.close()
    expect(backend.calls).toEqual(['close'])
    await expect(queue.enqueue('a')).rejects.toBeInstanceOf(ClosedError)
  })
})
