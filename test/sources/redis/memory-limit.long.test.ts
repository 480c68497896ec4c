import { BackendError, drain, mergeMap, pipe, rateLimit, Topic } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { millrace } from '../../support/cli/in-process.ts'
import { eventsOf } from '../../support/events.ts'
import type { RedisServer } from '../../support/servers/redis-server.ts'
import { message } from '../../support/sources/memory/harness.ts'
import {
  allKeys,
  backendOn,
  Client,
  failureOf,
  freshServer,
  inspect,
  queueOn,
  untilLater,
} from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { gate } from '../../support/wait.ts'

ignoreStalls()

/** Sets a memory limit that the server already exceeds. */
async function fillUp(server: RedisServer): Promise<void> {
  await server.command('CONFIG', 'SET', 'maxmemory', 1)
}

async function makeRoom(server: RedisServer): Promise<void> {
  await server.command('CONFIG', 'SET', 'maxmemory', 0)
}

describe('a server whose memory is full', () => {
  it('refuses an enqueue although other messages are due', async () => {
    const server = await freshServer()
    const queue = new Client(backendOn(server.url))
    await queue.enqueue({ id: 'due', delayMs: 1 })
    await fillUp(server)
    await untilLater(inspect(server), 1)
    await expect(queue.enqueue('b')).rejects.toThrow('OOM')
  })

  it('refuses a publish although messages of a group are due', async () => {
    const server = await freshServer()
    const topic = new Topic('news', { backend: backendOn(server.url) })
    await topic.group('mail')
    await topic.publish('due', { delayMs: 1 })
    await fillUp(server)
    await untilLater(inspect(server), 1)
    await expect(topic.publish('b')).rejects.toThrow('OOM')
  })

  it('answers the repeat of an enqueue that it has stored before', async () => {
    const server = await freshServer()
    const queue = new Client(backendOn(server.url))
    const token = queue.token()
    const enqueue = () => queue.driver.enqueue([message({ id: 'a', delayMs: 1 })], token)
    await enqueue()
    await fillUp(server)
    for (const _ of ['while a message is due', 'while nothing is due']) {
      // The script tidies the queue once a second, which writes.
      await untilLater(inspect(server), 1_000)
      expect(await enqueue()).toEqual(['enqueued'])
    }
  })

  it('refuses an enqueue with a typed error, and stores nothing of it', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const queue = queueOn(backendOn(server.url), {}, 'q')
    await queue.enqueue('a')
    const shape = async () => [await allKeys(redis), await redis.hkeys('millrace:{q}:messages')]
    const before = await shape()
    await fillUp(server)
    for (const act of [
      () => queue.enqueue('b'),
      () => queue.enqueueAll([{ payload: 'c' }, { payload: 'd', delayMs: 9_000 }]),
    ]) {
      const error = await failureOf(act)
      expect(error).toBeInstanceOf(BackendError)
      expect(error).toMatchObject({ code: 'ERR_MILLRACE_BACKEND' })
      expect(error.message).toContain('OOM')
    }
    expect(await shape()).toEqual(before)
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: 1, ready: 1, delayed: 0 })
    await makeRoom(server)
    expect((await queue.enqueue('b')).status).toBe('enqueued')
  })

  it.each([0, 9_000])(
    'stores no part of a batch with keys and a delay of %d ms, and still claims in turn',
    async (delayMs) => {
      const server = await freshServer()
      const queue = new Client(backendOn(server.url))
      await queue.driver.configure({ perKey: { concurrency: 1, whenFailed: 'wait' } })
      await queue.enqueue({ id: 'a', key: 'k' }, { id: 'b', key: 'k' }, { id: 'c', key: 'l' })
      await fillUp(server)
      await expect(queue.enqueue({ id: 'd', key: 'k', delayMs }, { id: 'e', key: 'm' })).rejects.toThrow('OOM')
      expect(await queue.drain()).toEqual(['a', 'c', 'b'])
      expect(await queue.stats()).toMatchObject({ enqueuedTotal: 3, ready: 0, delayed: 0 })
    },
  )

  it('still serves a shared rateLimit, so that its queue can be worked off', async () => {
    const server = await freshServer()
    const backend = backendOn(server.url)
    const queue = queueOn(backend, {}, 'q')
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    await fillUp(server)
    const limit = rateLimit({ name: 'api', backend, limit: 1_000, perMs: 1_000 })
    expect(await drain(pipe(queue.source(), limit, mergeMap(String, 1)))).toMatchObject({ acked: 2 })
  })

  it('still grants, renews, settles, sweeps, lists and counts', async () => {
    const server = await freshServer()
    const queue = new Client(backendOn(server.url), 'q')
    await queue.enqueue('a', 'b', 'c', 'd', 'e', { id: 'soon', delayMs: 1 })
    const [early] = await queue.claim(1)
    if (early === undefined) throw new Error('one was ready')
    await fillUp(server)
    const [b, c, d] = await queue.claim(3)
    if (!(b && c && d)) throw new Error('three were ready')
    const [renewed] = await queue.driver.renew([
      { id: b.id, token: b.token, leaseMs: 60_000, progress: Buffer.from('p') },
    ])
    expect(renewed?.state).toBe('renewed')
    expect(await queue.ack(early, b)).toEqual(['acked', 'acked'])
    expect(await queue.deadLetter(c)).toEqual(['dead'])
    const again = { id: d.id, token: d.token, kind: 'requeue', delayMs: 0, countAttempt: true, reason: 'r' } as const
    expect(await queue.settle(again)).toEqual(['ready'])
    await expect.poll(async () => (await queue.statsAfterSweep()).delayed).toBe(0)
    expect((await queue.driver.list('ready', { limit: 1 })).next).toBeDefined()
    expect(await queue.driver.outcome('a', true)).toEqual({ state: 'done' })
    expect(await queue.driver.requeueDead(['c'], queue.token())).toEqual([true])
    await queue.driver.pause()
    await queue.driver.resume()
    expect(await queue.driver.configure({ maxDeliveries: 3 })).toMatchObject({ maxDeliveries: 3 })
    expect((await queue.drain()).toSorted()).toEqual(['c', 'd', 'e', 'soon'])
  })

  it('does not end a source, which delivers new messages when there is memory again', async () => {
    const server = await freshServer()
    const queue = queueOn(backendOn(server.url), {}, 'q')
    for (const payload of ['a', 'b', 'c']) await queue.enqueue(payload)
    const full = gate()
    const payloads: string[] = []
    const errors: unknown[] = []
    const source = queue.source()
    const events = eventsOf(source)
    const subscription = source.subscribe({
      next: (delivery) => {
        payloads.push(delivery.payload)
        void full.promise.then(() => delivery.ack())
      },
      error: (error) => void errors.push(error),
    })
    onTestFinished(() => subscription.unsubscribe())
    await expect.poll(() => payloads.length).toBe(1)
    await fillUp(server)
    full.open()
    await expect.poll(async () => (await queue.stats()).ackedTotal).toBe(3)
    expect(await failureOf(() => queue.enqueue('d'))).toBeInstanceOf(BackendError)
    await makeRoom(server)
    await queue.enqueue('e')
    await expect.poll(() => payloads).toEqual(['a', 'b', 'c', 'e'])
    expect(errors).toEqual([])
    expect(events.filter(({ type }) => type === 'error' || type === 'lease-lost')).toEqual([])
  })

  it('still forwards, because a message needs no more memory in another queue', async () => {
    const server = await freshServer()
    const backend = backendOn(server.url)
    const [from, to] = [queueOn(backend, {}, 'from'), queueOn(backend, {}, 'to')]
    await Promise.all([from.enqueue('a'), to.stats()])
    const delivery = await from.receive()
    await fillUp(server)
    expect(await delivery?.forward(to, 'b')).toBe('settled')
    expect((await to.receive())?.payload).toBe('b')
  })

  it('still answers an enqueue that stores nothing new', async () => {
    const server = await freshServer()
    const queue = new Client(backendOn(server.url))
    await queue.enqueue('a')
    await fillUp(server)
    expect(await queue.enqueue('a')).toEqual(['duplicate'])
  })
})

