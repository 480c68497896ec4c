import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, type Middleware, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { describe, expect, it, vi } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { onFakeClock } from '../../support/fake-clock.ts'
import { refusal } from '../../support/http/client.ts'
import { opened } from '../../support/http/mounted/mounts.ts'
import { until } from '../../support/wait.ts'

const NOT_FOUND = refusal(404, 'NOT_FOUND')
const GROUP = '/queues/%40topic%2Fnews%2Fmail'

describe.each([
  ['memory', () => memoryBackend()],
  ['SQLite', () => sqliteBackend(join(mkdtempSync(join(tmpdir(), 'dashboard-')), 'store.db'))],
])('on %s', (_, backendOf) => {
  it('reads, steps that steer and refused pushes create no queue', async () => {
    const { call, backend } = opened({ backend: backendOf() })
    await new Topic('news', { backend }).group('other')
    const before = await backend.queues()
    for (const base of ['/queues/orders', GROUP, '/queues/%40topic%2Fnone%2Fmail']) {
      for (const read of ['stats', 'peek', 'outcome?id=a', 'diagnose', 'history', 'messages', 'message?id=a'])
        expect(await call(`${base}/${read}`), `${base}/${read}`).toMatchObject(NOT_FOUND)
      expect(await call(`${base}/pause`, {})).toMatchObject(NOT_FOUND)
    }
    expect(await call('/queues/orders/push', { payloadBase64: '/w==' })).toMatchObject(refusal(400, 'PAYLOAD'))
    expect(await backend.queues()).toEqual(before)
  })

  it('a push and a receive create a queue, but no lasting group', async () => {
    const { call, backend } = opened({ backend: backendOf() })
    expect(await call('/queues/news/receive?group=mail', { timeoutMs: 0 })).toMatchObject(NOT_FOUND)
    expect(await backend.queues()).toEqual([])
    await new Topic('news', { backend }).group('mail')
    expect((await call('/queues/orders/receive', { timeoutMs: 0 })).status).toBe(204)
    expect((await call('/queues/news/receive?group=mail', { timeoutMs: 0 })).status).toBe(204)
    for (const name of ['orders', 'mails', 'news', '%40topic%2Fnews'])
      await call(`/queues/${name}/push`, { payload: 1 })
    expect(await call('/queues/orders/stats')).toMatchObject({ body: { ready: 1 } })
    expect(await call('/queues/mails/stats')).toMatchObject({ body: { ready: 1 } })
    expect(await call(`${GROUP}/stats`)).toMatchObject({ body: { ready: 2 } })
    expect(await call('/queues/news/pause?group=mail', {})).toMatchObject({ status: 200 })
    expect(await call(`${GROUP}/stats`)).toMatchObject({ body: { paused: true } })
  })
})

it('a receive creates a group of a topic that the store has as ephemeral', async () => {
  const { call, backend } = opened()
  await new Topic('news', { backend, ephemeral: true }).publish(0)
  expect((await call('/queues/news/receive?group=mail', { timeoutMs: 0 })).status).toBe(204)
  const { ephemeral } = await onDriver(backend, '@topic/news/mail', (driver) => driver.settings({}))
  expect(ephemeral).toEqual({ idleMs: 300_000 })
})

it('a forgotten or a needless group creates no namesake', async () => {
  const { call, backend } = opened()
  await new Topic('news', { backend }).group('mail')
  await new Queue('orders', { backend }).enqueue(1)
  const before = await backend.queues()
  for (const path of ['news/receive', 'orders/receive?group=mail', '%40topic%2Fnews%2Fmail/receive?group=mail'])
    expect(await call(`/queues/${path}`, {})).toMatchObject(refusal(400, 'INVALID_OPTION'))
  for (const path of ['news/pause', 'orders/pause?group=mail'])
    expect(await call(`/queues/${path}`, {})).toMatchObject(NOT_FOUND)
  expect(await backend.queues()).toEqual(before)
})

it('a plain name means the queue where a topic has the same', async () => {
  const { call, backend } = opened()
  const [mail, queue] = [await new Topic('news', { backend }).group('mail'), new Queue('news', { backend })]
  await queue.enqueue(0)
  await call('/queues/news/stats?group=mail')
  await call('/queues/news/push', { payload: 1 })
  expect([(await queue.stats()).ready, (await mail.stats()).ready]).toEqual([2, 0])
})

