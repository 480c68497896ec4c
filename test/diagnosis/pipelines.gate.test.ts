/** Workers publish their reports, and the diagnosis reads them, in virtual time. */
import {
  batch,
  bulkhead,
  consume,
  drawReport,
  flatMapPayload,
  mapBatch,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  runWorker,
} from 'millrace'
import { brokerSource } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { readPipelines } from '../../src/diagnosis/pipelines.ts'
import { onDriver } from '../../src/diagnosis/store/reader.ts'
import { frames } from '../support/marbles/handlers.ts'

const REPORTS = '@flow-reports/jobs'
const SILENT = { publishReports: false }

function scene(options, play) {
  return marbles(
    async () => {
      const backend = faultyBackend(memoryBackend())
      const warnings: string[] = []
      const queue = new Queue('jobs', { backend, onWarning: ({ message }) => warnings.push(message), ...options })
      const stop = new AbortController()
      const { signal } = stop
      const work = ({ source = queue.source(), handler = () => frames(500), ...more } = {}) =>
        consume(source, handler, { name: 'save', concurrency: 2, publishReports: true, signal, graceMs: 0, ...more })
      const send = (count, key) => queue.enqueueAll(range(count).map((payload) => ({ payload, key })))
      const flood = async (key) => {
        while (!signal.aborted) await send(5, key).then(() => frames(250))
      }
      const read = () => readPipelines(backend, 'jobs')
      const find = async (code) => (await queue.diagnose()).find((each) => each.code === code)
      await play({ backend, queue, warnings, stop, work, send, flood, read, find }).finally(() => stop.abort())
    },
    { maxFrames: 3_600_000 },
  )
}

