/** An idle or a quiet worker publishes its report rarely, and stays visible. */
import { BackendUnavailableError, merge, mergeMap, Queue, RetryAfter, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { readPipelines } from '../../src/diagnosis/pipelines.ts'
import { onDriver } from '../../src/diagnosis/store/reader.ts'
import { intercepted } from '../support/intercepted.ts'
import { upTo, wait } from '../support/pipelines.ts'

const refuse = () => Promise.reject(Object.assign(new Error('down'), { code: 'ECONNREFUSED' }))
const hang = () => new Promise(() => {})

function scene(play) {
  return marbles(
    async () => {
      const store = { requests: 0, writes: 0, reports: 0, settings: 0, isWritable: true }
      const count = (send) => {
        store.requests += 1
        return send()
      }
      const enqueue = async (send, [{ ttlMs }]) => {
        store.writes += 1
        if (ttlMs === 1) store.reports += 1
        if (!store.isWritable) throw new BackendUnavailableError('no route')
        return count(send)
      }
      const settings = (send) => {
        store.settings += 1
        return count(send)
      }
      const backend = intercepted({ settings, claim: count, stats: count, enqueue })
      const stop = new AbortController()
      const start = ({ name = 'jobs', handler = () => {}, settings = {}, ...options } = {}) => {
        const queue = new Queue(name, { backend, ...settings, onWarning() {} })
        void queue.runWorker(handler, { concurrency: 4, handleSignals: false, signal: stop.signal, ...options })
        return queue
      }
      const startOthers = (options) => upTo(19).map((n) => start({ name: `other-${n}`, ...options }))
      const feed = async (queue, everyMs, count = 1) => {
        for (; !stop.signal.aborted; await wait(everyMs))
          await queue.enqueueAll(upTo(count).map((payload) => ({ payload })))
      }
      const read = () => readPipelines(backend, 'jobs')
      await play({ backend, signal: stop.signal, store, start, startOthers, feed, read }).finally(() => stop.abort())
    },
    { maxFrames: 3_600_000 },
  )
}

it('twenty idle queues send at most 100 requests a minute, and their workers stay visible', () =>
  scene(async ({ store, start, read }) => {
    start()
    for (const n of upTo(19)) start({ name: `other-${n}` })
    await wait(6_000)
    store.requests = 0
    for (const _ of upTo(180)) {
      await wait(1_000)
      expect(await read()).toMatchObject([{ workers: 1 }])
    }
    expect(store.requests / 3).toBeLessThanOrEqual(100)
  }))

it('the next report shows the work of a worker that was idle, and the report after it shows the end', () =>
  scene(async ({ start, read }) => {
    const queue = start()
    await wait(21_000)
    await queue.enqueue(1)
    for (const succeeded of [1, 0]) {
      await wait(5_000)
      expect((await read())[0].details[1]).toMatchObject({ succeeded })
    }
  }))

it.each([
  ['whose call hangs', { handler: hang }],
  ['in an outage', { handler: refuse }],
  ['with its own reportEveryMs', { reportEveryMs: 5_000 }],
])('a worker %s publishes each report', (_, options) =>
  scene(async ({ store, start }) => {
    await start(options).enqueue(1)
    await wait(121_000)
    expect(store.writes).toBe(1 + 24)
  }),
)

it('an idle report outlasts two lost writes, expires after 75 s, and returns with the store', () =>
  scene(async ({ store, start, read }) => {
    start()
    await wait(6_000)
    store.isWritable = false
    await wait(73_000)
    expect(await read()).toHaveLength(1)
    await wait(2_000)
    expect(await read()).toEqual([])
    store.isWritable = true
    await wait(5_000)
    expect(await read()).toHaveLength(1)
  }))

describe('a worker with twenty queues', () => {
  it('writes one report a minute for each queue at one job a second, and sends their settings only once', () =>
    scene(async ({ store, start, startOthers, feed }) => {
      for (const queue of [start(), ...startOthers()]) void feed(queue, 20_000)
      await wait(6_000)
      Object.assign(store, { reports: 0, settings: 0 })
      await wait(180_000)
      expect(store).toMatchObject({ reports: 3 * 20, settings: 0 })
    }))

  it('writes no more reports if it merges those queues', () =>
    scene(async ({ backend, signal, store, feed }) => {
      const queues = upTo(20).map((n) => new Queue(`queue-${n}`, { backend }))
      const flow = merge(queues.map((queue) => queue.source())).pipe(mergeMap(() => wait(20), 4))
      void runWorker(flow, { signal, handleSignals: false })
      void feed(queues[0], 1_000)
      await wait(186_000)
      expect(store.reports).toBe(4 * 20)
    }))

  it('stays visible, with the rate of its whole rest', () =>
    scene(async ({ start, startOthers, feed, read }) => {
      startOthers()
      const queue = start()
      // No job falls into the five seconds before a write.
      await wait(11_000)
      void feed(queue, 20_000)
      await wait(55_000)
      for (const _ of upTo(130)) {
        expect(await read()).toMatchObject([{ workers: 1, steps: [{}, { perSecond: expect.closeTo(0.05, 6) }] }])
        await wait(1_000)
      }
    }))

  it.each([
    ['whose lanes are busy', { handler: () => wait(500) }, 1],
    ['with many quick calls', {}, 5],
    ['with one call that hangs among many lanes', { handler: hang, concurrency: 1_000 }, 1],
    ['whose calls fail', { handler: () => Promise.reject(new Error('bad')) }, 1],
    ['in an outage', { handler: refuse }, 1],
    ['in a cooldown', { handler: () => Promise.reject(new RetryAfter(600_000)) }, 1],
    ['with its own reportEveryMs', { reportEveryMs: 5_000 }, 1],
  ])('ends the rest of a pipeline %s, and publishes each of its reports', (_, options, perSecond) =>
    scene(async ({ store, start, startOthers, feed }) => {
      startOthers()
      const queue = start(options)
      await wait(10_100)
      void feed(queue, 1_000, perSecond)
      for (const _ of upTo(8)) {
        store.reports = 0
        await wait(5_000)
        expect(store.reports).toBe(1)
      }
    }),
  )

  it('shows a single failure in the next report, and also the first success after it', () =>
    scene(async ({ start, startOthers, read }) => {
      startOthers()
      const queue = start({
        settings: { maxDeliveries: 1 },
        handler: ({ payload }) => payload === 'good' || Promise.reject(new Error('bad')),
      })
      await wait(11_000)
      await queue.enqueue('bad')
      await wait(5_000)
      expect((await read())[0].details[0]).toMatchObject({ failed: 1, failedInARow: 1 })
      await wait(10_000)
      await queue.enqueue('good')
      await wait(5_000)
      expect((await read())[0].details[0]).toMatchObject({ succeeded: 1, failedInARow: 0 })
    }))

  it('lets a diagnosis name a broken worker beside it', () =>
    scene(async ({ start, startOthers, feed, read }) => {
      startOthers()
      // Of each two messages, the healthy worker takes one.
      const queue = start({ settings: { maxDeliveries: 1 }, concurrency: 1, handler: () => wait(10) })
      start({ settings: { consumer: 'broken' }, handler: () => Promise.reject(new Error('no disk')) })
      await wait(11_000)
      void feed(queue, 20_000, 2)
      await wait(480_000)
      for (const _ of upTo(12)) {
        await wait(5_000)
        expect((await read())[0].brokenWorkers).toMatchObject([{ name: 'broken' }])
      }
    }))

  it('publishes each report of its last queue, once it has stopped the others', () =>
    scene(async ({ store, start, startOthers, feed }) => {
      const others = new AbortController()
      startOthers({ signal: others.signal })
      void feed(start(), 1_000)
      await wait(11_000)
      others.abort()
      await wait(5_000)
      store.reports = 0
      await wait(30_000)
      expect(store.reports).toBe(6)
    }))

  it('vanishes within 75 s of its last write', () =>
    scene(async ({ store, start, startOthers, read }) => {
      startOthers()
      await start().enqueue(1)
      await wait(6_000)
      store.isWritable = false
      await wait(73_000)
      expect(await read()).toHaveLength(1)
      await wait(2_000)
      expect(await read()).toEqual([])
    }))
})

it('a worker whose record has expired gives the queue of the reports its settings again', () =>
  scene(async ({ backend, store, start }) => {
    start({ reportEveryMs: 5_000 })
    await wait(6_000)
    store.isWritable = false
    await wait(20_000)
    expect(await onDriver(backend, '@flow-reports/jobs', (driver) => driver.remove())).toBe(true)
    Object.assign(store, { isWritable: true, settings: 0 })
    await wait(10_000)
    expect(store.settings).toBe(1)
  }))
