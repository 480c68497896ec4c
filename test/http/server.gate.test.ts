import { once } from 'node:events'
import { bytes } from 'millrace'
import { type HttpOptions, serve } from 'millrace/http'
import { describe, expect, it, vi } from 'vitest'
import { decodeToken, encodeToken } from '../../src/http/wire.ts'
import { clientOf, refusal, served, socketPair, untilNoConsumer, untilWaiting } from '../support/http/client.ts'
import { expectStats, filled, memoryQueue, queueOn } from '../support/queues.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const GLOBALS = [Request, Response]

describe('serve', () => {
  it('listens on this machine only, and leaves the global classes alone', async () => {
    const { server } = await served(memoryQueue().queue)
    expect(server.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/)
    expect([Request, Response]).toEqual(GLOBALS)
    await expect(served(memoryQueue().queue, { port: Number(new URL(server.url).port) })).rejects.toThrow('EADDRINUSE')
  })

  it.each([
    { authorize: undefined },
    { queues: undefined },
    { queues: ['a'] },
    { prot: 1 },
    { allowOrigins: ['https://a/'] },
  ])('refuses %o', async (bad) => {
    const options = { queues: [], authorize: () => true, ...bad } as unknown as HttpOptions
    await expect(serve(options)).rejects.toMatchObject({ code: 'ERR_MILLRACE_INVALID_OPTION' })
  })

  it('ends waiters and streams when it closes, and answers a settlement that is on its way', async () => {
    const { queue, backend } = await filled('a')
    const { server, call, receive, listen } = await served(queue)
    const settle = backend.inject({ verb: 'settle', kind: 'hold-reply' })
    const acked = call('ack', { token: (await receive()).token })
    const waiter = call('receive', {})
    const stream = await listen()
    await Promise.all([untilWaiting(queue, 2), settle.reached])
    const closed = server.close()
    expect(await waiter).toMatchObject(refusal(503, 'CLOSED'))
    expect(await stream.next()).toMatchObject({ event: 'end', code: 'ERR_MILLRACE_CLOSED' })
    settle.release()
    await closed
    expect((await acked).status).toBe(200)
  })
})