describe('publishReports', () => {
  it('adds up the workers of each version, and still calls onReport', () =>
    scene({}, async ({ work, send, read }) => {
      const reports: unknown[] = []
      await send(500)
      work({ onReport: (report) => reports.push(report) })
      work({ concurrency: 3 })
      await frames(100)
      work({ name: 'store' })
      await frames(21_000)
      expect(await read()).toMatchObject([
        { workers: 2, bottleneckIndex: 1, steps: [{ name: 'jobs' }, { name: 'save', lanes: 5, perSecond: 10 }] },
        { workers: 1, steps: [{ name: 'jobs' }, { name: 'store', lanes: 2 }] },
      ])
      expect(reports).toHaveLength(4)
    }))

  it('names a stage without a name after its function, while onReport keeps the name of the operator', () =>
    scene({}, async ({ queue, work, send, read }) => {
      const enrich = () => frames(900)
      const embed = (rows) => rows
      const source = pipe(
        queue.source(),
        mapPayload(enrich, { concurrency: 1 }),
        mapPayload(enrich, { concurrency: 8, name: 'score' }),
        mapPayload(() => 1, { concurrency: 1 }),
        batch({ size: 2, withinMs: 100 }),
        mapBatch(embed, { concurrency: 1 }),
      )
      const reported = new Set<string>()
      await send(50)
      work({ source, onReport: ({ steps }) => reported.add(steps[1].name) })
      await frames(11_000)
      const [{ steps, bottleneck }] = await read()
      expect(steps.map(({ name }) => name)).toEqual(['jobs', 'enrich', 'score', 'mapPayload', 'embed', 'save'])
      expect(bottleneck.sentence).toContain('"enrich"')
      expect([...reported]).toEqual(['mapPayload'])
    }))

  it.each([
    ['bulkhead', () => bulkhead({ concurrency: 1 })],
    ['oneAtATime', () => oneAtATime()],
    ['rateLimit', () => rateLimit({ limit: 1, perMs: 8_000, by: ({ key }) => key })],
  ])('names the five keys with the most messages that wait in the %s of any worker', (name, operator) =>
    scene({}, async ({ queue, work, send, read }) => {
      const shared = operator()
      for (const _ of range(2))
        work({ source: pipe(queue.source(), shared), concurrency: 30, handler: () => frames(8_000) })
      for (const [key, count] of Object.entries({ a: 2, b: 12, c: 4, d: 6, e: 8, f: 10 })) await send(count, key)
      await frames(6_000)
      expect(drawReport((await read())[0])).toContain(
        `Keys that wait in ${name}: "b" (11), "f" (9), "e" (7), "d" (5), "c" (3)\n`,
      )
      await frames(100_000)
      expect(drawReport((await read())[0])).not.toContain('Keys that wait')
    }),
  )

  it.each([
    [undefined, 1],
    [false, 0],
  ])(
    'is %s under runWorker, which then stores %i report, although a second source is a broker',
    (publishReports, count) =>
      scene({}, async ({ queue, stop, read }) => {
        const mail = brokerSource('mail', { receive: () => [], ack() {}, release() {}, extend() {} })
        const flow = pipe(
          merge([queue.source(), mail]),
          mergeMap(() => {}, 2),
        )
        const running = runWorker(flow, { publishReports, signal: stop.signal })
        await frames(6_000)
        expect(await read()).toHaveLength(count)
        stop.abort()
        await running
      }),
  )

  it('names the step in which the parts of one key wait, although the queue is empty', () =>
    scene({ perKey: {} }, async ({ queue, work, send, read }) => {
      await send(1, 'large')
      for (const _ of range(2))
        work({
          source: pipe(
            queue.source(),
            flatMapPayload(() => range(500)),
          ),
          concurrency: 8,
          isolateKeys: true,
        })
      await frames(11_000)
      const { sentence, change } = (await read())[0].bottleneck
      expect(sentence).toBe('The key "large" has used up its share of the lanes of "save".')
      expect(change).toEqual({ kind: 'more-lanes', steps: [2] })
    }))

  it('stores nothing without the option, and neither does a reader', () =>
    scene({}, async ({ backend, queue, work, send, read }) => {
      await send(100)
      work({ publishReports: undefined, onReport: () => {} })
      await frames(6_000)
      await queue.diagnose()
      expect([await read(), await backend.queues()]).toEqual([[], ['jobs']])
    }))

  it('reaches each queue of a merge, and leaves nothing after a stop', () =>
    scene({}, async ({ backend, queue, stop, work, read }) => {
      work({ source: merge([queue.source(), new Queue('other', { backend }).source()]) })
      await frames(6_000)
      expect([...(await read()), ...(await readPipelines(backend, 'other'))]).toHaveLength(2)
      stop.abort()
      await frames(1)
      expect(await read()).toEqual([])
      await frames(700_000)
      expect(await backend.queues()).toEqual(['jobs', 'other'])
    }))

  it('lets the last worker remove the records, if the store has no ephemeral queues', () =>
    scene({}, async ({ backend, stop, work, read }) => {
      const plain = { ...backend, features: { ...backend.features, ephemeral: false } }
      const [queue, first] = [new Queue('jobs', { backend: plain }), new AbortController()]
      for (const { signal } of [first, stop]) work({ source: queue.source(), signal })
      await frames(6_000)
      first.abort()
      await frames(1)
      expect(await read()).toMatchObject([{ workers: 1 }])
      stop.abort()
      await frames(1)
      expect(await backend.queues()).toEqual(['jobs'])
    }))

  it('warns of failed writes, lets the record expire, and recovers', () =>
    scene({}, async ({ backend, warnings, work, read }) => {
      work({ reportEveryMs: 5_000 })
      await frames(6_000)
      const fault = backend.inject({ verb: 'enqueue', kind: 'fail-request', times: 100, error: new Error('full') })
      await frames(10_000)
      expect(await read()).toHaveLength(1)
      await frames(5_000)
      expect([await read(), warnings]).toEqual([[], [expect.stringContaining('could not be published')]])
      fault.remove()
      await frames(5_000)
      expect(await read()).toHaveLength(1)
    }))

  it('delays neither the work nor the stop while a write hangs', () =>
    scene({}, async ({ backend, stop, work, send }) => {
      await send(80)
      backend.inject({ verb: 'enqueue', kind: 'drop-request', times: 100 })
      const working = work()
      await frames(20_001)
      stop.abort()
      expect(await Promise.race([working, frames(1)])).toMatchObject({ acked: 80 })
      expect(backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(2)
    }))

  it('skips damaged records', () =>
    scene({}, async ({ backend, work, read }) => {
      work()
      await frames(6_000)
      const before = await read()
      const { items } = await onDriver(backend, REPORTS, (driver) => driver.list('delayed', { limit: 1 }))
      const good = JSON.parse(Buffer.from(items[0].bytes).toString())
      const spoil = (part) => (change) => ({ ...good, [part]: good[part].map((each) => ({ ...each, ...change })) })
      const damaged = [
        ...[null, 'text', {}, { ...good, steps: [] }, { ...good, details: [] }, { ...good, ms: '1' }],
        ...[{ name: 1 }, { kind: 'new' }, { lanes: null }, { perSecond: 1e308 }].map(spoil('steps')),
        ...[{ feeds: [9] }, { lastError: {} }, { blocking: { key: 1 } }, { limits: 1 }].map(spoil('details')),
      ]
      await new Queue(REPORTS, { backend }).enqueueAll(damaged.map((payload) => ({ payload, delayMs: 1_000 })))
      expect(await read()).toEqual(before)
    }))

  it('is refused where no page would show it', () =>
    scene({}, async ({ backend, queue, work, send }) => {
      const source = brokerSource('mail', { receive: () => [], ack() {}, release() {}, extend() {} })
      await expect(work({ source })).rejects.toThrow('the broker of "mail" cannot store reports')
      await send(3)
      await expect(work({ source: merge([queue.source(), source]) })).rejects.toThrow('cannot store reports')
      await frames(1_000)
      expect(await queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
      const workflow = new Workflow('order', { backend })
      await expect(workflow.work(async () => {}, { publishReports: true })).rejects.toThrow('for a workflow')
      await expect(work({ publishReports: 'yes' })).rejects.toThrow('publishReports')
    }))
})

describe('the remedy of a backlog', () => {
  it('is more workers if a step lacks lanes', () =>
    scene({}, async ({ work, flood, find }) => {
      work()
      void flood()
      await frames(20_000)
      expect((await find('falling-behind')).remedy.text).toMatch(/^Start more workers.*"save" is the slowest/)
      expect((await find('falling-behind')).sentence).toMatch(/1 worker is at work, and [56] would keep up/)
    }))

  it.each(['falling-behind', 'catching-up', 'nearly-full'])('names the rateLimit in %s', (code) =>
    scene(code === 'nearly-full' ? { limits: { maxLength: 500 } } : {}, async ({ queue, work, send, flood, find }) => {
      await send(500)
      work({ source: pipe(queue.source(), rateLimit({ name: 'quota', limit: 2, perMs: 1_000 })), concurrency: 8 })
      if (code === 'falling-behind') void flood()
      await frames(15_000)
      const { sentence, remedy } = await find(code)
      expect(remedy.text).toContain('"quota" holds messages back')
      expect(sentence + remedy.text).not.toMatch(/start more|would keep up/i)
    }),
  )

  it('is still a new worker if only the report of the last one is left', () =>
    scene({}, async ({ backend, queue, stop, work, send, find }) => {
      await send(500)
      const working = work({ source: pipe(queue.source(), rateLimit({ name: 'quota', limit: 2, perMs: 1_000 })) })
      await frames(11_000)
      const { items } = await onDriver(backend, REPORTS, (driver) => driver.list('delayed', { limit: 1 }))
      stop.abort()
      await working
      await frames(100)
      const report = JSON.parse(Buffer.from(items[0].bytes).toString())
      await new Queue(REPORTS, { backend }).enqueue(report, { delayMs: 15_000 })
      expect((await find('no-consumer')).remedy.text).toMatch(/^Start a worker.*"quota" holds messages back/)
    }))

  it('names the ordered key that has the backlog, without reports', () =>
    scene({ perKey: { concurrency: 1 } }, async ({ work, send, flood, find }) => {
      work({ ...SILENT, concurrency: 8 })
      void flood('acme')
      await frames(20_000)
      await send(20, 'ben')
      expect((await find('falling-behind')).remedy.text).toMatch(/^Key "acme" has 96 % .* will not help/)
    }))

  it('names cooldowns that come and go, without reports', () =>
    scene({}, async ({ work, flood, find }) => {
      let calls = 0
      work({
        ...SILENT,
        concurrency: 1,
        handler: () => (++calls % 5 ? frames(100) : Promise.reject(new RetryAfter(600))),
      })
      void flood()
      await frames(20_200)
      expect((await find('falling-behind')).remedy.text).toContain('Get a higher quota')
    }))

  it('names the rate of the queue, without reports', () =>
    scene({ rate: { limit: 2, perMs: 1_000 }, limits: { maxLength: 500 } }, async ({ work, send, find }) => {
      await send(500)
      work(SILENT)
      await frames(5_100)
      expect((await find('nearly-full')).remedy.text).toMatch(/^The queue is running at its rate limit/)
    }))
})

it.each([
  [4, 0, 'ago. All of them have the key "acme". Most'],
  [40, 2, 'ago. 23 of the latest 25 have the key "acme". Most'],
  [5, 5, 'ago. Most'],
])('says whose letters are dead, with %i of one key and %i of another', (ofAcme, ofBen, words) =>
  scene({ maxDeliveries: 1 }, async ({ work, send, find }) => {
    await send(ofAcme, 'acme')
    await send(ofBen, 'ben')
    work({ ...SILENT, handler: () => Promise.reject(new Error('HTTP 500')) })
    await frames(5_000)
    expect((await find('failing')).sentence).toContain(words)
  }),
)

describe('a merge', () => {
  /** Keeps one slow handler busy with the first of these queues. */
  const merging = (width, play) =>
    scene({}, async ({ backend, warnings, work, read }) => {
      const onWarning = ({ message }) => warnings.push(message)
      const names = ['jobs', ...range(width - 1).map((index) => `other-${index}`)]
      const queues = names.map((name) => new Queue(name, { backend, onWarning }))
      await queues[0].enqueueAll(range(200).map((payload) => ({ payload })))
      work({ source: merge(queues.map((each) => each.source())), reportEveryMs: 5_000 })
      await frames(11_000)
      await play({ backend, warnings, read })
    })

  it('of eight queues shows all its sources', () =>
    merging(8, async ({ read }) => expect((await read())[0].steps).toHaveLength(9)))

  it('of many queues shows each queue only its own steps, and names the slow handler', () =>
    merging(40, async ({ backend }) => {
      for (const name of ['jobs', 'other-7']) {
        const [{ steps, details, bottleneck }] = await readPipelines(backend, name)
        expect(steps.map((step) => step.name)).toEqual([name, 'save'])
        expect(details.map(({ feeds }) => feeds)).toEqual([[1], []])
        expect(bottleneck).toMatchObject({ kind: 'step', step: { name: 'save' } })
      }
    }))

  it.each([
    ['refuses its reports', { verb: 'enqueue', error: new Error('full') }, 'could not be published'],
    ['is away', { verb: '*' }, 'cannot be reached'],
  ])('warns once when the store %s', (_, fault, words) =>
    merging(40, async ({ backend, warnings }) => {
      const injected = backend.inject({ kind: 'fail-request', times: 100_000, ...fault })
      await frames(15_000)
      injected.remove()
      await frames(5_000)
      expect(warnings).toEqual([expect.stringContaining(words)])
    }),
  )
})
