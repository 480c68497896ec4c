/** Keys, reserved names, and the ways of proxies and browsers. */
import { once } from 'node:events'
import { inspect } from 'node:util'
import { BackendUnavailableError, Queue, Topic } from 'millrace'
import type { HttpAccess } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, vi } from 'vitest'
import { refusal, served, socketPair } from '../support/http/client.ts'
import { expectStats, filled, memoryQueue, queueOn } from '../support/queues.ts'
import { until } from '../support/wait.ts'

const hasKey = ({ request }: HttpAccess) => request.headers.get('authorization') === 'Bearer se+sa/me=='

describe('a function as queues', () => {
  it.each([
    '%40topic%2Fnews%2Fbilling',
    '@topic%2fnews',
    '%40%74opic%2Fnews%2Fbilling',
    '%2540topic%252Fnews%252Fbilling',
    '%20@TOPIC%2Fnews%2Fbilling',
    '@workflow%2Forder',
    '@schedules%2Fshop',
  ])('never gets the reserved name %s', async (name) => {
    const { queue } = memoryQueue()
    const queues = vi.fn(() => queue)
    const { call } = await served(queue, { queues })
    expect(await call(`../${name}/receive`, { timeoutMs: 0 })).toMatchObject(refusal(403, 'FORBIDDEN'))
    expect(queues).not.toHaveBeenCalled()
  })

  it('may return one queue for more names than maxQueues', async () => {
    const { queue } = memoryQueue()
    const { call } = await served(queue, { queues: () => queue, maxQueues: 2 })
    for (const name of 'abc') expect((await call(`../${name}/stats`)).status).toBe(200)
  })

  it('gets no new name while maxQueues of its queues are open', async () => {
    const { queue, backend } = memoryQueue()
    const queues = vi.fn((name: string) => (name === queue.name ? queue : queueOn(backend, {}, name)))
    const { call } = await served(queue, { queues, maxQueues: 1 })
    for (const _ of [1, 2]) expect((await call('stats')).status).toBe(200)
    expect(await call('../other/stats')).toMatchObject(refusal(429, 'TOO_MANY_QUEUES'))
    expect(queues).toHaveBeenCalledTimes(2)
    await queue.close()
    expect((await call('../other/stats')).status).toBe(200)
  })
})

it('a list may have the queue of a group', async () => {
  await using topic = new Topic('news', { backend: memoryBackend() })
  expect((await (await served(await topic.group('mail'))).call('stats')).status).toBe(200)
})

describe('a key', () => {
  it.each(['se%2Bsa%2Fme%3D%3D', 'se+sa/me=='])('reaches authorize as a header from access_token=%s', async (key) => {
    const { call, listen } = await served(memoryQueue().queue, { authorize: hasKey })
    expect((await call(`push?access_token=${key}`, { payload: 'a' })).status).toBe(200)
    expect(await (await listen(`access_token=${key}`)).next()).toMatchObject({ payload: 'a' })
    expect((await call(`stats?access_token=${key}`, undefined, { authorization: 'Bearer other' })).status).toBe(403)
    expect((await call('stats?access_token=a%0Ab')).status).toBe(403)
  })

  it.each<[string, string?]>([
    ['stats?key=sesame'],
    ['stats?sesame'],
    ['stats?sesame=='],
    ['stats?access_token%3Dsesame'],
    ['peek?limit=1?key=sesame'],
    ['stats?group=sesame'],
    ['push?key=sesame', '{"payload":1}'],
    ['push', 'key=sesame'],
    ['push', '{"key":sesame}'],
    ['push', '{"payload":1,"apiKey":"sesame"}'],
    ['ack', '{"token":"sesame"}'],
  ])('is not repeated in the answer to %s %s', async (...[action, body]) => {
    const reply = await (await served(memoryQueue().queue)).call(action, body)
    expect(reply.status).toBe(400)
    expect(JSON.stringify(reply)).not.toContain('sesame')
  })

  it.each<[string, Record<string, string>]>([
    ['?access_token=sesame%2B1', {}],
    ['', { authorization: 'Bearer sesame' }],
    ['', { authorization: `Basic ${btoa('ada:sesame')}` }],
    ['', { 'x-api-key': 'sesame' }],
    ['', { cookie: 'a=b; sid=sesame' }],
  ])('is not repeated in the warning for an error that quotes it: %s %o', async (query, headers) => {
    const onWarning = vi.fn()
    const authorize = ({ request }: HttpAccess) => {
      const login = /^Basic (.*)/.exec(request.headers.get('authorization') ?? '')?.[1] ?? ''
      throw new Error(`no user for ${request.url} ${[...request.headers]} ${atob(login)}`)
    }
    const { call } = await served(memoryQueue({ onWarning }).queue, { authorize })
    expect(await call(`stats${query}`, undefined, headers)).toMatchObject(refusal(500, 'INTERNAL'))
    expect(onWarning.mock.calls).toMatchObject([
      [{ code: 'MILLRACE_HTTP', message: expect.stringContaining('no user') }],
    ])
    expect(inspect(onWarning.mock.calls, { depth: 9 })).not.toMatch(/sesame|YWRh/)
  })
})