describe('actions', () => {
  it.each(['a/b@c', '100%', '%2F%25', 'ü ?#+&\n', '12'])('take %j as a name and as an id', async (id) => {
    const { call, receive } = await served(queueOn(memoryQueue().backend, {}, id))
    const message = { id, payload: null, key: 'k', priority: 3, headers: { a: 'b' } }
    await call('push', message)
    const delivery = await receive()
    expect(delivery).toMatchObject(message)
    await call('ack', { token: delivery.token })
    expect((await call(`outcome?id=${encodeURIComponent(id)}`)).body).toEqual({ state: 'done' })
  })

  it('refuse the token of a claim that a retry has ended', async () => {
    const { queue } = await filled('a')
    const { call, receive } = await served(queue)
    const { id, token } = await receive()
    expect(await queue.retry(id)).toBe('reclaimed')
    for (const action of ['extend', 'ack']) expect(await call(action, { token })).toMatchObject({ status: 409 })
    expect(await receive()).toMatchObject({ id, attempt: 1 })
  })

  it('take ifExists: again', async () => {
    const { call, receive } = await served((await filled('a')).queue)
    await call('ack', { token: (await receive()).token })
    expect((await call('push', { id: 'm0', payload: 'b', ifExists: 'again' })).body).toMatchObject({
      status: 'enqueued',
    })
  })

  it('keep the digits of a payload behind a schema', async () => {
    const validate = (value: unknown) => (Array.isArray(value) ? { value: 'changed' } : { issues: [{ message: 'no' }] })
    const { queue } = memoryQueue({ schema: { '~standard': { version: 1, vendor: 'test', validate } } })
    const { call, text } = await served(queue)
    await call('push', '{"payload":[1234567890123456789]}')
    expect(await call('push', { payload: 1 })).toMatchObject(refusal(422, 'SCHEMA'))
    expect(await text('receive', {})).toContain('"payload":[1234567890123456789]')
  })

  it('refuse a fraction that another codec would get rounded, and store its bytes as they are', async () => {
    const decode = async (bytes: Uint8Array) => JSON.parse(String(bytes))
    const { queue } = memoryQueue({ codec: { name: 'own', encode: async (value) => Buffer.from(`${value}`), decode } })
    const { call, receive } = await served(queue)
    expect((await call('push', '{"payload":0.1234567890123456789}')).body['message']).toContain('would become')
    expect(await call('push', { payloadBase64: btoa('{') })).toMatchObject(refusal(400, 'PAYLOAD'))
    await call('push', '{"payload":1.50}')
    await call('push', { payloadBase64: btoa('1.50') })
    expect([await receive(), await receive()].map((each) => atob(`${each['payloadBase64']}`))).toEqual(['1.5', '1.50'])
  })

  it('list large messages over several pages and states, and cut a listing that fails on the way', async () => {
    const { queue, backend } = memoryQueue()
    const ids = Array.from({ length: 20 }, (_, index) => `m${index}`)
    await queue.enqueueAll(
      ids.map((id, index) => ({ id, payload: 'x'.repeat(40_000), delayMs: index > 9 ? 3_600_000 : 0 })),
    )
    const { call } = await served(queue)
    expect((await call('peek?limit=19')).body).toMatchObject({ messages: ids.slice(0, 19).map((id) => ({ id })) })
    const second = backend.inject({ verb: 'list', kind: 'hold-reply', nth: 2 })
    const listed = call('peek').catch(() => 'cut')
    await second.reached
    await queue.close()
    second.release()
    expect(await listed).toBe('cut')
  })

  it('carry bytes as base64', async () => {
    const { queue } = memoryQueue({ codec: bytes() })
    const { call, receive } = await served(queue)
    await call('push', { payloadBase64: 'AP8=' })
    expect(await queue.take()).toEqual(Uint8Array.of(0, 255))
    await queue.enqueue(Uint8Array.of(49))
    expect(await receive()).toMatchObject({ payloadBase64: 'MQ==' })
    expect(await call('push', { payload: 'a' })).toMatchObject(refusal(400, 'PAYLOAD'))
  })

  it('pass base64 through the codec of the queue', async () => {
    const { queue } = memoryQueue()
    const { call } = await served(queue)
    await call('push', { payloadBase64: btoa('"a"') })
    expect(await queue.tryTake()).toBe('a')
    expect(await call('push', { payloadBase64: 'AP8=' })).toMatchObject(refusal(400, 'PAYLOAD'))
  })

  it('answer 204 for an empty queue, and 503 for a backend that is down', async () => {
    const { queue, backend } = memoryQueue()
    const { call } = await served(queue)
    expect((await call('receive', { timeoutMs: 0 })).status).toBe(204)
    const outage = backend.inject({ verb: 'claim', kind: 'fail-request', times: 1_000 })
    expect(await call('receive', { timeoutMs: 10 })).toMatchObject(refusal(503, 'BACKEND_UNAVAILABLE'))
    outage.remove()
  })

  it.each([
    ['delayed', 'no deadline', {}],
    ['delayed', 'a long ttlMs', { ttlMs: 3_600_000 }],
    ['delayed', 'a ttlMs that a shorter wait fits', { ttlMs: 12_000 }],
    ['dead', 'a ttlMs that is nearly over', { ttlMs: 1_500 }],
    ['delayed', 'a distant next slot', { headers: { 'millrace-slot': '0', 'millrace-next-slot': '9000000000000' } }],
    ['dead', 'a next slot that is due', { headers: { 'millrace-slot': '0', 'millrace-next-slot': '1' } }],
    ['dead', 'the slot of an earlier release', { headers: { 'millrace-slot': '0' } }],
  ])('leave a message %s at its fifth failure, with %s', async (state, _, options) => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'm0', ...options })
    for (let attempt = 1; attempt < 5; attempt += 1) await (await queue.receive()).requeue()
    const { call, receive } = await served(queue)
    await call('fail', { token: (await receive()).token })
    expect(await queue.explain('m0')).toMatchObject({ state })
  })

  it('delay a failed message by the default backoff of its attempt', async () => {
    // Otherwise the server would ask the store for the attempt.
    const { queue } = memoryQueue({ advanceResetsAttempts: false })
    await queue.enqueue('a', { id: 'm0' })
    const { call, receive } = await served(queue)
    const { token, enqueuedAt } = await receive()
    await call('fail', { token: encodeToken({ ...decodeToken(token), attempt: 1e15 }) })
    const { body } = await call('explain?id=m0')
    expect(body).toMatchObject({ state: 'delayed', attempt: 2 })
    expect(Number(body['dueAt']) - Number(enqueuedAt)).toSatisfy(
      (ms: number) => ms >= 4.8 * 3_600_000 && ms < 6.1 * 3_600_000,
    )
  })

  it('say in the answer to extend that a message is cancelled', async () => {
    const { queue } = await filled('a')
    const { call, receive } = await served(queue)
    const { token } = await receive()
    await queue.cancel('m0')
    expect((await call('extend', { token })).body).toMatchObject({ state: 'cancelled', leaseMs: 30_000 })
  })

  it('show that the cancel of a claimed message was requested', async () => {
    const { queue } = await filled('a')
    const { call, receive } = await served(queue)
    await receive()
    await queue.cancel('m0')
    expect((await call('explain?id=m0')).body).toMatchObject({ state: 'claimed', cancelRequested: true })
    expect((await call('peek')).body).toMatchObject({ messages: [{ state: 'claimed', cancelRequested: true }] })
  })

  it('list and count messages', async () => {
    const { queue } = await filled('a', 'b', 'c', 'd')
    for (const reason of ['first', 'second']) await (await queue.receive())?.deadLetter(reason)
    const { call } = await served(queue)
    expect((await call('peek')).body).toMatchObject({ messages: [{ payload: 'c' }, { payload: 'd' }] })
    expect((await call('peek?state=claimed')).body).toEqual({ messages: [] })
    expect((await call('dead-letters?limit=1')).body).toMatchObject({ messages: [{ payload: 'a', reason: 'first' }] })
    expect((await call('stats')).body).toMatchObject({ ready: 2, dead: 2 })
  })

  it.each<[string, string?]>([
    ['push', '{'],
    ['push', 'null'],
    ['push', '{}'],
    ['push', '{"payload":1,"signal":{}}'],
    ['push', '{"payload":1,"__proto__":{}}'],
    ['push', '{"payload":1,"id":"\\u0040step/a"}'],
    ['push', '{"payloadBase64":"a*"}'],
    ['push?delayMs=1', '{"payload":1}'],
    ['receive', '{"timeoutMs":-1}'],
    ['ack', '{}'],
    ['fail', '{"token":"e30"}'],
    ['explain'],
    ['stream?credit=0'],
    ['peek?limit=1&limit=2'],
  ])('refuse %s %s', async (...[action, body]) => {
    const { queue } = await filled('a')
    expect(await (await served(queue)).call(action, body)).toMatchObject(refusal(400, 'INVALID_OPTION'))
    await expectStats(queue, { ready: 1 })
  })

  it('refuse other paths, queues and methods', async () => {
    const { queue } = await filled('a')
    const { server, base, call } = await served(queue)
    for (const path of ['purge', 'constructor', 'stats/more'])
      expect(await call(path)).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await clientOf(server.url, 'other').call('stats')).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await call('receive')).toMatchObject(refusal(405, 'METHOD'))
    expect((await fetch(`${base}/stream?autoAck=true`, { method: 'HEAD' })).status).toBe(405)
    await expectStats(queue, { ready: 1 })
  })
})

