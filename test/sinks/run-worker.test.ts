import { InvalidOptionError, mapPayload, mergeMap, Outage, outlastOutages, pipe, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Task } from 'millrace/workflow'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../support/pipelines.ts'
import { HANGS, tenants } from '../support/shares/kit.ts'

const now = () => rx.asyncScheduler.now()
const MINUTES = { maxFrames: 200_000 }
const never = () => new Promise(() => {})
const listeners = () => [process.listenerCount('SIGTERM'), process.listenerCount('SIGINT')]
/** Calls only the worker's listener, because the test runner has its own. */
const terminate = () => process.listeners('SIGTERM').at(-1)?.('SIGTERM')

describe('a shutdown', () => {
  it('stops all workers within ten seconds, although their handlers ignore the signal, and leaves no listener', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const before = listeners()
      const workers = [
        queue.runWorker(never),
        runWorker(pipe(queue.source(), mergeMap(never, 1)), { signal: new AbortController().signal }),
      ]
      await wait(1_000)
      expect(listeners()).toEqual(before.map((count) => count + 1))
      terminate()
      expect((await queue.runWorker(never)).stopped).toBe(true)
      await Promise.all(workers)
      expect([now(), listeners()]).toEqual([8_000, before])
      expect(await queue.stats()).toMatchObject({ ready: 2, claimed: 0 })
      expect(await queue.runWorker(() => {}, { signal: stopAt(10) })).toMatchObject({ acked: 2 })
    }))

  it('the signal of one worker stops no other, which still hears SIGTERM', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0)
      const other = queue.runWorker(() => {})
      await queue.runWorker(() => {}, { signal: stopAt(10) })
      await queue.enqueue(1)
      await wait(10)
      terminate()
      expect(await other).toMatchObject({ acked: 1 })
    }))

  it('a flow that fails leaves no listener, and handleSignals: false adds none', async () => {
    const before = listeners()
    await expect(runWorker(rx.throwError(() => new Error('broken')))).rejects.toThrow('broken')
    const running = runWorker(rx.EMPTY, { handleSignals: false })
    expect(listeners()).toEqual(before)
    await running
  })

  it.each([
    [{ drainMs: 20_000 }, {}, 22_000],
    [{ drainMs: 20_000, graceMs: 50 }, { drainMs: 100 }, 150],
  ])('the bounds %o of the source and %o of the sink take %i ms', (ofSource, ofSink, ms) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      await runWorker(pipe(queue.source(ofSource), mergeMap(never, 1)), { ...ofSink, signal: stopAt(10) })
      expect(now()).toBe(10 + ms)
    }),
  )
})

describe('an outage of two minutes', () => {
  const save = () => (now() < 120_000 ? Promise.reject(new Outage('closed')) : undefined)

  it.each([
    [undefined, 0],
    [false, 1],
    [{ maxMs: 1_000 }, 1],
  ])('with outlastOutages: %o makes %i dead letters', (option, dead) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 5 })
      await queue.runWorker(save, { ...quiet, outlastOutages: option, signal: stopAt(160_000) })
      expect(await queue.stats()).toMatchObject({ dead, ready: 0, delayed: 0 })
    }, MINUTES),
  )

  it("the flow's own outlastOutages counts, also for a stage upstream of that operator", () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = pipe(
        queue.source({ until: 'idle' }),
        mapPayload(save, {}),
        outlastOutages({ maxMs: 1_000 }),
        mergeMap(() => {}, 1),
      )
      await runWorker(flow, quiet)
      expect(await queue.stats()).toMatchObject({ dead: 1 })
    }))
})

it.each([
  [undefined, 1],
  [false, 0],
])('with isolateKeys: %s, %i message passes a key that hangs', (isolateKeys, acked) =>
  marbles(async (helpers) => {
    const { queue, call, send } = await tenants(helpers, { anna: HANGS })
    await send('anna', 10)
    void send('ben', 1, 100)
    expect(await queue.runWorker(call, { isolateKeys, signal: stopAt(500) })).toMatchObject({ acked })
  }),
)