it("a store's password shows in no answer and no warning", async () => {
  const warn = vi.spyOn(process, 'emitWarning')
  const url = 'redis://ada:sesame@store:6379'
  const fails = [
    () => Promise.reject(new BackendUnavailableError(`cannot reach ${url}`)),
    () => Promise.reject(new Error(`cannot reach ${url}`)),
    () => new Queue('q', url as never),
  ]
  for (const queues of fails)
    expect(await (await served(memoryQueue().queue, { queues })).text('stats')).toMatch(/^{"code"(?!.*sesame)/)
  expect(inspect(warn.mock.calls)).toMatch(/^(?!.*sesame).*cannot reach/s)
})

describe('for proxies, the server', () => {
  it.each([
    [{}, 'timeout=620'],
    [{ keepAliveMs: 65_000 }, 'timeout=65'],
  ])('keeps connections with %o for %s', async (options, header) => {
    const { base } = await served(memoryQueue().queue, options)
    expect((await fetch(`${base}/stats`)).headers.get('keep-alive')).toBe(header)
  })

  it('says when to try again', async () => {
    const { queue } = memoryQueue({ limits: { maxLength: 1 } })
    await queue.enqueue('a')
    const { base } = await served(queue)
    const push = async () => {
      const { status, headers } = await fetch(`${base}/push`, { method: 'POST', body: '{"payload":1}' })
      return [status, headers.get('retry-after')]
    }
    expect(await push()).toEqual([429, '1'])
    await queue.close()
    expect(await push()).toEqual([503, '1'])
  })

  it('answers HEAD for a read', async () => {
    const { base } = await served((await filled('x'.repeat(300_000))).queue)
    for (const read of ['stats', 'peek']) expect((await fetch(`${base}/${read}`, { method: 'HEAD' })).status).toBe(200)
  })

  it('asks for a body only if it will read it, and reads it in chunks', async () => {
    const { queue } = memoryQueue()
    const { server } = await served(queue, { authorize: hasKey })
    const ask = async (key: string) => {
      const { client } = await socketPair(server.url)
      const headers = `Host: x\r\nAuthorization: Bearer ${key}\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked`
      client.write(`POST /queues/${queue.name}/push HTTP/1.1\r\n${headers}\r\n\r\n`)
      return { client, head: String(await once(client, 'data')) }
    }
    expect((await ask('wrong')).head).toMatch(/^HTTP\/1.1 403/)
    const { client, head } = await ask('se+sa/me==')
    expect(head).toMatch(/^HTTP\/1.1 100/)
    client.write('d\r\n{"payload":"\xc3\r\n3\r\n\xbc"}\r\n0\r\n\r\n', 'latin1')
    expect(await queue.take()).toBe('ü')
  })
})

describe('for browsers, the server', () => {
  it('lets only the allowed origins read, and answers their preflight without a key', async () => {
    const { base } = await served(memoryQueue().queue, { authorize: hasKey, allowOrigins: ['https://app.example'] })
    const send = async (method: string, origin: string) => {
      const asked = { origin, 'access-control-request-headers': 'authorization' }
      const { status, headers } = await fetch(`${base}/push`, { method, headers: asked })
      return [status, headers.get('access-control-allow-origin'), headers.get('access-control-allow-headers')]
    }
    expect(await send('OPTIONS', 'https://app.example')).toEqual([204, 'https://app.example', 'authorization'])
    expect(await send('POST', 'https://app.example')).toEqual([403, 'https://app.example', null])
    for (const method of ['OPTIONS', 'POST'])
      expect(await send(method, 'https://other.example')).toEqual([403, null, null])
  })

  it('begins a stream while its queue cannot open', async () => {
    const { queue, backend } = memoryQueue()
    const outage = backend.inject({ verb: 'settings', kind: 'fail-request', times: 1_000 })
    const stream = await (await served(queue)).listen()
    expect(await stream.next()).toMatchObject({ event: 'reconnecting' })
    outage.remove()
    await queue.enqueue('a')
    for (const event of ['reconnected', 'message']) expect(await stream.next()).toMatchObject({ event })
  })

  it('lets an EventSource come back, where other clients get status 429', async () => {
    const { base, listen } = await served(memoryQueue().queue, { maxWaiters: 1 })
    await listen()
    const response = await fetch(`${base}/stream`, { headers: { accept: 'text/event-stream', 'last-event-id': '7' } })
    expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/event-stream'])
    expect(await response.text()).toMatch(/^retry: 1000\nevent: reconnecting\ndata: .*TOO_MANY_WAITERS.*\n\n$/)
  })
})

describe('a slow client', () => {
  const head = (queue: Queue<string>, action: string, length: number) =>
    `POST /queues/${queue.name}/${action} HTTP/1.1\r\nHost: x\r\nContent-Length: ${length}\r\n\r\n`

  it('keeps large pushes out while its body fills maxBufferedBytes, but no small ones', async () => {
    const { queue } = memoryQueue()
    const { server, call } = await served(queue, { maxBufferedBytes: 100_000 })
    const { client } = await socketPair(server.url)
    const large = { payload: 'x'.repeat(50_000) }
    client.write(head(queue, 'push', 90_000) + ' '.repeat(80_000))
    await expect.poll(() => call('push', large)).toMatchObject(refusal(429, 'BUSY'))
    expect((await call('push', { payload: 1 })).status).toBe(200)
    client.destroy()
    await expect.poll(() => call('push', large)).toMatchObject({ status: 200 })
  })

  it('gets status 408 when its body stands still', async () => {
    const { queue } = memoryQueue()
    const { client } = await socketPair((await served(queue, { bodyTimeoutMs: 20 })).server.url)
    client.write(`${head(queue, 'push', 9)}{`)
    expect(String(await once(client, 'data'))).toMatch(/^HTTP\/1.1 408.*connection: close/s)
  })

  it('loses its message and its room when it does not read', async () => {
    const { queue } = memoryQueue({ limits: { maxPayloadBytes: 20_000_000 } })
    await queue.enqueue('x'.repeat(12_000_000), { id: 'm' })
    const { server } = await served(queue, { bodyTimeoutMs: 50 })
    const { client, accepted } = await socketPair(server.url)
    client.write(head(queue, 'receive', 0))
    await until('the server has cut the connection', () => accepted.destroyed)
    expect(await queue.receive()).toMatchObject({ id: 'm', attempt: 1, deliveryCount: 1 })
  })

  it('makes other large deliveries wait, unclaimed, until it has gone', async () => {
    const { queue } = memoryQueue({ limits: { maxPayloadBytes: 20_000_000 } })
    const { server, call } = await served(queue, { maxBufferedBytes: 1 })
    await queue.enqueue('x'.repeat(12_000_000))
    const { client, accepted } = await socketPair(server.url)
    client.write(head(queue, 'receive', 0))
    await until('the socket is full', () => accepted.writableLength > 0)
    await queue.enqueue('x'.repeat(20_000), { id: 'm' })
    expect(await call('receive', { timeoutMs: 0 })).toMatchObject(refusal(429, 'BUSY'))
    await expectStats(queue, { claimed: 1, ready: 1 })
    await queue.purge({ state: 'claimed' })
    const received = call('receive', {})
    client.destroy()
    expect((await received).body).toMatchObject({ id: 'm', attempt: 1, deliveryCount: 1 })
  })
})