describe('authorize', () => {
  it.each([false, undefined, 'yes'])(
    'refuses with %s before the server reads a body or looks for a queue',
    async (answer) => {
      const { queue } = memoryQueue()
      const options = { authorize: vi.fn(async () => answer as boolean), queues: vi.fn(() => queue), maxBodyBytes: 1 }
      const { call } = await served(queue, options)
      expect(await call('push?a=1', 'no JSON')).toMatchObject(refusal(403, 'FORBIDDEN'))
      expect(options.authorize).toHaveBeenCalledWith({
        request: expect.any(Request),
        queue: queue.name,
        action: 'push',
      })
      expect(options.queues).not.toHaveBeenCalled()
    },
  )

  it('shows its error to the process, and not to the client', async () => {
    const warn = vi.spyOn(process, 'emitWarning')
    const { call } = await served(memoryQueue().queue, { authorize: () => Promise.reject(new Error('sesame')) })
    const reply = await call('stats')
    expect(reply).toMatchObject(refusal(500, 'INTERNAL'))
    expect(JSON.stringify(reply)).not.toContain('sesame')
    expect(warn.mock.calls).toMatchObject([[{ code: 'MILLRACE_HTTP', message: expect.stringContaining('sesame') }]])
  })
})

describe('limits', () => {
  it.each([
    ['announced', 'Content-Length: 14\r\n\r\n'],
    ['chunked', `Transfer-Encoding: chunked\r\n\r\n${'7\r\n       \r\n'.repeat(2)}`],
  ])('refuse a large body before its end: %s', async (_, rest) => {
    const { queue } = memoryQueue()
    const { server, call } = await served(queue, { maxBodyBytes: 13 })
    const { client } = await socketPair(server.url)
    client.write(`POST /queues/${queue.name}/push HTTP/1.1\r\nHost: x\r\n${rest}`)
    expect(String(await once(client, 'data'))).toMatch(/^HTTP\/1.1 413/)
    expect((await call('push', '{"payload":1}')).status).toBe(200)
  })

  it('refuse one waiter too many, until another has gone', async () => {
    const { queue } = memoryQueue()
    const { call, listen } = await served(queue, { maxWaiters: 1 })
    const stream = await listen()
    for (const reply of await Promise.all([call('receive', {}), call('stream'), call('outcome?id=a')]))
      expect(reply).toMatchObject(refusal(429, 'TOO_MANY_WAITERS'))
    expect((await call('stats')).status).toBe(200)
    stream.leave()
    await untilNoConsumer(queue)
    expect((await call('receive', { timeoutMs: 0 })).status).toBe(204)
  })
})