describe('a server that may evict keys', () => {
  const args = ['--maxmemory', '100mb', '--maxmemory-policy']

  it('takes no lasting message without consent, but lets a worker handle what it has', async () => {
    const server = await freshServer({ args: [...args, 'allkeys-lru'] })
    const consenting = redisBackend(server.url, { allowEviction: true })
    onTestFinished(() => consenting.close())
    await queueOn(consenting, {}, 'q').enqueue('old')
    const backend = backendOn(server.url)
    const queue = queueOn(backend, {}, 'q')
    await expect(queue.enqueue('new')).rejects.toThrow(/allkeys-lru.*noeviction.*allowEviction/)
    await queueOn(backend, { ephemeral: true }).enqueue('brief')
    expect([await queue.tryTake(), await queue.size()]).toEqual(['old', 0])
    await server.command('CONFIG', 'SET', 'maxmemory-policy', 'noeviction')
    await expect.poll(() => queue.enqueue('new').catch(() => {})).toMatchObject({ status: 'enqueued' })
  })

  it('takes the message of the CLI with the consent that its refusal names', async () => {
    const { url } = await freshServer({ args: [...args, 'allkeys-lru'] })
    const enqueue = (store: string) => millrace('enqueue', store, 'q', '"a"', '--create')
    expect((await enqueue(url)).err).toContain('parameter allowEviction=true')
    await enqueue(`${url}?allowEviction=true`)
    expect(await queueOn(backendOn(url), {}, 'q').tryTake()).toBe('a')
  })

  it.each([
    ['it has no bound', ['--maxmemory', '0', '--maxmemory-policy', 'allkeys-lru']],
    ['it evicts only keys that expire', [...args, 'volatile-lru']],
    ['it refuses instead', [...args, 'noeviction']],
  ])('needs no consent if %s', async (_, given) => {
    const server = await freshServer({ args: given })
    expect(await queueOn(backendOn(server.url)).enqueue('x')).toMatchObject({ status: 'enqueued' })
  })

  it('takes messages if INFO and CONFIG are forbidden, and its client prints nothing', async () => {
    const server = await freshServer({ args: [...args, 'allkeys-lru'] })
    await server.command('ACL', 'SETUSER', 'u', 'on', '>p', '~*', '&*', '+@all', '-info', '-config')
    const said = vi.spyOn(console, 'warn').mockImplementation(() => {})
    const queue = queueOn(backendOn(`redis://u:p@127.0.0.1:${server.port}`))
    await queue.enqueue('x')
    expect((await queue.receive())?.payload).toBe('x')
    expect([await queue.diagnose(), said.mock.calls]).toEqual([[], []])
  })
})
