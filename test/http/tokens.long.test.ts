import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type QueueOptions, Topic } from 'millrace'
import { faultyBackend } from 'millrace/testing'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { openQueueOf } from '../../src/engine/store/open-queue.ts'
import { decodeToken, encodeToken } from '../../src/http/wire.ts'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { backendOf } from '../support/http/backends.ts'
import { clientOf, refusal, served, tokensOf, untilNoConsumer } from '../support/http/client.ts'
import { expectStats, queueOn } from '../support/queues.ts'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { until } from '../support/wait.ts'

ignoreStalls()

const folder = mkdtempSync(join(tmpdir(), 'millrace-http-'))
const [program, redis, etcd, postgres] = await Promise.all([
  bundled(new URL('./other-server.ts', import.meta.url)),
  startRedis(),
  startEtcd(),
  startPostgres(),
])
afterAll(async () => {
  await Promise.all([redis.stop(), etcd.stop(), postgres.stop()])
  rmSync(folder, { recursive: true })
})

const ADDRESSES = {
  memory: '',
  sqlite: join(folder, 'queues.db'),
  redis: redis.url,
  etcd: etcd.url,
  postgres: postgres.url,
}

describe.each(Object.entries(ADDRESSES))('on %s', (store, address) => {
  function connect() {
    const backend = faultyBackend(backendOf(store, address))
    onTestFinished(() => backend.close())
    return backend
  }

  async function setUp(options: Partial<QueueOptions<string>> = {}) {
    const backend = connect()
    const queue = queueOn(backend, options)
    await queue.enqueue('a', { id: 'm' })
    const other = queueOn(store === 'memory' ? backend : connect(), {}, queue.name)
    return { backend, queue, other, ...(await served(queue)) }
  }

  it('a released batch keeps its order, and another server acks it', async () => {
    const { queue, other, call, receiveBatch } = await setUp({ leaseMs: 600_000 })
    const messages = Array.from({ length: 99 }, (_, index) => ({ id: `m${index}`, payload: 'a' }))
    await call('batch/push', { messages })
    await call('batch/release', tokensOf(await receiveBatch(50)))
    const received = [...(await receiveBatch(100))]
    while (received.length < 100) received.push(...(await receiveBatch(100)))
    expect(received).toMatchObject([{ id: 'm', attempt: 1 }, ...messages])
    const { body } = await (await served(other)).call('batch/ack', tokensOf(received))
    expect(body).toEqual({ results: Array(100).fill({ state: 'acked' }) })
    await expectStats(queue, { ackedTotal: 100 })
  })

  it.skipIf(store === 'etcd')('each group of a topic gets a whole batch', async () => {
    const topic = new Topic('news', { backend: connect() })
    const groups = [await topic.group('mail'), await topic.group('audit')]
    const { body } = await (await served(topic)).call('batch/push', {
      messages: [...'aba'].map((id) => ({ id, payload: 1 })),
    })
    expect(body).toMatchObject({ results: ['enqueued', 'enqueued', 'duplicate'].map((status) => ({ status })) })
    for (const group of groups) await expectStats(group, { ready: 2 })
  })

  if (store !== 'memory') {
    it('another process extends, releases, fails and acks', async () => {
      const { queue, call } = await setUp({ maxDeliveries: 1 })
      await queue.enqueue('b', { id: 'n' })
      const child = new Child<string>(program, [store, address, queue.name])
      const { receive } = clientOf(await child.hear(), queue.name)
      const { token } = await receive()
      const { body } = await call('extend', { token, leaseMs: 50_000 })
      expect(await queue.explain('m')).toMatchObject({ state: 'claimed', leaseExpiresAt: body['leaseExpiresAt'] })
      expect((await call('release', { token })).body).toEqual({ state: 'ready' })
      expect((await call('fail', { token: (await receive()).token })).body).toEqual({ state: 'dead' })
      const last = await receive()
      await child.kill()
      expect((await call('ack', { token: last.token, result: 7 })).body).toEqual({ state: 'acked' })
      expect(await queue.outcome('n')).toEqual({ state: 'done', result: 7 })
      await expectStats(queue, { claimed: 0, dead: 1, ackedTotal: 1 })
    })
  }

  it('the lease of a silent client ends, although its server lives', async () => {
    const { other, receive, call } = await setUp({ leaseMs: 300 })
    const { token, attempt } = await receive()
    expect((await other.receive())?.attempt).toBe(Number(attempt) + 1)
    expect(await call('extend', { token })).toMatchObject(refusal(409, 'LEASE_LOST'))
  })

  it('a claim outlives the queue object that has made it', async () => {
    const { queue, other, server, receive } = await setUp()
    const { token } = await receive()
    await server.close()
    await queue.close()
    expect((await (await served(other)).call('ack', { token })).status).toBe(200)
  })

  it('an extension by another server holds for the first server, and after it has gone', async () => {
    const { queue, other, receive, call } = await setUp()
    const second = await served(other)
    const { token } = await receive()
    for (const through of [second.call, call, second.call])
      expect((await through('extend', { token, leaseMs: 90_000 })).body).toMatchObject({ state: 'extended' })
    await queue.close()
    expect((await second.call('ack', { token })).body).toEqual({ state: 'acked' })
  })

  it('a stream keeps to its credit until another server settles', async () => {
    const { backend, queue, other, listen } = await setUp()
    await queue.enqueue('b')
    const stream = await listen()
    const { token } = await stream.nextOfQueue()
    await until('it has polled twice', () => backend.calls.filter((verb) => verb === 'explain').length >= 2)
    await expectStats(queue, { claimed: 1, ready: 1 })
    await (await served(other)).call('ack', { token })
    expect(await stream.nextOfQueue()).toMatchObject({ payload: 'b' })
  })

  it('a false token changes nothing', async () => {
    const { queue, receive, call } = await setUp()
    await queue.enqueue('b', { id: 'n' })
    const { token } = await receive()
    const real = decodeToken(token)
    const texts = ['', '.', ':', '\n', '\0', '../head.1', '\ud800€.1', '9'.repeat(1_000), real.token.slice(0, -1)]
    for (const forged of [{ ...real, id: 'n' }, ...texts.map((token) => ({ ...real, token }))]) {
      for (const action of ['ack', 'fail', 'release', 'extend'])
        expect(await call(action, { token: encodeToken(forged) })).toMatchObject(refusal(409, 'LEASE_LOST'))
    }
    expect((await call('ack', { token })).body).toEqual({ state: 'acked' })
    await expectStats(queue, { ready: 1, ackedTotal: 1 })
  })

  it("a push, an explain and a token of its own do not give a client another's token", async () => {
    const { queue, call, receive } = await setUp()
    await call('push', { payload: 'b' })
    const [others, own] = [decodeToken((await receive()).token), decodeToken((await receive()).token)]
    const seen = [own, await call('push', { payload: 'c' }), await call('explain?id=m'), await call('peek')]
    // The other token has 16 characters of base64url, which are 96 bits, and the client has seen no five of them.
    const partsOf = (text: string, length: number) => [...text].map((_, at) => text.slice(at, at + length))
    const known = new Set(partsOf(JSON.stringify(seen), 5))
    const isSecret = (part: string) =>
      /^[\w-]{16}$/.test(part) && !partsOf(part, 5).some((five) => five.length === 5 && known.has(five))
    expect(partsOf(others.token, 16).some(isSecret)).toBe(true)
    expect(own.token).not.toContain(openQueueOf(queue)?.session.name)
    const forged = encodeToken({ ...own, id: 'm' })
    for (const action of ['ack', 'fail', 'release', 'extend'])
      expect(await call(action, { token: forged })).toMatchObject(refusal(409, 'LEASE_LOST'))
    await expectStats(queue, { claimed: 2, ready: 1 })
  })

  it('a token does not work at another queue with the same id', async () => {
    const [first, second] = [await setUp(), await setUp()]
    const [{ token }] = [await first.receive(), await second.receive()]
    for (const action of ['ack', 'fail', 'release', 'extend'])
      expect(await second.call(action, { token })).toMatchObject(refusal(409, 'LEASE_LOST'))
    for (const { queue } of [first, second]) await expectStats(queue, { claimed: 1 })
  })

  it('reads answer beside a follow-up and the longest delay', async () => {
    const { call, receive } = await setUp()
    await receive()
    await call('push', { id: 'm', payload: 'b', ifExists: 'again' })
    await call('push', { id: 'n', payload: 'c', delayMs: Number.MAX_VALUE })
    expect((await call('peek?state=delayed')).body['messages']).toContainEqual(expect.objectContaining({ id: 'n' }))
    for (const read of ['stats', 'explain?id=m', 'explain?id=n']) expect((await call(read)).status).toBe(200)
  })

  it('a refused request makes no queue', async () => {
    const backend = connect()
    const validate = () => ({ issues: [{ message: 'no' }] })
    const queue = queueOn(backend, { schema: { '~standard': { version: 1, vendor: 'test', validate } } })
    const { call } = await served(queue)
    const token = encodeToken({ id: 'm', token: 'a', attempt: 1 })
    const replies = await Promise.all([
      call('push', { payload: 1 }),
      call('push', { payloadBase64: 'AP8=' }),
      call('push', {}),
      call('ack', { token }),
      call('extend', { token }),
      call('fail', { token: 'a' }),
      call('explain'),
    ])
    expect(replies.map(({ status }) => status)).toEqual([422, 400, 400, 409, 409, 400, 400])
    expect(openQueueOf(queue)?.settings).toBeUndefined()
    expect(await backend.queues()).not.toContain(queue.name)
  })

  it('payloads and results come out digit for digit, and odd texts as they went in', async () => {
    const queue = queueOn(connect(), { maxDeliveries: 2 })
    const { call, text, listen } = await served(queue)
    const value = '{"n":[1234567890123456789,0.12345678901234567890123,1e400,-0,1.0],"__proto__":"\\ud800"}'
    const odd = '"id":"a\\u0000😀"|"key":"\\u0000é"|"headers":{"__proto__":"\\u0000/","":"😀"}'.split('|')
    const expectWhole = (shown: string) => {
      for (const part of [`"payload":${value}`, ...odd]) expect(shown).toContain(part)
      return { token: /"token":"(.*?)"/.exec(shown)?.[1], reason: 'why\0😀' }
    }
    await call('push', `{"payload":${value},${odd.join()}}`)
    expectWhole(await text('peek'))
    await call('fail', expectWhole(await text('receive', {})))
    const stream = await listen()
    await stream.line()
    await call('fail', expectWhole(await stream.line()))
    stream.leave()
    await untilNoConsumer(queue)
    const letters = await text('dead-letters')
    expect(JSON.parse(letters).messages[0].reason).toBe(expectWhole(letters).reason)
    await queue.deadLetters.requeueAll()
    const { token } = expectWhole(await text('receive', {}))
    const outcome = text('outcome?id=a%00😀&timeoutMs=300000')
    await call('ack', `{"token":"${token}","result":${value}}`)
    expect(await outcome).toBe(`{"state":"done","result":${value}}\n`)
  })

  if (store === 'redis') {
    it('a token with another size does not falsify the count of bytes', async () => {
      const { receive, call } = await setUp({ limits: { maxBytes: 11 } })
      // An empty queue would repair its count.
      await call('push', { payload: 1 })
      const real = decodeToken((await receive()).token)
      await call('ack', { token: encodeToken({ ...real, token: `999${real.token}` }) })
      expect((await call('push', { payload: '12345678' })).status).toBe(200)
      expect(await call('push', { payload: 1 })).toMatchObject(refusal(429, 'QUEUE_FULL'))
    })
  }
})
