/** An idle worker publishes its report rarely, and stays visible. */
import { BackendUnavailableError, Queue } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { readPipelines } from '../../src/diagnosis/pipelines.js'
import { intercepted } from '../support/intercepted.js'
import { upTo, wait } from '../support/pipelines.js'

function scene(play) {
  return marbles(
    async () => {
      const store = { requests: 0, writes: 0, isWritable: true }
      const count = (send) => {
        store.requests += 1
        return send()
      }
      const enqueue = async (send) => {
        store.writes += 1
        if (!store.isWritable) throw new BackendUnavailableError('no route')
        return count(send)
      }
      const backend = intercepted({ settings: count, claim: count, stats: count, enqueue })
      const stop = new AbortController()
      const start = ({ name = 'jobs', handler = () => {}, ...options } = {}) => {
        const queue = new Queue(name, { backend, onWarning() {} })
        void queue.runWorker(handler, { concurrency: 4, handleSignals: false, signal: stop.signal, ...options })
        return queue
      }
      await play({ store, start, read: () => readPipelines(backend, 'jobs') }).finally(() => stop.abort())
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
  ['whose call hangs', { handler: () => new Promise(() => {}) }],
  ['in an outage', { handler: () => Promise.reject(Object.assign(new Error('down'), { code: 'ECONNREFUSED' })) }],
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
