import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import {
  bytes,
  consume,
  type Middleware,
  MiddlewareError,
  PayloadError,
  Queue,
  QueueFullError,
  Topic,
  toQueue,
} from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { marbles } from 'millrace/testing'
import { aroundEach, describe, expect, it, onTestFinished } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { served } from '../../support/http/client.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { backendOfTest, refusing, stamping, withHeader } from '../../support/middleware/kit.ts'
import { expectStats } from '../../support/queues.ts'
import { gate, tick, until } from '../../support/wait.ts'
import { all } from '../../support/workflow/world.ts'

const STAMPED = { headers: { stamp: 'yes' } }

function queueWith(...middleware: Middleware[]) {
  return new Queue('orders', { backend: backendOfTest(), middleware })
}

describe('every way to store passes enqueue', () => {
  it('enqueue and enqueueAll, and the first middleware is the outermost', async () => {
    const adding = (letter: string): Middleware => ({
      enqueue: ({ entries }, next) => next(withHeader(entries, 'way', (entries[0]?.headers?.['way'] ?? '') + letter)),
    })
    const queue = queueWith(adding('a'), adding('b'))
    expect(await queue.enqueue(1, { id: 'one', headers: { own: 'kept' } })).toEqual({ id: 'one', status: 'enqueued' })
    await queue.enqueueAll([{ payload: 2 }, { payload: 3 }])
    const headers = (await all(queue.peek())).map((message) => message.headers)
    expect(headers).toEqual([{ own: 'kept', way: 'ab' }, { way: 'ab' }, { way: 'ab' }])
  })

  it('a publish, once for all groups', async () => {
    const { middleware, calls } = stamping()
    const topic = new Topic('news', { backend: backendOfTest(), middleware })
    const groups = [await topic.group('mail'), await topic.group('audit')]
    await topic.publish(1)
    expect(calls.map(({ queue }) => queue)).toEqual(['@topic/news'])
    for (const group of groups) expect(await all(group.peek())).toMatchObject([STAMPED])
  })

  it('a request', () =>
    onFakeClock(async () => {
      const queue = queueWith(...stamping().middleware)
      consume(queue.source(), ({ headers }) => headers).catch(() => {})
      expect(await queue.request(1)).toEqual(STAMPED.headers)
    }))

  const MOVES: Record<string, (from: Queue, to: Queue) => Promise<unknown>> = {
    forward: (from, to) => consume(from.source({ until: 'empty' }), (d) => d.forward(to, d.payload)),
    toQueue: (from, to) => toQueue(from.source({ until: 'empty' }), to),
    'toQueue with a list': (from, to) => toQueue(from.source({ until: 'empty' }), [to]),
    'deadLetter({ to })': (from, to) =>
      consume(from.source({ until: 'empty' }), () => Promise.reject(new Error('no')), {
        deadLetter: { to: to as Queue<never>, when: () => true },
      }),
  }

  describe.each(['the same', 'another'])('into a queue on %s backend', (which) => {
    aroundEach(onFakeClock)

    const queues = async (middleware: Middleware[]) => {
      const backend = backendOfTest()
      const from = new Queue('from', { backend })
      await from.enqueue({ n: 1 }, { id: 'first' })
      return [from, new Queue('to', { backend: which === 'another' ? backendOfTest() : backend, middleware })] as const
    }

    it.each(Object.entries(MOVES))('%s', async (_, move) => {
      const { middleware, calls, answers } = stamping()
      const [from, to] = await queues(middleware)
      await move(from, to)
      const stored = await all(to.peek())
      expect(stored).toMatchObject([{ ...STAMPED, payload: { n: 1 } }])
      expect(calls).toMatchObject([{ queue: 'to', entries: [{ payload: { n: 1 } }], cause: { id: 'first' } }])
      await until('next() has fulfilled', () => answers.length > 0)
      expect(answers).toEqual([[{ id: stored[0]?.id, status: 'enqueued' }]])
    })

    it.each(Object.entries(MOVES))('%s keeps its message when the middleware refuses', async (_, move) => {
      const [from, to] = await queues([refusing])
      await move(from, to)
      await expectStats(from, { delayed: 1 })
      await expectStats(to, { enqueuedTotal: 0 })
    })

    it('next() of a forward rejects when the store refuses the message', async () => {
      const { middleware, answers } = stamping()
      const [from, to] = await queues(middleware)
      await to.configure({ limits: { maxLength: 1 } })
      await to.enqueue(0)
      await MOVES['forward']?.(from, to)
      expect(answers[1]).toBeInstanceOf(QueueFullError)
    })
  })

  it('the copies of toQueue behind autoAck', async () => {
    const backend = backendOfTest()
    const [from, to] = [new Queue('from', { backend }), new Queue('to', { backend, middleware: stamping().middleware })]
    await from.enqueue(1)
    await toQueue(from.source({ until: 'empty', autoAck: true }), [to])
    expect(await all(to.peek())).toMatchObject([STAMPED])
  })

  it('a push over HTTP, whose payload the middleware sees as a value, and the store gets digit for digit', async () => {
    const { middleware, payloads } = stamping()
    const queue = queueWith(...middleware)
    const { call } = await served(queue)
    await call('push', '{"payload":{"n":12345678901234567890}}')
    expect(payloads()).toEqual([{ n: '12345678901234567890' }])
    const [stored] = await all(queue.peek())
    expect(stored).toMatchObject(STAMPED)
    expect(Buffer.from(stored?.bytes ?? []).toString()).toBe('{"n":12345678901234567890}')
  })

  it('a push over HTTP, which a PayloadError refuses in its own words', async () => {
    const error = new PayloadError('an order needs a sku', { cause: 'why' })
    expect(error).toMatchObject({ field: 'payload', value: undefined, cause: 'why' })
    const { call } = await served(queueWith({ enqueue: () => Promise.reject(error) }))
    expect(await call('push', { payload: {} })).toMatchObject({
      status: 400,
      body: { code: 'ERR_MILLRACE_PAYLOAD', message: 'an order needs a sku' },
    })
  })

  it('a push of bytes over HTTP', async () => {
    const { middleware, payloads } = stamping()
    const { call } = await served(new Queue('files', { backend: backendOfTest(), codec: bytes(), middleware }))
    await call('push', { payloadBase64: '/wA=' })
    expect([...(payloads()[0] as Uint8Array)]).toEqual([255, 0])
  })
})

