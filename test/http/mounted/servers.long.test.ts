import { Queue, Topic } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { backendOf } from '../../support/http/backends.ts'
import { clientOf, refusal } from '../../support/http/client.ts'
import { listening, opened } from '../../support/http/mounted/mounts.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const [redis, etcd, postgres] = await Promise.all([startRedis(), startEtcd(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), etcd.stop(), postgres.stop()]))

describe.each([
  ['redis', redis.url],
  ['postgres', postgres.url],
  ['etcd', etcd.url],
])('a dashboard on %s', (store, address) => {
  it('creates a queue by a push and by no read, and keeps a claim while other queues come and go', async () => {
    const { call, backend } = opened({ backend: backendOf(store, address), maxQueues: 2 })
    for (const path of ['a/stats', 'a/messages', 'a/stats?group=mail'])
      expect(await call(`/queues/${path}`)).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await backend.queues()).toEqual([])
    await call('/queues/a/push', { payload: 1 })
    const { token } = (await call('/queues/a/receive', {})).body
    for (const name of 'bcd') expect((await call(`/queues/${name}/push`, { payload: 1 })).status).toBe(200)
    expect(await call('/queues/a/ack', { token })).toMatchObject({ body: { state: 'acked' } })
    expect(await new Queue('d', { backend }).tryTake()).toBe(1)
  })
})

it('publishes to a topic on Redis by its plain name', async () => {
  const { call, backend } = opened({ backend: backendOf('redis', redis.url) })
  const mail = await new Topic('news', { backend }).group('mail')
  await call('/queues/news/push', { payload: 1 })
  expect(await mail.tryTake()).toBe(1)
})

it('refuses a group on etcd, which has no topics', async () => {
  const { call } = opened({ backend: backendOf('etcd', etcd.url) })
  expect(await call('/queues/news/receive?group=mail', {})).toMatchObject(refusal(501, 'UNSUPPORTED'))
})

it('finds no run on etcd, which has no workflows', async () => {
  const { call } = opened({ backend: backendOf('etcd', etcd.url) })
  const answers = [call('/workflows/order/runs'), call('/workflows/order/cancel-run', { id: 'a' })]
  expect(await Promise.all(answers)).toMatchObject(answers.map(() => refusal(404, 'NOT_FOUND')))
})

async function expectRefusalsWhileDown(store: string): Promise<void> {
  const { port, release } = await reservePort()
  onTestFinished(release)
  const { ops, call } = opened({
    backend: backendOf(store, `${store === 'etcd' ? 'http' : store}://127.0.0.1:${port}`),
  })
  const stream = await clientOf(await listening(ops.listener), 'a').listen()
  expect(await stream.next()).toMatchObject({ event: 'reconnecting' })
  const answers = [
    call('/queues'),
    call('/queues/a/stats'),
    call('/queues/a/push', { payload: 1 }),
    call('/queues/a/pause', {}),
  ]
  expect(await Promise.all(answers), store).toMatchObject(answers.map(() => refusal(503, 'BACKEND_UNAVAILABLE')))
  await ops.close()
  expect(await stream.next()).toMatchObject({ event: 'end' })
}

async function expectRefusalsWhileFrozen(store: string, server: typeof redis | typeof etcd): Promise<void> {
  const { call } = opened({ backend: backendOf(store, server.url) })
  await call('/queues/a/stats')
  server.freeze()
  onTestFinished(() => server.thaw())
  const answers = [call('/queues/new/stats'), call('/queues/new/push', { payload: 1 })]
  expect(await Promise.all(answers), store).toMatchObject(answers.map(() => refusal(503, 'BACKEND_UNAVAILABLE')))
}

// Side by side, because each answer may take the ten seconds that a call waits for its store.
it('answers 503 while a store is down, and begins a stream', () =>
  Promise.all(['redis', 'postgres', 'etcd'].map(expectRefusalsWhileDown)))

it('answers 503 while a store hangs', () =>
  Promise.all([expectRefusalsWhileFrozen('redis', redis), expectRefusalsWhileFrozen('etcd', etcd)]))
