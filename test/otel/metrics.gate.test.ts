import { existsSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Backend, consume, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { observeQueues, openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { BehaviorSubject } from 'rxjs'
import { aroundEach, describe, expect, it, onTestFinished } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { backendOfTest } from '../support/middleware/kit.ts'
import { NAME, startSdk } from '../support/otel/sdk.ts'
import { gate, until } from '../support/wait.ts'
import { range } from '../support/workflow/world.ts'

const ORDERS = { 'messaging.system': 'millrace', [NAME]: 'orders' }
const operation = (name: string) => ({ ...ORDERS, 'messaging.operation.name': name, 'messaging.operation.type': name })
const counted = (count: number) => expect.objectContaining({ count })

aroundEach(onFakeClock)

describe('openTelemetry', () => {
  it('counts and times sends, runs and attempts, for a provider that is registered after its first use', async () => {
    const orders = new Queue('orders', { backend: backendOfTest(), maxDeliveries: 2, middleware: [openTelemetry()] })
    await orders.enqueue('early')
    const { collect } = startSdk()
    await orders.enqueueAll([{ payload: 'good', key: 'ada' }, { payload: 'bad' }])
    const work = ({ payload }: { payload: unknown }) => payload === 'bad' && Promise.reject(new TypeError('order 7'))
    await consume(orders.source({ until: 'idle' }), work, { retry: () => 0, onFailure: () => {} })
    const outcome = (name: string, value: number) => ({ ...ORDERS, 'messaging.millrace.outcome': name, value })
    expect(await collect()).toMatchObject({
      'messaging.client.sent.messages': [{ ...operation('send'), value: 2 }],
      'messaging.client.operation.duration': [{ ...operation('send'), value: counted(1) }],
      'messaging.client.consumed.messages': [{ ...operation('process'), value: 4 }],
      'messaging.process.duration': [
        { ...operation('process'), value: counted(2) },
        { ...operation('process'), 'error.type': 'TypeError', value: counted(2) },
      ],
      'millrace.wait.duration': [{ ...ORDERS, value: counted(3) }],
      'millrace.attempts': [outcome('acked', 2), outcome('requeued', 1), outcome('dead-lettered', 1)],
    })
  })

  it('counts each of the messages that come together', async () => {
    const { collect } = startSdk()
    const orders = new Queue('orders', { backend: backendOfTest(), middleware: [openTelemetry()] })
    await Promise.all(range(20).map((payload) => orders.enqueue(payload)))
    await consume(orders.source({ until: 'empty' }), () => {}, { concurrency: 10 })
    expect(await collect()).toMatchObject({
      'messaging.client.sent.messages': [{ value: 20 }],
      'messaging.client.consumed.messages': [{ value: 20 }],
      'millrace.attempts': [{ value: 20 }],
    })
  })

  it('measures the wait from the end of the delay', async () => {
    const { collect } = startSdk()
    await using orders = new Queue('orders', { backend: memoryBackend(), middleware: [openTelemetry()] })
    await orders.enqueue(1, { delayMs: 5_000 })
    await pass(7_000)
    await orders.take()
    expect((await collect())['millrace.wait.duration']).toMatchObject([{ value: { sum: 2 } }])
  })

  it('shows the busy lanes and all lanes, and none after the stop', async () => {
    const { collect } = startSdk()
    const queue = new Queue('lanes', { backend: backendOfTest(), middleware: [openTelemetry()] })
    await queue.enqueueAll(range(2).map((payload) => ({ payload })))
    const lanes = async () => {
      const all = await collect()
      return ['busy', 'limit'].map(
        (kind) => all[`millrace.lanes.${kind}`]?.find((point) => point[NAME] === 'lanes')?.value,
      )
    }
    const end = gate()
    const consuming = consume(queue.source({ until: 'empty' }), () => end.promise, { concurrency: 8 })
    await pass(1)
    expect(await lanes()).toEqual([2, 8])
    end.open()
    await consuming
    expect(await lanes()).toEqual([0, 0])
  })

  it('follows a concurrency that changes', async () => {
    const { collect } = startSdk()
    const queue = new Queue('changing', { backend: backendOfTest(), middleware: [openTelemetry()] })
    const limit = async () =>
      (await collect())['millrace.lanes.limit']?.find((point) => point[NAME] === 'changing')?.value
    const [concurrency, stop] = [new BehaviorSubject(8), new AbortController()]
    const working = queue.work(() => {}, { concurrency, signal: stop.signal })
    concurrency.next(3)
    expect(await limit()).toBe(3)
    stop.abort()
    await working
    expect(await limit()).toBe(0)
  })

  it('shows the lanes of a workflow, and none after the stop', async () => {
    const { collect } = startSdk()
    const workflow = new Workflow('lanes', { backend: backendOfTest(), middleware: [openTelemetry()] })
    const limit = async () =>
      (await collect())['millrace.lanes.limit']?.find((point) => point[NAME] === '@workflow/lanes')?.value
    const stop = new AbortController()
    const working = workflow.work(() => {}, { concurrency: 7, signal: stop.signal })
    expect(await limit()).toBe(7)
    stop.abort()
    await Promise.allSettled([working])
    expect(await limit()).toBe(0)
  })

  it('gives all ephemeral queues and all requests one series', async () => {
    const { collect, spans } = startSdk()
    const backend = backendOfTest()
    for (const name of ['tab-1', 'tab-2']) {
      await new Queue(name, { backend, ephemeral: true }).stats()
      // Only the store knows that this one is ephemeral.
      const tab = new Queue(name, { backend, middleware: [openTelemetry()] })
      const asking = tab.request(1)
      await (await tab.receive())?.ack()
      await asking
    }
    const all = await collect()
    for (const metric of ['messaging.client.sent.messages', 'messaging.client.consumed.messages', 'millrace.attempts'])
      expect(all[metric]).toMatchObject([{ [NAME]: '(ephemeral)', value: 2 }])
    expect(JSON.stringify(all)).not.toMatch(/tab-|@request/)
    const [{ attributes }] = await spans('send (ephemeral)', 2)
    expect(attributes).toMatchObject({ [NAME]: 'tab-1', 'messaging.destination.temporary': true })
  })
})

describe('observeQueues', () => {
  function observe(backend: Backend) {
    const observer = observeQueues(backend)
    onTestFinished(observer.stop)
    return observer
  }

  it('reports the numbers of each queue and group, and one sum for the ephemeral ones', async () => {
    const { collect } = startSdk()
    const backend = backendOfTest()
    observe(backend)
    const orders = new Queue('orders', { backend })
    await orders.enqueueAll([{ payload: 1 }, { payload: 2 }, { payload: 3, delayMs: 60_000 }])
    await orders.take()
    await orders.pause()
    await new Topic('news', { backend }).group('mail')
    await new Workflow('order', { backend }).start(1)
    for (const name of ['tab-1', 'tab-2']) await new Queue(name, { backend, ephemeral: true }).enqueue(1)
    const all = await collect()
    expect(all['millrace.queue.ready']).toEqual([
      { ...ORDERS, [NAME]: 'news', 'messaging.consumer.group.name': 'mail', value: 0 },
      { ...ORDERS, value: 1 },
      { ...ORDERS, [NAME]: '(ephemeral)', value: 2 },
    ])
    const ofOrders = (name: string) => all[`millrace.queue.${name}`]?.find((point) => point[NAME] === 'orders')?.value
    expect(['delayed', 'claimed', 'dead', 'paused', 'enqueued', 'acked'].map(ofOrders)).toEqual([1, 0, 0, 1, 3, 1])
    expect(all['millrace.store.up']).toMatchObject([{ value: 1 }])
  })

  it('reads the store only when the SDK collects, finds a later provider, and reads no more after stop()', async () => {
    const backend = backendOfTest(faultyBackend(memoryBackend()))
    await new Queue('orders', { backend }).enqueue(1)
    const before = backend.calls.length
    const observer = observe(backend)
    const { collect } = startSdk()
    await until('the provider is found', async () => 'millrace.queue.ready' in (await collect()))
    observer.stop()
    await collect()
    expect(backend.calls.slice(before)).toEqual(['settings', 'stats', 'close', 'close'])
  })

  it('creates no file of SQLite', async () => {
    const { collect } = startSdk()
    const file = join(mkdtempSync(join(tmpdir(), 'observed-')), 'jobs.db')
    observe(backendOfTest(sqliteBackend(file)))
    expect(Object.keys(await collect())).toContain('millrace.store.up')
    expect(existsSync(file)).toBe(false)
  })

  it('reads 1,000 queues, 16 at a time', async () => {
    const { collect } = startSdk()
    const backend = backendOfTest(faultyBackend(memoryBackend()))
    await Promise.all(range(1_000).map((n) => new Queue(`q${n}`, { backend }).enqueue(n)))
    observe(backend)
    const held = backend.inject({ verb: 'stats', kind: 'hold-reply', times: 1_000 })
    const reads = () => backend.calls.filter((verb) => verb === 'stats').length
    const collecting = collect()
    await until('the first reads wait', () => reads() >= 16)
    expect(reads()).toBe(16)
    held.remove()
    held.release()
    expect((await collecting)['millrace.queue.ready']).toHaveLength(1_000)
    expect(reads()).toBe(1_000)
  })

  it('refuses anything but a backend', () => {
    expect(() => observeQueues('redis://localhost' as never)).toThrow('observeQueues.backend')
  })
})