describe('a stream', () => {
  it('sends its credit, and one more for each settlement without a poll', async () => {
    const { queue, backend } = await filled('a', 'b', 'c', 'd')
    const polls = backend.inject({ verb: 'explain', kind: 'hold-request', times: 1_000 })
    const { call, listen } = await served(queue)
    const stream = await listen('credit=2')
    await stream.next()
    await call('ack', { token: (await stream.next()).token })
    expect(await stream.next()).toMatchObject({ event: 'message', payload: 'c' })
    await expectStats(queue, { claimed: 2, ready: 1 })
    polls.release()
    await queue.close()
    expect(await stream.next()).toMatchObject({ event: 'end', code: 'ERR_MILLRACE_CLOSED' })
  })

  it('acks by itself with autoAck, and sends heartbeats', async () => {
    const { queue } = await filled('a\n\nb', 'c')
    const stream = await (await served(queue, { heartbeatMs: 5 })).listen('autoAck=true')
    expect([await stream.next(), await stream.next()]).toMatchObject([{ payload: 'a\n\nb' }, { payload: 'c' }])
    expect([await stream.line(), await stream.line()]).toEqual(['', ':'])
    await expectStats(queue, { ackedTotal: 2 })
  })

  it('says when the backend is down, and when it is up again', async () => {
    const { queue, backend } = await filled('a')
    backend.inject({ verb: 'claim', kind: 'fail-request' })
    const stream = await (await served(queue)).listen()
    for (const event of ['reconnecting', 'reconnected', 'message']) expect(await stream.next()).toMatchObject({ event })
  })
})
