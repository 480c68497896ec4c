/** Follows two secrets to each exit: one in encrypted values, and one in the password of a URL that an error quotes. */
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { consume, deadLetter, flatMapPayload, json, mergeMap, pipe, Queue, run } from 'millrace'
import { dashboard, messageEvents, runEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { observeQueues, openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'
import { Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startSdk } from '../support/otel/sdk.ts'

const [CARD, PASSWORD] = ['card4242', 'hunter2']
const flip = (bytes) => Uint8Array.from(bytes, (byte) => byte ^ 0xaa)
const codec = { name: 'cipher', encode: (value) => flip(json().encode(value)), decode: (b) => json().decode(flip(b)) }
const fails = () => Promise.reject(new Error(`cannot call https://shop:${PASSWORD}@bank.example/pay`))
const onWarning = () => {}

it('no secret reaches the store, a warning, a trace, an event stream, a metric or a route under hidePayloads', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-secrets-'))
  const backend = sqliteBackend(join(folder, 'store.db'))
  onTestFinished(() => backend.close())
  const shown: string[] = []
  const sdk = startSdk()
  const options = { backend, codec, middleware: [openTelemetry()], onWarning: ({ message }) => shown.push(message) }
  const open = (name) => new Queue(name, { ...options, maxDeliveries: 2, history: {} })
  const [orders, refused, rows] = [open('orders'), open('refused'), open('rows')]
  const once = { until: 'idle' }
  const retry = { baseMs: 1, maxMs: 1 }

  await orders.enqueue(CARD, { id: 'done' })
  await consume(orders.source(once), ({ payload }) => ({ paid: payload, note: undefined }), { storeResult: true })
  await orders.enqueue(CARD, { id: 'dead' })
  await consume(orders.source(once), fails, { retry })
  await orders.enqueue(CARD, { id: 'routed' })
  await consume(orders.source(once), fails, { retry, deadLetter: { to: refused } })
  await orders.enqueue([CARD], { id: 'split' })
  const split = flatMapPayload((cards) => cards, { setAside: { to: rows, when: () => true } })
  await run(pipe(orders.source(once), split, mergeMap(fails, 1)))
  expect(await orders.outcome('done')).toEqual({ state: 'done', result: { paid: CARD } })
  expect([await refused.size(), await rows.size()]).toEqual([1, 1])

  const [charge, flow] = [new Task('charge', options), new Workflow('order', options)]
  const stop = new AbortController()
  const workers = Promise.allSettled([
    charge.work(({ payload }) => `charged ${payload}`, { signal: stop.signal }),
    flow.work(
      async (order, card) => {
        const receipt = await order.step('charge', charge, card)
        await order.do('call', fails, { maxDeliveries: 1 }).catch(() => {})
        return receipt
      },
      { signal: stop.signal },
    ),
  ])
  await flow.start(CARD, { id: 'r' })
  expect(await flow.outcome('r')).toMatchObject({ state: 'done', result: `charged ${CARD}` })
  expect(inspect(await flow.status('r'), { depth: 9 })).toContain('shop:PASSWORD@')
  stop.abort()
  await workers

  const page = dashboard({ backend, authorize: () => true, hidePayloads: true })
  onTestFinished(() => page.close())
  const paths = ['done', 'dead', 'routed'].map((id) => `queues/orders/message?id=${id}`)
  const ofQueues = ['orders', 'refused', 'rows'].flatMap((queue) =>
    ['messages?state=ready', 'messages?state=dead', 'messages?state=finished', 'dead-groups', 'history'].map(
      (route) => `queues/${queue}/${route}`,
    ),
  )
  const ofRuns = ['run?id=r', 'runs', 'failed-groups'].map((route) => `workflows/order/${route}`)
  for (const path of [...paths, ...ofQueues, ...ofRuns, 'queues', 'metrics']) {
    const response = await page.fetch(new Request(`http://localhost/${path}`))
    expect([path, response.status]).toEqual([path, 200])
    shown.push(await response.text())
  }
  const request = new Request('http://localhost/')
  for (const id of ['dead', 'routed', 'split']) shown.push(await (await messageEvents(orders, id, request)).text())
  // The job of these two streams is to give a result to its owner.
  for (const response of [await messageEvents(orders, 'done', request), await runEvents(flow, 'r', request)])
    expect(await response.text()).not.toContain(PASSWORD)

  const observer = observeQueues(backend)
  onTestFinished(() => observer.stop())
  const spans = sdk
    .all()
    .map(({ name, attributes, events, links, status }) => ({ name, attributes, events, links, status }))
  const [traces, metrics] = [JSON.stringify(spans), JSON.stringify(await sdk.collect())]
  expect([traces, metrics, shown.join()]).toEqual(
    ['shop:PASSWORD@', 'messaging.process.duration', 'shop:PASSWORD@'].map((text) => expect.stringContaining(text)),
  )
  shown.push(traces, metrics)

  const stored = readdirSync(folder).map((file) => readFileSync(join(folder, file), 'latin1'))
  expect(stored.join()).toContain('shop:PASSWORD@')
  for (const text of [...stored, ...shown]) expect(text.match(`.{0,80}(${CARD}|${PASSWORD})`)?.[0]).toBeUndefined()
})

describe('a queue with a codec of its own', () => {
  const rowsTo = (to) => flatMapPayload((card) => [card], { setAside: { to, when: () => true } })
  const MOVES = [
    ['deadLetter.to', (to) => [deadLetter({ to })]],
    ['deadLetter.to', (to) => [deadLetter({ to, when: () => true })]],
    ['deadLetter.to', (to) => [deadLetter({ to, all: true })]],
    ['setAside.to', (to) => [rowsTo(to)]],
    ['setAside.to', (to) => [flatMapPayload((card) => [card]), rowsTo(to)]],
  ]

  it.each(MOVES)('claims nothing if %s names no codec, and moves to one that names json()', async (field, steps) => {
    const backend = memoryBackend()
    const home = new Queue('orders', { backend, codec, maxDeliveries: 1, onWarning })
    await home.enqueue(CARD, { id: 'a' })
    const work = (to) => run(pipe(home.source({ until: 'idle' }), ...steps(to), mergeMap(fails, 1)))
    await expect(work(new Queue('plain', { backend }))).rejects.toMatchObject({ name: 'InvalidOptionError', field })
    expect(await home.get('a')).toMatchObject({ state: 'ready' })
    const readable = new Queue('readable', { backend, codec: json(), onWarning })
    await work(readable)
    expect(await readable.tryTake()).toBe(CARD)
  })

  it.each([
    [
      'a result that the codec would change',
      { codec: { name: 'text', encode: (v) => Buffer.from(`${v}`), decode: String } },
    ],
    ['each result under resultCodec: json()', { codec, resultCodec: json() }],
  ])('stores %s as JSON', async (_, options) => {
    const backend = memoryBackend()
    const queue = new Queue('orders', { backend, ...options })
    await queue.enqueue('a', { id: 'a' })
    await (await queue.receive()).ack({ total: 1 })
    const reader = new Queue('orders', { backend, codec: options.codec, resultCodec: { ...codec, name: 'other' } })
    expect(await reader.outcome('a')).toEqual({ state: 'done', result: { total: 1 } })
  })
})

it('a process without the codec of a workflow starts no run, unless it names json()', async () => {
  const backend = memoryBackend()
  await new Workflow('order', { backend, codec }).start(CARD)
  const bare = new Workflow('order', { backend })
  await expect(bare.start(CARD, { id: 'r' })).rejects.toMatchObject({ name: 'SettingsConflictError' })
  expect(await bare.status('r')).toBeUndefined()
  await expect(bare.start(CARD)).rejects.toMatchObject({ name: 'SettingsConflictError' })
  await bare.close()
  expect(await new Workflow('order', { backend, codec: json() }).start(CARD)).toMatchObject({ status: 'enqueued' })
})

it('a workflow that an earlier release has stored takes the name of its codec without a warning', async () => {
  const [backend, warn] = [memoryBackend(), vi.fn()]
  // An earlier release stored no name, as a process without a codec does today.
  await new Workflow('order', { backend }).start('old')
  await new Workflow('order', { backend, codec, onWarning: warn }).start(CARD)
  expect(warn).not.toHaveBeenCalled()
  await expect(new Workflow('order', { backend }).start(CARD)).rejects.toMatchObject({ name: 'SettingsConflictError' })
})
