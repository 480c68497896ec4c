import { Queue, Topic } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { backendOf } from '../support/http/backends.ts'
import { refusal, served } from '../support/http/client.ts'
import { reservePort } from '../support/servers/free-ports.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))

it('the stream of a new group begins while Redis is down, and shows no password', async () => {
  const { port, release } = await reservePort()
  onTestFinished(release)
  const backend = backendOf('redis', `redis://:sesame@127.0.0.1:${port}`)
  onTestFinished(() => backend.close())
  const { server, listen } = await served(new Topic('news', { backend }))
  const stream = await listen('group=a')
  expect(await stream.next()).toEqual({ event: 'reconnecting', message: expect.not.stringContaining('sesame') })
  await server.close()
  expect(await stream.next()).toMatchObject({ event: 'end', code: 'ERR_MILLRACE_CLOSED' })
})

describe.each(['memory', 'redis', 'postgres'])('on %s', (store) => {
  function connect() {
    const backend = backendOf(store, (store === 'redis' ? redis : postgres).url)
    onTestFinished(() => backend.close())
    return backend
  }

  it('a push to a topic reaches each group, and authorize sees the group', async () => {
    const topic = new Topic<string>('news', { backend: connect() })
    for (const name of ['a/b', '1']) await topic.group(name)
    const opened = vi.spyOn(topic, 'group')
    const { call, listen } = await served(topic, { authorize: ({ group }) => group !== 'spy' })
    const stream = await listen('group=a%2Fb')
    await call('push', { payload: 'a' })
    const { body } = await call('receive?group=1', {})
    expect([body, await stream.nextOfQueue()]).toMatchObject([{ payload: 'a' }, { payload: 'a' }])
    expect((await call('ack?group=a%2Fb', { token: body.token })).status).toBe(409)
    expect((await call('ack?group=1', { token: body.token })).status).toBe(200)
    expect(await call('stream?group=spy')).toMatchObject(refusal(403, 'FORBIDDEN'))
    for (const reply of [await call('stats'), await call('push?group=1', { payload: 'b' })])
      expect(reply).toMatchObject(refusal(400, 'INVALID_OPTION'))
    expect(await topic.groups()).toEqual(['1', 'a/b'])
    expect(opened).toHaveBeenCalledTimes(2)
  })

  it('no request makes a lasting group, also not one that another object has removed', async () => {
    const backend = connect()
    const other = new Topic('sports', { backend })
    const { call } = await served(new Topic('sports', { backend }))
    await other.group('old')
    expect((await call('stats?group=old')).status).toBe(200)
    await other.publish('a')
    const { token } = (await call('receive?group=old', {})).body
    await other.removeGroup('old')
    for (const reply of [
      await call('stats?group=old'),
      await call('peek?group=new'),
      await call('receive?group=new', { timeoutMs: 0 }),
      await call('receive?group=old', { timeoutMs: 0 }),
      await call('stream?group=new'),
      await call('ack?group=old', { token }),
    ])
      expect(reply).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await other.groups()).toEqual([])
  })

  it.skipIf(store === 'postgres')(
    'a consumer makes the group of an ephemeral topic, and a refused request makes none',
    async () => {
      const backend = connect()
      const { call, listen } = await served(new Topic('quiet', { backend, ephemeral: true }), { maxWaiters: 1 })
      expect(await call('stats?group=a')).toMatchObject(refusal(404, 'NOT_FOUND'))
      expect(await backend.queues()).not.toContain('@topic/quiet')
      await listen('group=a')
      await expect.poll(() => backend.queues()).toContain('@topic/quiet/a')
      expect(await call('receive?group=b', {})).toMatchObject(refusal(429, 'TOO_MANY_WAITERS'))
      expect(await new Topic('quiet', { backend }).groups()).toEqual(['a'])
    },
  )

  it('each group gets the digits of a push', async () => {
    const topic = new Topic('ids', { backend: connect() })
    await topic.group('a')
    const { call, text } = await served(topic)
    await call('push', '{"payload":1234567890123456789}')
    expect(await text('receive?group=a', {})).toContain('"payload":1234567890123456789')
  })

  it('a stream reports a gap', async () => {
    const topic = new Topic('prices', { backend: connect(), limits: { maxLength: 1, whenFull: 'dropOldest' } })
    await topic.group('slow')
    for (const price of [1, 2, 3]) await topic.publish(price)
    const stream = await (await served(topic)).listen('group=slow')
    expect(await stream.nextOfQueue()).toEqual({ event: 'gap', missed: 2 })
    expect(await stream.next()).toMatchObject({ payload: 3 })
  })

  it('a client answers a request with a result, or with an error', async () => {
    const queue = new Queue('sums', { backend: connect() })
    const { call, receive } = await served(queue)
    const sum = queue.request([1, 2])
    await call('ack', { token: (await receive()).token, result: 3 })
    expect(await sum).toBe(3)
    const failed = queue.request([]).catch((error) => error)
    await call('fail', { token: (await receive()).token, reason: 'no numbers' })
    expect(await failed).toMatchObject({ code: 'ERR_MILLRACE_REQUEST_FAILED', message: 'no numbers' })
  })
})
