import Database from 'better-sqlite3'
import { BackendUnavailableError, LimitError, Queue, type QueueOptions, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type FaultKind, faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { backendOn, freshPath } from '../../support/sources/sqlite/rig.ts'
import { gate, until } from '../../support/wait.ts'

const NUMBERS = Array.from({ length: 20 }, (_, index) => index)

function queueIn({ scheduler }: MarbleHelpers, options: Partial<QueueOptions<number>> = {}) {
  const backend = faultyBackend(memoryBackend({ scheduler }))
  const cutOff = async (count: number, kind: FaultKind = 'fail-request') => {
    const outage = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
    await frames(count)
    outage.remove()
  }
  return { backend, cutOff, queue: new Queue<number>('q', { backend, ...options }) }
}

/** A queue whose store answers one enqueue or count a second, in their order, and only the first `answers` of them. */
function slowQueueIn({ scheduler }: MarbleHelpers, answers = Number.POSITIVE_INFINITY) {
  const backend = faultyBackend(memoryBackend({ scheduler }))
  const sent: unknown[] = []
  let line = Promise.resolve()
  const slowly = <R>(answer: Promise<R>) => {
    const isAnswered = sent.push(answer) <= answers
    line = line.then(() => (isAnswered ? frames(1_000) : new Promise(() => {})))
    return line.then(() => answer)
  }
  const { open } = backend
  backend.open = (name, owner) => {
    const driver = open(name, owner)
    return { ...driver, enqueue: (...args) => slowly(driver.enqueue(...args)), stats: () => slowly(driver.stats()) }
  }
  return { sent, queue: new Queue<number>('q', { backend }) }
}

function schemaOf(check: (value: number) => Promise<unknown>) {
  const validate = (value: unknown) => check(value as number).then(() => ({ value: value as number }))
  return { '~standard': { version: 1 as const, vendor: 'test', validate } }
}

/** Makes one call for each number, 20 frames apart, and awaits them together. */
async function spread<R>(call: (number: number) => Promise<R>): Promise<R[]> {
  const calls: Promise<R>[] = []
  for (const number of NUMBERS) {
    calls.push(call(number))
    await frames(20)
  }
  return Promise.all(calls)
}

async function payloadsOf(queue: Queue<number>): Promise<unknown[]> {
  const payloads: unknown[] = []
  for await (const { payload } of queue.peek()) payloads.push(payload)
  return payloads
}

describe('the calls of one queue object', () => {
  it.each(['fail-request', 'drop-request'] as const)('keep their order through %s', (kind) =>
    marbles(async (helpers) => {
      const { queue, cutOff } = queueIn(helpers)
      await queue.stats()
      await Promise.all([cutOff(250, kind), spread((number) => queue.enqueue(number))])
      expect(await payloadsOf(queue)).toEqual(NUMBERS)
    }),
  )

  it.each(['fail-request', 'drop-request'] as const)('do not overtake a single %s of the same tick', (kind) =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await queue.stats()
      backend.inject({ verb: 'enqueue', kind, nth: 3 })
      await Promise.all(NUMBERS.map((number) => queue.enqueue(number)))
      expect(await payloadsOf(queue)).toEqual(NUMBERS)
    }),
  )

  it('leave the newest version of a replaced message', () =>
    marbles(async (helpers) => {
      const { queue, cutOff } = queueIn(helpers)
      await queue.stats()
      await Promise.all([cutOff(370), spread((number) => queue.enqueue(number, { id: 'x', ifExists: 'replace' }))])
      expect(await payloadsOf(queue)).toEqual([19])
    }))

  it('cancel, count and purge what was enqueued before them, and nothing later', () =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await queue.stats()
      backend.inject({ verb: 'enqueue', kind: 'fail-request', times: 3 })
      const answers = await Promise.all([
        queue.enqueue(1, { id: 'x' }),
        queue.enqueue(2),
        queue.cancel('x'),
        queue.size(),
      ])
      expect(answers.slice(2)).toEqual(['cancelled', 1])
      backend.inject({ verb: 'purge', kind: 'fail-request' })
      expect((await Promise.all([queue.purge(), queue.enqueue(3)]))[0]).toBe(1)
      expect(await payloadsOf(queue)).toEqual([3])
    }))

  it('do not pass between the steps of a long purge', () =>
    marbles(async (helpers) => {
      const { queue } = queueIn(helpers)
      await queue.enqueueAll(Array.from({ length: 1_500 }, () => ({ payload: 0 })))
      await Promise.all([queue.purge(), queue.enqueue(1)])
      expect(await payloadsOf(queue)).toEqual([1])
    }))

  it('wait for a pause and for new settings', () =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await queue.stats()
      backend.inject({ verb: 'pause', kind: 'fail-request' })
      void queue.pause()
      await queue.enqueue(1)
      expect(await queue.tryTake()).toBeUndefined()
      void queue.configure({ limits: { maxLength: 1 } })
      await expect(queue.enqueue(2)).rejects.toThrow('is full')
    }))

  it('keep their order although an async schema answers in another', () =>
    marbles(async (helpers) => {
      const { queue } = queueIn(helpers, { schema: schemaOf((number) => frames(20 - number)) })
      const calls = NUMBERS.map((number) => queue.enqueue(number, { id: `m${number}` }))
      expect(await queue.cancel('m0')).toBe('cancelled')
      await Promise.all(calls)
      for (const number of NUMBERS.slice(1)) expect(await queue.take()).toBe(number)
    }))

  it('let an async schema read its own queue, and pass an aborted one', () =>
    marbles(async (helpers) => {
      const check = (number: number): Promise<unknown> =>
        number === 0 ? gate().promise : frames(1).then(() => queue.size())
      const { queue } = queueIn(helpers, { schema: schemaOf(check) })
      const stop = new AbortController()
      const calls = Promise.allSettled([queue.enqueue(0, { signal: stop.signal }), queue.enqueue(1)])
      await frames(5)
      stop.abort()
      expect((await calls).map(({ status }) => status)).toEqual(['rejected', 'fulfilled'])
    }))

  it('keep their order before the queue has its settings', () =>
    marbles(async (helpers) => {
      const { queue } = queueIn(helpers)
      const answers = await Promise.all([queue.enqueue(1, { id: 'x' }), queue.cancel('x'), queue.enqueue(2)])
      expect(answers[1]).toBe('cancelled')
    }))

  it('are carried out before a receive that follows them', () =>
    marbles(async (helpers) => {
      const { queue } = queueIn(helpers)
      const calls = [queue.pause(), queue.enqueue(1), queue.tryTake()]
      expect((await Promise.all(calls))[2]).toBeUndefined()
      expect((await Promise.all([queue.purge(), queue.enqueue(2), queue.resume(), queue.tryTake()]))[3]).toBe(2)
    }))

  it('are carried out before a close that follows them', () =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await Promise.all([queue.pause(), queue.enqueue(1), queue.close()])
      expect(await payloadsOf(new Queue('q', { backend }))).toEqual([1])
    }))

  it('each give up 10 s after they were made, however many wait before them', () =>
    marbles(async (helpers) => {
      const { queue, cutOff } = queueIn(helpers)
      await queue.stats()
      void cutOff(20_000)
      const waits = await spread(async (number) => {
        const madeAt = helpers.scheduler.frame
        const error = await (number % 5 === 4 ? queue.pause() : queue.enqueue(number)).catch((error) => error)
        expect(error).toBeInstanceOf(BackendUnavailableError)
        expect(error.message).toContain('an injected fault')
        return helpers.scheduler.frame - madeAt
      })
      expect(new Set(waits)).toEqual(new Set([10_000]))
    }))

  it.each(['enqueue', 'stats'] as const)('neither give up nor repeat while the store answers each earlier %s', (verb) =>
    marbles(async (helpers) => {
      const { queue, sent } = slowQueueIn(helpers)
      await Promise.all(NUMBERS.map((number) => (verb === 'enqueue' ? queue.enqueue(number) : queue.stats())))
      expect(helpers.scheduler.now()).toBe(20_000)
      expect(sent).toHaveLength(20)
    }),
  )

  it('give up 10 s after the last answer to an earlier one', () =>
    marbles(async (helpers) => {
      const { queue } = slowQueueIn(helpers, 15)
      const calls = await Promise.allSettled(NUMBERS.map((number) => queue.enqueue(number)))
      expect(calls.map(({ status }) => status)).toEqual(NUMBERS.map((at) => (at < 15 ? 'fulfilled' : 'rejected')))
      expect(helpers.scheduler.now()).toBe(25_000)
    }))

  it('are all sent at once while the backend is healthy', () =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await queue.stats()
      const calls = NUMBERS.map((number) => queue.enqueue(number))
      expect(backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(20)
      await Promise.all(calls)
    }))

  it('go on at once behind one that the driver refuses', () =>
    marbles(async (helpers) => {
      const { queue, backend } = queueIn(helpers)
      await queue.stats()
      backend.inject({ verb: 'enqueue', kind: 'fail-request', error: new LimitError('maxBatch', 0, 1) })
      await Promise.allSettled(NUMBERS.map((number) => queue.enqueue(number)))
      expect(helpers.scheduler.frame).toBe(0)
      expect(await payloadsOf(queue)).toEqual(NUMBERS.slice(1))
    }))

  it('keep the order of requests through an outage', () =>
    marbles(async (helpers) => {
      const { queue, cutOff } = queueIn(helpers)
      await queue.stats()
      const requests = Promise.allSettled([cutOff(250), spread((number) => queue.request(number).catch(() => {}))])
      await frames(3_000)
      expect(await payloadsOf(queue)).toEqual(NUMBERS)
      await requests
    }))

  it('keep the order of a topic through an outage', () =>
    marbles(async (helpers) => {
      const { backend, cutOff } = queueIn(helpers)
      const topic = new Topic<number>('t', { backend })
      const group = await topic.group('g')
      await Promise.all([cutOff(250), spread((number) => topic.publish(number))])
      expect(await payloadsOf(group)).toEqual(NUMBERS)
    }))

  it('keep their order when the first gives up on a lock of SQLite, and the second gets it', async () => {
    const path = freshPath()
    const backend = faultyBackend(backendOn(path, { busyTimeoutMs: 100 }))
    let hasGivenUp = false
    const { open } = backend
    backend.open = (name, owner) => {
      const driver = open(name, owner)
      const giveUp = (error: unknown) => {
        hasGivenUp = true
        throw error
      }
      return { ...driver, enqueue: (batch, token) => driver.enqueue(batch, token).catch(giveUp) }
    }
    const queue = new Queue<number>('q', { backend })
    await queue.stats()
    const other = new Database(path)
    other.exec('BEGIN IMMEDIATE')
    const calls = [queue.enqueue(0)]
    await until('the first enqueue gives up', () => {
      calls.push(queue.enqueue(calls.length))
      return hasGivenUp
    })
    other.close()
    await Promise.all(calls)
    expect(await payloadsOf(queue)).toEqual(calls.map((_, index) => index))
  })
})