describe('a mistake in enqueue', () => {
  type Enqueue = NonNullable<Middleware['enqueue']>
  const REFUSED: [string, Enqueue, RegExp][] = [
    ['a synchronous throw', refusing.enqueue as Enqueue, /not today/],
    ['no call of next', async () => [], /middleware\[0\].enqueue ended without calling next/],
    ['next without entries', (_, next) => (next as () => never)(), /it got 2, and passed no array/],
    ['a dropped entry', ({ entries }, next) => next(entries.slice(1)), /it got 2, and passed 1/],
    ['an added entry', ({ entries }, next) => next([...entries, { payload: 3 }]), /it got 2, and passed 3/],
    ['another order', ({ entries }, next) => next(entries.toReversed()), /changed entries\[0\].payload/],
    [
      'a change in place',
      ({ entries }, next) => next(entries.map((entry) => Object.assign(entry, { priority: 1 }))),
      /changed entries\[0\].priority. It may change only headers/,
    ],
    ['a header that is no text', ({ entries }, next) => next(withHeader(entries, 'n', 1 as never)), /headers.n/],
    ['too large headers', ({ entries }, next) => next(withHeader(entries, 'n', 'x'.repeat(70_000))), /maxHeaderBytes/],
  ]

  it.each(REFUSED)('%s rejects the call, stores nothing, and holds up no later call', async (_, enqueue, error) => {
    const queue = queueWith({ enqueue })
    await expect(queue.enqueueAll([{ payload: 1 }, { payload: 2 }])).rejects.toThrow(error)
    expect(await queue.cancel('none')).toBe('unknown')
    await expectStats(queue, { enqueuedTotal: 0 })
  })

  const HARMLESS: [string, Enqueue][] = [
    ['a forgotten await', ({ entries }, next) => void next(entries) as never],
    ['a wrong return value', ({ entries }, next) => next(entries).then(() => 'ok' as never)],
    ['a swallowed error', ({ entries }, next) => next(entries).catch(() => [])],
  ]

  it.each(HARMLESS)('after %s the caller still gets the answer of the store', async (_, enqueue) => {
    const queue = new Queue('one', { backend: backendOfTest(), limits: { maxLength: 1 }, middleware: [{ enqueue }] })
    expect(await queue.enqueue(1, { id: 'a' })).toEqual({ id: 'a', status: 'enqueued' })
    await expect(queue.enqueue(2)).rejects.toThrow(QueueFullError)
  })

  it('a second call of next stores no second message', async () => {
    const queue = queueWith({ enqueue: ({ entries }, next) => next(entries).then(() => next(entries)) })
    await expect(queue.enqueue(1)).rejects.toThrow('middleware[0].enqueue called next() twice')
    await expectStats(queue, { enqueuedTotal: 1 })
  })

  it('a late call of next stores nothing, and warns', async () => {
    const warned = gate<{ message: string }>()
    const enqueue: Enqueue = async ({ entries }, next) => void setImmediate(() => next(entries)) as never
    const queue = new Queue('late', { backend: backendOfTest(), middleware: [{ enqueue }], onWarning: warned.open })
    await expect(queue.enqueue(1)).rejects.toThrow(MiddlewareError)
    expect((await warned.promise).message).toContain('called next() after it had ended')
    await expectStats(queue, { enqueuedTotal: 0 })
  })

  it.each([
    [{}, 'an array'],
    [[stamping], 'middleware[0]'],
    [[null], 'middleware[0]'],
    [[{ worker: 1 }], 'middleware[0] has neither enqueue nor work, only "worker"'],
    [[{}], 'middleware[0] has neither enqueue nor work'],
    [[{ work: 1 }], 'middleware[0].work'],
  ])('the option %j is refused', (middleware, text) => {
    expect(() => new Queue('q', { backend: backendOfTest(), middleware: middleware as never })).toThrow(text)
  })
})

