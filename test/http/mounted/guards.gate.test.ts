import { InvalidOptionError, Queue, Topic } from 'millrace'
import { type DashboardAccess, dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ACTION_ROUTES, ACTIONS } from '../../../src/http/actions.ts'
import { ROUTES } from '../../../src/http/dashboard/routes/table.ts'
import { refusal, served } from '../../support/http/client.ts'
import { listening, opened } from '../../support/http/mounted/mounts.ts'

const FORBIDDEN = refusal(403, 'FORBIDDEN')
const ALL = [
  ...ACTION_ROUTES,
  ...ROUTES,
  { action: 'metrics', method: 'GET', path: '/metrics' },
  { action: 'page', method: 'GET', path: '/' },
  { action: 'page', method: 'GET', path: '/page.js' },
].map(({ action, method, path }) => ({ action, method, path: path.replace(':name', 'orders') }))
const CHANGES = [
  ...['push', 'receive', 'stream', 'ack', 'fail', 'release', 'extend', 'pause', 'resume', 'cancel', 'retry'],
  ...['requeue-dead', 'purge-dead', 'purge-key', 'cancel-run', 'retry-step', 'retry-runs', 'send', 'run-now'],
  ...['pause-schedule', 'resume-schedule', 'retry-run', 'post', 'rerun', 'remove', 'remove-workflow'],
  ...['pause-workflow', 'resume-workflow', 'run-retries', 'give-up-retries', 'delete-run'],
]

function recording() {
  const seen: DashboardAccess[] = []
  return { seen, ...opened({ authorize: (access) => seen.push(access) < 0 }) }
}

it('obeys options that are methods and getters of a class', async () => {
  class Options {
    backend = memoryBackend()
    authorize() {
      return true
    }
    get readOnly() {
      return true
    }
  }
  const ops = dashboard(new Options())
  onTestFinished(() => ops.close())
  const push = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"payload":1}' }
  expect((await ops.fetch(new Request('http://localhost/queues'))).status).toBe(200)
  expect((await ops.fetch(new Request('http://localhost/queues/orders/push', push))).status).toBe(403)
})

describe('authorize', () => {
  it('sees each route under its own action, and knows the changes', async () => {
    const { seen, call, backend } = recording()
    for (const { method, path } of ALL) expect(await call(path, undefined, { method })).toMatchObject(FORBIDDEN)
    expect(seen.map(({ action, changes }) => [action, changes])).toEqual(
      ALL.map(({ action }) => [action, CHANGES.includes(action)]),
    )
    expect(await backend.queues()).toEqual([])
  })

  it.each([
    ['/queues/eu%2Fnews/stats?group=a/b', { queue: 'eu/news', group: 'a/b' }],
    ['/queues/%40topic%2Feu%252Fnews%2Fa%2Fb/stats', { queue: 'eu/news', group: 'a/b' }],
    ['/queues/@topic%2feu%252Fnews/history/?group=a%2Fb', { queue: 'eu/news', group: 'a/b' }],
    ['/queues/%6Frders/messages', { queue: 'orders', group: undefined }],
    ['/workflows/a%2Fb/runs', { queue: undefined, workflow: 'a/b' }],
  ])('sees one spelling for %s', async (path, names) => {
    const { seen, call } = recording()
    await call(path)
    expect(seen).toMatchObject([names])
  })

  it('of serve() gains no route', async () => {
    const { server } = await served(new Queue('orders', { backend: memoryBackend() }))
    for (const { method, path } of ALL.filter(({ action }) => !(action in ACTIONS)))
      expect((await fetch(server.url + path, { method })).status).toBe(404)
  })
})

it('readOnly refuses the changes, and only those', async () => {
  const { call } = opened({ readOnly: true })
  for (const { action, method, path } of ALL)
    expect([action, (await call(path, undefined, { method })).status === 403]).toEqual([
      action,
      CHANGES.includes(action),
    ])
})

it('hidePayloads lets no payload, header, progress or result out of the routes of serve()', async () => {
  const { call, backend } = opened({ hidePayloads: true })
  const queue = new Queue('orders', { backend })
  await queue.enqueueAll(
    ['done', 'dead', 'held', 'ready'].map((id) => ({ id, payload: 'SECRET', headers: { a: 'SECRET' } })),
  )
  await (await queue.receive())?.ack('SECRET')
  await (await queue.receive())?.deadLetter('broken')
  const held = await queue.receive()
  held?.progress('SECRET')
  await held?.extend(60_000)
  const shown = opened({ backend })
  // The last clean-up runs first. A backend that closes before the release would wait for its whole grace.
  onTestFinished(async () => void (await held?.release()))
  for (const read of ['peek', 'dead-letters', 'explain?id=held', 'outcome?id=done']) {
    const [hidden, whole] = await Promise.all([call, shown.call].map((each) => each(`/queues/orders/${read}`)))
    expect(JSON.stringify(whole)).toContain('SECRET')
    expect(hidden?.status).toBe(200)
    expect(JSON.stringify(hidden)).not.toMatch(/SECRET|payload/)
  }
  expect(await call('/queues/orders/receive', {})).toMatchObject(FORBIDDEN)
  expect(await call('/queues/orders/stream')).toMatchObject(FORBIDDEN)
  expect(await call('/queues/orders/push', { payload: 1 })).toMatchObject({ status: 200 })
})

