import type { RequestListener } from 'node:http'
import { getRequestListener } from '@hono/node-server'
import express from 'express'
import { Hono } from 'hono'
import { mount } from 'hono/mount'
import { Queue } from 'millrace'
import type { Dashboard } from 'millrace/http'
import { describe, expect, it } from 'vitest'
import { clientOf, refusal } from '../../support/http/client.ts'
import { listening, opened } from '../../support/http/mounted/mounts.ts'
import { gate, until } from '../../support/wait.ts'

const JSON_TYPE = { 'content-type': 'application/json' }

function inHono(app: Hono): RequestListener {
  return getRequestListener(app.fetch, { overrideGlobalObjects: false })
}

/** Each way to have the dashboard at `/ops`, with its `basePath`. */
const MOUNTS: Record<string, [basePath: string, mount: (ops: Dashboard) => RequestListener]> = {
  'node:http': ['/ops', (ops) => ops.listener],
  Express: ['', (ops) => express().use('/ops', ops.listener)],
  'Express with basePath, behind express.json()': [
    '/ops/',
    (ops) => express().use(express.json()).use('/ops', ops.listener),
  ],
  "Hono's mount": ['', (ops) => inHono(new Hono().all('/ops/*', mount(ops.fetch)))],
  "Hono's mount with basePath": ['/ops', (ops) => inHono(new Hono().all('/ops/*', mount(ops.fetch)))],
  "Hono's all": ['/ops', (ops) => inHono(new Hono().all('/ops/*', (context) => ops.fetch(context.req.raw)))],
}

describe.each(Object.entries(MOUNTS))('a dashboard in %s', (_, [basePath, mount]) => {
  async function mounted(name = 'orders') {
    const urls: string[] = []
    const { ops, backend } = opened({ basePath, authorize: ({ request }) => urls.push(request.url) > 0 })
    const url = `${await listening(mount(ops))}/ops`
    return { ops, url, urls, queue: new Queue(name, { backend, leaseMs: 600_000 }), ...clientOf(url, name) }
  }

  it('serves a page whose links work, with and without the last slash', async () => {
    const { url } = await mounted()
    for (const address of [url, `${url}/`]) {
      const page = await fetch(address, { redirect: 'error' })
      const links = [...(await page.text()).matchAll(/(?:src|href)="([^"]+)"/g)].map(
        ([, link = '']) => new URL(link, address).href,
      )
      expect(page.headers.get('content-security-policy')).toContain("default-src 'none'")
      expect(links).toContain(`${url}/page.js`)
      for (const link of links) expect((await fetch(link, { method: 'HEAD' })).status).toBe(200)
    }
  })

  it('pushes, receives, settles and steers', async () => {
    const name = 'eu/100% ü %2F'
    const { call, receive, queue, url, urls, base } = await mounted(name)
    await call('push', { id: 'a', payload: { n: 19.99 } }, JSON_TYPE)
    const { token, payload } = await receive()
    expect(payload).toEqual({ n: 19.99 })
    expect((await call('ack', { token }, JSON_TYPE)).body).toEqual({ state: 'acked' })
    expect((await call('pause', '', JSON_TYPE)).status).toBe(200)
    expect(await queue.stats()).toMatchObject({ ackedTotal: 1, paused: true })
    expect(await (await fetch(`${url}/queues`)).json()).toMatchObject({ queues: [{ name }] })
    expect(urls[0]).toBe(`${base}/push`)
  })

  it('streams, and says why when it closes', async () => {
    const { ops, queue, listen, call } = await mounted()
    const stream = await listen()
    await queue.enqueue('a')
    expect(await stream.next()).toMatchObject({ event: 'message', payload: 'a' })
    await ops.close()
    expect(await stream.next()).toMatchObject({ event: 'end', code: 'ERR_MILLRACE_CLOSED' })
    expect(await call('stats')).toMatchObject(refusal(503, 'CLOSED'))
  })

  it('releases a message when its client leaves in the middle of it', async () => {
    const { queue, base } = await mounted()
    const huge = 'x'.repeat(12_000_000)
    await queue.configure({ limits: { maxPayloadBytes: 2 * huge.length } })
    await queue.enqueue(huge, { id: 'a' })
    const response = await fetch(`${base}/receive`, { method: 'POST' })
    await response.body?.cancel()
    await until('the message is back', async () => (await queue.stats()).ready === 1)
    expect(await queue.explain('a')).toMatchObject({ attempt: 1 })
  })
})