describe('while a middleware waits before next', () => {
  /** Waits as many frames as the payload says. */
  const waiting: Middleware = {
    async enqueue({ entries }, next) {
      await frames(Number(entries[0]?.payload))
      return next(withHeader(entries, 'stamp', 'yes'))
    },
  }

  it('the calls keep their order', () =>
    marbles(async () => {
      const queue = queueWith(waiting)
      const calls = [queue.enqueue(30), queue.enqueue(20, { id: 'gone' }), queue.cancel('gone'), queue.enqueue(0)]
      expect((await Promise.all(calls))[2]).toBe('cancelled')
      expect(await all(queue.peek())).toMatchObject([30, 0].map((payload) => ({ payload, ...STAMPED })))
    }))

  it('a call gives up its place after 10 s, so that a middleware which waits for a later call ends', () =>
    marbles(
      async () => {
        const enqueue: Middleware['enqueue'] = async ({ entries }, next) => {
          await frames(1)
          await queue.cancel('other')
          return next(entries)
        }
        const queue = queueWith({ enqueue })
        await queue.enqueue(1)
        await expectStats(queue, { ready: 1 })
      },
      { maxFrames: 20_000 },
    ))

  it('the payload is stored as it was at the call', async () => {
    const queue = queueWith({ enqueue: ({ entries }, next) => tick().then(() => next(entries)) })
    const payload = { n: 1 }
    const storing = queue.enqueue(payload)
    payload.n = 2
    await storing
    expect(await queue.take()).toEqual({ n: 1 })
  })

  it('an abort rejects at once, and nothing is stored', async () => {
    const open = gate()
    const queue = queueWith({ enqueue: ({ entries }, next) => open.promise.then(() => next(entries)) })
    const controller = new AbortController()
    const storing = queue.enqueue(1, { signal: controller.signal })
    controller.abort()
    await expect(storing).rejects.toMatchObject({ name: 'AbortError' })
    open.open()
    await queue.cancel('none')
    await expectStats(queue, { enqueuedTotal: 0 })
  })
})

describe('enqueueIn', () => {
  function outbox(middleware: Middleware[]) {
    const file = join(mkdtempSync(join(tmpdir(), 'outbox-')), 'jobs.db')
    const warned = gate<{ message: string }>()
    const queue = new Queue('mail', { backend: backendOfTest(sqliteBackend(file)), middleware, onWarning: warned.open })
    const db = new Database(file)
    onTestFinished(() => void db.close())
    return { queue, db, warning: warned.promise }
  }

  it('passes middleware that calls next at once', async () => {
    const { middleware, answers } = stamping()
    const { queue, db } = outbox(middleware)
    await queue.stats()
    const enqueued = db.transaction(() => queue.enqueueIn(db, 1))()
    expect(await all(queue.peek())).toMatchObject([STAMPED])
    expect(answers).toEqual([[enqueued]])
  })

  it('throws a synchronous refusal, also from behind an async middleware', async () => {
    const { queue, db } = outbox([...stamping().middleware, refusing])
    await queue.stats()
    expect(() => queue.enqueueIn(db, 1)).toThrow('not today')
    await expectStats(queue, { enqueuedTotal: 0 })
  })

  it('throws the error of the store', async () => {
    const { queue, db } = outbox(stamping().middleware)
    await queue.configure({ limits: { maxLength: 1 } })
    queue.enqueueIn(db, 1)
    expect(() => queue.enqueueIn(db, 2)).toThrow(QueueFullError)
  })

  it('throws when an async middleware refuses, and warns of the reason', async () => {
    const { queue, db, warning } = outbox([{ enqueue: () => Promise.reject(new Error('not today')) }])
    await queue.stats()
    expect(() => queue.enqueueIn(db, 1)).toThrow(MiddlewareError)
    expect((await warning).message).toContain('not today')
  })

  it('throws when a middleware waits, and stores nothing later', async () => {
    const late = gate<unknown>()
    const { queue, db } = outbox([
      { enqueue: ({ entries }, next) => tick().then(() => next(entries).catch(late.open) as never) },
    ])
    await queue.stats()
    expect(() => queue.enqueueIn(db, 1)).toThrow(MiddlewareError)
    expect(await late.promise).toBeInstanceOf(MiddlewareError)
    await expectStats(queue, { enqueuedTotal: 0 })
  })
})