describe('a missing setting', () => {
  it.each([
    ['timeoutMs', { perKey: {} }, { name: 'send' }, [/"send" for message .* has run for 60 s.*timeoutMs/]],
    ['timeoutMs without reports', { perKey: {} }, { publishReports: false }, [/timeoutMs/]],
    ['nothing if that is set', {}, { timeoutMs: 300_000 }, []],
  ])('the worker names %s, once', (_, settings, options, expected) =>
    marbles(async ({ testQueue }) => {
      const warnings: string[] = []
      const queue = testQueue('', undefined, { ...settings, onWarning: ({ message }) => warnings.push(message) })
      await queue.enqueue('a', { key: 'anna' })
      void wait(70_000).then(() => queue.enqueue('b', { key: 'ben' }))
      await queue.runWorker(() => wait(150_000), { ...options, signal: stopAt(151_000) })
      expect(warnings).toEqual(expected.map((pattern) => expect.stringMatching(pattern)))
    }, MINUTES),
  )

  it.each([
    [{}, '24 hours'],
    [{ maxLeaseMs: 600_000 }, '600 s'],
  ])(
    'the warning about a hanging call names its function, its message, and how long it keeps its slot (%o)',
    (options, limit) =>
      marbles(async ({ testQueue }) => {
        const warnings: string[] = []
        const queue = testQueue('', undefined, { onWarning: ({ message }) => warnings.push(message) })
        await queue.enqueueAll(['quick', 'hanging', 'later'].map((id) => ({ id, payload: id })))
        const sendMail = ({ id }) => wait(id === 'hanging' ? 100_000 : 10)
        await queue.runWorker(sendMail, { ...options, concurrency: 2, signal: stopAt(101_000) })
        expect(warnings).toEqual([expect.stringMatching(`"sendMail" for message "hanging".*slot for ${limit}`)])
      }, MINUTES),
  )
})

it('only the first warning about a failure advises onFailure', () =>
  marbles(async ({ testQueue }) => {
    const warnings: string[] = []
    const queue = testQueue('', undefined, { onWarning: ({ message }) => warnings.push(message) })
    await queue.enqueue('a')
    const retry = { attempts: 3, delayMs: 61_000 }
    await queue.runWorker(() => Promise.reject(new Error('boom')), { retry, signal: stopAt(125_000) })
    expect(warnings.map((text) => text.includes('pass onFailure'))).toEqual([true, false, false])
  }, MINUTES))

it.each([
  [undefined, 0],
  [false, 1],
])(
  'with advanceResetsAttempts: %s, a job that advances between eight failures makes %i dead letters',
  (advanceResetsAttempts, dead) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { advanceResetsAttempts, maxDeliveries: 5 })
      async function* job({ cursor = 0 }) {
        yield cursor + 1
        if (cursor < 8) throw new Error('passing')
      }
      const { acked } = await queue.runWorker(job, { ...quiet, resumable: true, signal: stopAt(30_000) })
      expect([acked, (await queue.stats()).dead]).toEqual([1 - dead, dead])
    }),
)

it('a Task stores the result of its handler', async () => {
  await using task = new Task<number, number>('double', { backend: memoryBackend() })
  const stop = new AbortController()
  await task.enqueue(21, { id: 'a' })
  const running = task.runWorker(({ payload }) => 2 * payload, { signal: stop.signal })
  expect(await task.outcome('a')).toMatchObject({ result: 42 })
  stop.abort()
  await running
})

it.each([{ handleSignals: 'no' }, { isolateKeys: 1 }, { outlastOutages: { maxMs: 0 } }, { concurrency: 8 }])(
  'refuses %o, and names the field',
  async (options) => {
    const error = await runWorker(rx.EMPTY, options).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(InvalidOptionError)
    expect(error.message).toContain(`runWorker.${Object.keys(options)}`)
  },
)