it('a read does not bring a removed group or an ephemeral queue back', () =>
  onFakeClock(async () => {
    const { call, backend } = opened()
    const topic = new Topic('news', { backend })
    await topic.group('mail')
    const brief = new Queue('brief', { backend, ephemeral: { idleMs: 1_000 } })
    await brief.enqueue(1)
    for (const base of [GROUP, '/queues/brief']) expect((await call(`${base}/stats`)).status).toBe(200)
    await topic.removeGroup('mail')
    await until('the store has deleted the queue', async () => !(await backend.queues()).includes('brief'))
    for (const base of [GROUP, '/queues/brief']) expect(await call(`${base}/pause`, {})).toMatchObject(NOT_FOUND)
  }))

it.each([bytes(), { ...bytes(), name: 'protobuf' }])(
  'reads, feeds and steers a queue of the codec $name',
  async (codec) => {
    const { call, backend } = opened()
    // The refusal must not fix the codec of the name.
    await call('/queues/files/push', { payloadBase64: '/w==' })
    const queue = new Queue('files', { backend, codec })
    await queue.enqueue(Uint8Array.of(1), { id: 'a' })
    expect(await call('/queues/files/push', { payload: 1 })).toMatchObject(refusal(400, 'PAYLOAD'))
    await call('/queues/files/push', { payloadBase64: '/w==' })
    expect(await call('/queues/files/cancel', { id: 'a' })).toMatchObject({ body: { state: 'cancelled' } })
    expect(await call('/queues/files/receive', {})).toMatchObject({ body: { payloadBase64: '/w==' } })
  },
)

it.each(['%40workflow%2Forder', '%40schedules%2Fshop'])('the records %s are no queue', async (name) => {
  const { call } = opened()
  for (const action of ['push', 'receive', 'pause', 'purge-dead'])
    expect(await call(`/queues/${name}/${action}`, {})).toMatchObject(refusal(403, 'FORBIDDEN'))
  expect(await call(`/queues/${name}/messages`)).toMatchObject(refusal(403, 'FORBIDDEN'))
})

it('a push passes the middleware, to a queue and to a topic', async () => {
  const stamp: Middleware = {
    enqueue: ({ queue, entries }, next) => next(entries.map((entry) => ({ ...entry, headers: { queue } }))),
  }
  const { backend, send } = opened({ middleware: [stamp] })
  await new Topic('news', { backend }).group('mail')
  for (const name of ['orders', 'news'])
    await send(`/queues/${name}/push`, undefined, { method: 'POST', body: '{"payload":9007199254740993}' })
  for (const base of ['/queues/orders', GROUP])
    expect(await (await send(`${base}/peek`)).text()).toMatch(/"headers":{"queue":.*"payload":9007199254740993/)
})

describe('maxQueues', () => {
  it('closes the queues that were unused for longest, and the close all others', async () => {
    const backend = memoryBackend()
    const [open, drivers] = [backend.open.bind(backend), new Set<object>()]
    vi.spyOn(backend, 'open').mockImplementation((...given) => {
      const driver = open(...given)
      const close = driver.close.bind(driver)
      drivers.add(driver)
      return Object.assign(driver, { close: () => close().finally(() => drivers.delete(driver)) })
    })
    const { ops, call } = opened({ backend, maxQueues: 2 })
    for (const name of 'abcdea') expect((await call(`/queues/${name}/push`, { payload: 1 })).status).toBe(200)
    expect(await call('/queues/a/stats')).toMatchObject({ body: { ready: 2 } })
    await until('two queues and the connection are left', () => drivers.size === 3)
    await call('/queues')
    await ops.close()
    expect(drivers.size).toBe(0)
  })

  it('closes no queue in use, and ends no claim', async () => {
    const { call, send } = opened({ maxQueues: 1 })
    await call('/queues/a/push', { payload: 1 })
    const { token } = (await call('/queues/a/receive', {})).body
    const stream = await send('/queues/b/stream')
    expect(await call('/queues/a/ack', { token })).toMatchObject(refusal(429, 'TOO_MANY_QUEUES'))
    await stream.body?.cancel()
    await until('the ack has passed', async () => (await call('/queues/a/ack', { token })).body.state === 'acked')
  })
})
