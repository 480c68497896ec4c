import {
  batch,
  type ConsumeOptions,
  consume,
  type Delivery,
  drain,
  LimitError,
  mergeMap,
  PayloadError,
  PipelineError,
  pipe,
  retryInPlace,
  UnsupportedError,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import * as rx from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { block, onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue, queueOn } from '../../support/queues.ts'

aroundEach(onFakeClock)

/** One message, and a handler that takes 10 ms for each of its three pages. */
async function setUp(options = {}) {
  const { queue } = memoryQueue(options)
  await queue.enqueue('file', { id: 'a' })
  const done: number[] = []
  async function* pages({ cursor = 0 }: Delivery<string>) {
    for (let page = cursor; page < 3; page += 1) {
      await pass(10)
      done.push(page)
      yield page < 2 ? page + 1 : null
    }
    return 'imported'
  }
  function workFor(ms: number, handler: (delivery: Delivery<string>) => unknown, more?: ConsumeOptions) {
    const stop = new AbortController()
    void pass(ms).then(() => stop.abort())
    return queue.work(handler, { resumable: true, signal: stop.signal, ...more })
  }
  return { queue, done, pages, workFor }
}

describe.each([
  ['without middleware', {}],
  ['inside middleware', { middleware: [{ work: (_, next) => next() }] }],
])('a resumable generator %s', (_, options) => {
  it('stops at its next cursor, goes on from there, and has its return value as the result', async () => {
    const { queue, done, pages, workFor } = await setUp(options)
    const elapsed = stopwatch()
    expect(await workFor(15, pages)).toMatchObject({ released: 1 })
    expect(elapsed()).toBe(20)
    expect(await queue.explain('a')).toMatchObject({ state: 'ready', attempt: 1, cursor: 2 })
    await workFor(100, pages, { storeResult: true })
    expect(done).toEqual([0, 1, 2])
    expect(await queue.outcome('a')).toMatchObject({ state: 'done', result: 'imported' })
  })

  it('ends its work if the stop comes during a last page that names no cursor', async () => {
    const { pages, workFor } = await setUp(options)
    expect(await workFor(25, pages)).toMatchObject({ acked: 1, released: 0 })
  })

  it("stores no cursor after the abort with afterAbort: 'discard'", async () => {
    const { queue, pages, workFor } = await setUp(options)
    await workFor(15, pages, { afterAbort: 'discard' })
    expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 1 })
  })

  it('fails at timeoutMs, and keeps its cursor', async () => {
    const { queue, pages, workFor } = await setUp(options)
    await workFor(100, pages, { timeoutMs: 15, onFailure() {} })
    expect(await queue.explain('a')).toMatchObject({ state: 'delayed', attempt: 2, cursor: 2 })
  })
})

it('a generator whose signal has ended its loop has not done its work', async () => {
  const { queue, workFor } = await setUp()
  await workFor(15, async function* ({ signal }) {
    for (let page = 1; !signal.aborted; await pass(10)) yield page++
  })
  expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 2 })
})

it('a plain handler that outlasts its grace leaves the cursor that it had by then', async () => {
  const { queue, workFor } = await setUp()
  const work = async ({ advance }: Delivery<string>) => {
    for (const cursor of ['in time', 'too late']) await pass(10).then(() => advance(cursor))
  }
  await workFor(5, work, { resumable: false, graceMs: 10 })
  await pass(1_000)
  expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 'in time' })
})

it('an Observable advances by its values', async () => {
  const { queue, workFor } = await setUp()
  await workFor(35, () => rx.interval(10))
  expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 2 })
})

it('a generator that awaits no I/O lets a stop in', async () => {
  const { queue } = await setUp()
  const stop = new AbortController()
  function* busy() {
    setImmediate(() => stop.abort())
    for (let row = 1; row < 100; row += 1) {
      block(10)
      yield row
    }
  }
  await queue.work(busy, { resumable: true, signal: stop.signal })
  expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 10 })
})

it('each cursor begins maxLeaseMs anew', async () => {
  const { queue } = await setUp()
  async function* slow() {
    for (let page = 0; page < 20; page += 1) yield await pass(500).then(() => page)
  }
  const source = queue.source({ leaseMs: 600, maxLeaseMs: 1_000, until: 'empty' })
  expect(await consume(source, slow, { resumable: true })).toMatchObject({ acked: 1, lost: 0 })
})

it('a retry in place goes on from the cursor, and mergeMap emits the cursors', async () => {
  const { queue } = await setUp({ onWarning() {} })
  async function* flaky({ cursor = 0 }: Delivery<string>) {
    yield cursor + 1
    if (cursor < 2) throw new Error('flaky')
  }
  const flow = pipe(
    queue.source({ until: 'empty' }),
    retryInPlace({ times: 2 }),
    mergeMap(flaky, 1, { resumable: true }),
  )
  expect(await rx.lastValueFrom(flow.pipe(rx.toArray()))).toEqual([1, 2, 3])
})

it.each([
  ['a Date', { since: new Date(0) }, PayloadError, 'cursor.since'],
  ['NaN', Number.NaN, PayloadError, 'cursor'],
  ['too large', 'x'.repeat(65_535), LimitError, 'maxCursorBytes'],
])('a cursor that is %s fails the attempt and closes the generator', async (_, bad, type, name) => {
  const { queue, workFor } = await setUp()
  const seen: unknown[] = []
  async function* work() {
    try {
      yield* ['good', bad, 'never']
    } finally {
      seen.push('closed')
    }
  }
  await workFor(10, work, { onFailure: ({ error }) => void seen.push(error) })
  expect(seen).toEqual(['closed', expect.any(type)])
  const lastError = expect.stringContaining(name)
  expect(await queue.explain('a')).toMatchObject({ state: 'delayed', cursor: 'good', lastError })
})

it('a batch cannot be resumable, and its messages lose no attempt', async () => {
  const { queue } = await setUp()
  const flow = pipe(
    queue.source(),
    batch({ size: 2, withinMs: 1 }),
    mergeMap(() => {}, 1, { resumable: true }),
  )
  await expect(drain(flow)).rejects.toThrow(PipelineError)
  expect(await queue.explain('a')).toMatchObject({ state: 'ready', attempt: 1 })
})

it('a flow on a backend without cursors fails before its handler runs', async () => {
  const backend = memoryBackend()
  const queue = queueOn(Object.assign(backend, { features: { ...backend.features, cursors: false } }))
  await queue.enqueue('a')
  await expect(consume(queue.source(), () => {}, { resumable: true })).rejects.toThrow(UnsupportedError)
  await expectStats(queue, { ready: 1 })
})