it.each([
  ['localhost:8080', 200],
  ['app.localhost', 200],
  ['127.0.0.1', 200],
  ['[::1]:8080', 200],
  ['OPS.example.:443', 200],
  ['a.b.inside.example', 200],
  ['notinside.example', 403],
  ['localhost.other.example', 403],
  ['127.0.0.1.other.example', 403],
])('the host %s gets status %i', async (host, status) => {
  const { call } = opened({ allowHosts: ['ops.Example', '*.inside.example'] })
  const answer = await call('/about', undefined, { headers: { host } })
  expect(answer.status).toBe(status)
  if (status === 403) expect(answer.body.message).toContain('allowHosts')
})

it.each([
  [{}, 200],
  [{ 'sec-fetch-site': 'same-origin', origin: 'https://proxy.example' }, 200],
  [{ origin: 'http://localhost' }, 200],
  [{ 'sec-fetch-site': 'cross-site', origin: 'https://friend.example' }, 200],
  [{ 'sec-fetch-site': 'cross-site' }, 403],
  [{ 'sec-fetch-site': 'same-site', origin: 'http://localhost:3000' }, 403],
  [{ origin: 'http://localhost:3000' }, 403],
  [{ origin: 'null' }, 403],
  [{ referer: 'http://other.example/page' }, 403],
])('a change with %j gets status %i', async (headers, status) => {
  const { send } = opened({ allowOrigins: ['https://friend.example', '*'] })
  expect((await send('/queues/orders/push', { payload: 1 }, { headers })).status).toBe(status)
  expect((await send('/queues/orders/stream', undefined, { headers })).status).toBe(status)
  expect((await send('/about', undefined, { headers })).status).toBe(200)
})

it('each answer has the security headers, and data is never stored', async () => {
  const { send } = opened()
  for (const path of ['/queues', '/metrics', '/unknown', '/unknown.js', '/queues/orders/stream']) {
    const headers = Object.fromEntries((await send(path)).headers)
    expect(headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'x-frame-options': 'DENY' })
    expect(headers['cache-control']).toContain('no-store')
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'; (\S+ '(self|none)'(; |$))+$/)
    expect(headers).not.toHaveProperty('strict-transport-security')
  }
})

it("the page's files and a large overview are tagged, and only the listener compresses them", async () => {
  const { ops, send, backend } = opened()
  const url = await listening(ops.listener)
  const topic = new Topic('news', { backend })
  for (let n = 0; n < 10; n += 1) await topic.group(`group-${n}`)
  for (const path of ['/page.js', '/queues']) {
    const init = { headers: { 'accept-encoding': 'br, gzip' } }
    const responses = [await fetch(url + path, init), await send(path, undefined, init)]
    expect(responses.map(({ headers }) => headers.get('content-encoding'))).toEqual(['gzip', null])
    for (const response of responses) {
      expect((await response.text()).length).toBeGreaterThan(1_400)
      expect(response.headers.get('etag')).toMatch(/^W\/".+"$/)
    }
  }
  const plain = await fetch(`${url}/page.js`, { headers: { 'accept-encoding': 'gzip;q=0' } })
  expect(plain.headers.has('content-encoding')).toBe(false)
  const headers = { 'if-none-match': plain.headers.get('etag') ?? '' }
  expect((await send('/page.js', undefined, { headers })).status).toBe(304)
  expect((await send('/page.css', undefined, { headers })).status).toBe(200)
})

it.each([
  [{ backend: undefined }, 'backend'],
  [{ authorize: undefined }, 'authorize'],
  [{ basePath: 'ops' }, 'basePath'],
  [{ basePath: '/ops/*' }, 'basePath'],
  [{ allowHosts: ['https://ops.example'] }, 'allowHosts'],
  [{ readOnly: 'true' }, 'readOnly'],
  [{ port: 80 }, 'port'],
])('dashboard() refuses %j', (options, field) => {
  const make = () => dashboard({ backend: memoryBackend(), authorize: () => true, ...options } as never)
  expect(make).toThrow(InvalidOptionError)
  expect(make).toThrow(`dashboard.${field}`)
})