it('answers nothing outside its basePath, and names the option', async () => {
  const { call } = opened({ basePath: '/ops' })
  for (const path of ['/queues', '/opsqueues', '/ops/../queues'])
    expect(await call(path)).toMatchObject({ status: 404, body: { message: expect.stringContaining('basePath') } })
})

it('takes a basePath off once, although it is also a route', async () => {
  const { ops } = opened({ basePath: '/queues' })
  const url = await listening(express().use('/queues', ops.listener))
  expect(await (await fetch(`${url}/queues/queues`)).json()).toMatchObject({ queues: [] })
})

it('claims nothing for a client that has left during an earlier middleware', async () => {
  const { ops, backend } = opened()
  const [arrived, answered] = [gate(), gate()]
  const url = await listening((request, response) => {
    arrived.open()
    request.socket.on('close', () => ops.listener(request, response).then(answered.open))
  })
  const leaving = new AbortController()
  fetch(`${url}/queues/orders/stream`, leaving).catch(() => {})
  await arrived.promise
  leaving.abort()
  await answered.promise
  expect(await backend.queues()).toEqual([])
})

describe("a body that the application's parser has read", () => {
  async function behind(parser: unknown) {
    const { ops } = opened({ maxBodyBytes: 100 })
    return clientOf(await listening(express().use(parser).use(ops.listener)), 'orders')
  }

  it.each(['9007199254740993', '[0.1234567890123456789]', '1.0000000000000000001', '1e400', '1e-400'])(
    'is refused if it may have rounded %s',
    async (number) => {
      const { call } = await behind(express.json())
      expect(await call('push', `{"payload":${number}}`, JSON_TYPE)).toMatchObject(refusal(400, 'PAYLOAD'))
      const { body } = await call('batch/push', `{"messages":[{"payload":"a"},{"payload":${number}}]}`, JSON_TYPE)
      expect(body).toMatchObject({
        code: 'ERR_MILLRACE_PAYLOAD',
        message: expect.stringContaining('messages[1].payload'),
      })
      expect(await call('stats')).toMatchObject(refusal(404, 'NOT_FOUND'))
    },
  )

  it('keeps short numbers, and digits in strings', async () => {
    const { call, receive } = await behind(express.json())
    await call('push', '{"payload": [19.99, "\\"9007199254740993"], "delayMs": 0}', JSON_TYPE)
    expect(await receive()).toMatchObject({ payload: [19.99, '"9007199254740993'] })
  })

  it.each([
    ['bytes', express.raw({ type: () => true })],
    ['text', express.text({ type: () => true })],
    [
      'rawBody',
      express.json({ verify: (request: object, _: object, rawBody: Buffer) => Object.assign(request, { rawBody }) }),
    ],
  ])('keeps each digit, and its limit, if the parser has left %s', async (_, parser) => {
    const { call, text } = await behind(parser)
    await call('push', '{"payload":9007199254740993}', JSON_TYPE)
    expect(await text('peek')).toContain('"payload":9007199254740993')
    expect(await call('push', { payload: 'x'.repeat(100) }, JSON_TYPE)).toMatchObject(refusal(413, 'LIMIT'))
  })

  it('is refused if it was read as a form, or not kept', async () => {
    const { call } = await behind(express.urlencoded())
    const asForm = await call('push', { payload: 1 }, { 'content-type': 'application/x-www-form-urlencoded' })
    expect(asForm).toMatchObject(refusal(501, 'UNSUPPORTED'))
    const request = new Request('http://localhost/queues/orders/push', { method: 'POST', body: '{"payload":1}' })
    await request.json()
    expect(await (await opened().ops.fetch(request)).text()).toContain('before the body parser')
  })
})
