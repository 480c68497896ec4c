/** Stages together with requests, workflows, middleware, traces, brokers and crashes. */

import { SpanStatusCode } from '@opentelemetry/api'
import { abortable } from 'abort-controller-x'
import {
  batch,
  broadcast,
  concatMap,
  drain,
  flatMapPayload,
  handle,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  Queue,
  run,
} from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { marbles } from 'millrace/testing'
import { Task, Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { asyncContext } from '../../support/async-context.ts'
import { backendOfTest } from '../../support/middleware/kit.ts'
import { idOf, inSpan, parentOf, startSdk, tracesOf } from '../../support/otel/sdk.ts'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const double = () => mapPayload((n: number) => 2 * n, { concurrency: 2 })
const split = () => flatMapPayload(upTo)
const answer = () => mergeMap(({ payload }) => wait(5 - payload).then(() => payload), 4)

describe('the reply to a request', () => {
  it.each([
    ['a stage', 2, (source) => pipe(source, double(), answer()), 4],
    ['a split, in the order of its parts', 3, (source) => pipe(source, split(), answer()), [0, 1, 2]],
    ['a split without parts', 0, (source) => pipe(source, split(), answer()), []],
    [
      'a broadcast of a split and a handler without a result',
      2,
      (source) => pipe(source, broadcast([(all) => pipe(all, split(), answer()), concatMap(() => {})])),
      [[0, 1], null],
    ],
  ])('behind %s', (_, payload, flowOf, reply) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('')
      const working = run(flowOf(queue.source()), { signal: stopAt(50) })
      expect(await queue.request(payload, { timeoutMs: 100 })).toEqual(reply)
      await working
    }),
  )

  it('is the error of the part that has failed', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('')
      const refuse = concatMap(() => Promise.reject(new Error('no such row')))
      const working = run(pipe(queue.source(), split(), refuse), { signal: stopAt(50), ...quiet })
      await expect(queue.request(2, { timeoutMs: 100 })).rejects.toThrow(/no such row/)
      await working
    }))
})

it('the step of a workflow gets the results of its parts', async () => {
  const backend = backendOfTest()
  const rows = new Task<number, number[]>('rows', { backend })
  const workflow = new Workflow<number, number[]>('import', { backend })
  const stop = new AbortController()
  const working = [
    run(pipe(rows.source(), split(), double(), answer()), { signal: stop.signal }),
    workflow.work((run, count) => run.step('rows', rows, count), { signal: stop.signal }),
  ]
  expect(await workflow.outcome((await workflow.start(3)).id)).toEqual({ state: 'done', result: [0, 2, 4] })
  stop.abort()
  await Promise.all(working)
})

describe('middleware', () => {
  async function play(middleware, flowOf) {
    const errors: string[] = []
    const queue = new Queue<number>('numbers', { backend: backendOfTest(), middleware: [middleware] })
    await queue.enqueue(2, { id: 'two' })
    const summary = await drain(flowOf(queue.source()), { onFailure: ({ error }) => errors.push(error.message) })
    return { ...summary, errors }
  }

  it('stageWork gives each stage a context, which the next operators do not inherit', async () => {
    const context = asyncContext()
    const seen: unknown[] = []
    const note = (n: number) => seen.push(context.getStore()) && n
    const stages = (source) =>
      pipe(
        source,
        mapPayload(note, { concurrency: 1 }),
        flatMapPayload(async function* (n: number) {
          yield note(n)
          note(n)
        }),
        concatMap(() => note(0)),
      )
    await play(
      { stageWork: ({ stage, deliveries }, next) => context.run(`${stage} ${deliveries[0].id}`, next) },
      stages,
    )
    expect(seen.toSorted()).toEqual(['flatMapPayload two', 'flatMapPayload two', 'mapPayload two', undefined])
  })

  const skipsKnownIds = () => {
    const known = new Set<string>()
    return { work: async ({ deliveries: [{ id }] }, next) => known.has(id) || next().then(() => known.add(id)) }
  }

  it('a work that skips known ids does not take a stage for the end of the message', async () => {
    const save = worker<number>(0)
    expect(await play(skipsKnownIds(), (source) => pipe(source, double(), concatMap(save)))).toMatchObject({ acked: 1 })
    expect(save.done).toEqual([4])
  })

  it.each([
    ['work skips a part', skipsKnownIds(), /did not call next\(\) for a part/],
    ['stageWork skips a stage', { stageWork: async () => 1 }, /did not call next\(\), but flatMapPayload/],
    ['stageWork throws', { stageWork: () => Promise.reject(new Error('not today')) }, /not today/],
  ])('the attempt fails if %s', async (_, middleware, message) => {
    const summary = await play(middleware, (source) =>
      pipe(
        source,
        split(),
        concatMap(() => {}),
      ),
    )
    expect(summary).toMatchObject({ acked: 0, requeued: 1, errors: [expect.stringMatching(message)] })
  })

  it('the error of a stage counts although stageWork catches it', async () => {
    const failing = mapPayload(() => Promise.reject(new Error('down')), { concurrency: 1 })
    const summary = await play({ stageWork: (_, next) => next().catch(() => 1) }, (source) =>
      pipe(
        source,
        failing,
        concatMap(() => {}),
      ),
    )
    expect(summary).toMatchObject({ acked: 0, errors: ['down'] })
  })
})

describe('a trace', () => {
  it('has a span for each call of a stage, and counts the message once', async () => {
    const { spans, all, collect } = startSdk()
    const queue = new Queue<number>('files', { backend: backendOfTest(), middleware: [openTelemetry()] })
    await queue.enqueue(2)
    const lookUp = mapPayload((n: number) => inSpan('look up', () => n), { concurrency: 2 })
    await drain(
      pipe(
        queue.source(),
        split(),
        lookUp,
        concatMap(() => {}),
      ),
    )
    const [[send], stages, lookUps] = [
      await spans('send files'),
      await spans('stage mapPayload', 2),
      await spans('look up', 2),
    ]
    expect([...stages, ...(await spans('stage flatMapPayload'))].map(parentOf)).toEqual(upTo(3).map(() => idOf(send)))
    expect(lookUps.map(parentOf).sort()).toEqual(stages.map(idOf).sort())
    expect([(await spans('process files', 3)).length, tracesOf(all()).size]).toEqual([3, 1])
    const metrics = await collect()
    expect([metrics['messaging.client.consumed.messages'], metrics['millrace.attempts']]).toMatchObject([
      [{ value: 1 }],
      [{ value: 1 }],
    ])
  })

  it('shows the error of a stage', async () => {
    const { spans } = startSdk()
    const queue = new Queue<number>('files', { backend: backendOfTest(), middleware: [openTelemetry()] })
    await queue.enqueue(2)
    const failing = mapPayload(() => Promise.reject(new Error('down')), { concurrency: 1 })
    await drain(
      pipe(
        queue.source(),
        failing,
        concatMap(() => {}),
      ),
      quiet,
    )
    const ended = [...(await spans('stage mapPayload')), ...(await spans('process files'))]
    expect(ended.map(({ status }) => status.code)).toEqual([SpanStatusCode.ERROR, SpanStatusCode.ERROR])
  })
})

it('a message that has crashed two workers passes the stages alone, also beside a prefetch', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1, { leaseMs: 100 })
    for (const _ of upTo(2)) {
      ;(await queue.receive()).held.handOver()
      await wait(200)
    }
    await queue.enqueueAll(upTo(6).map((payload) => ({ payload: payload + 1 })))
    const claims: number[] = []
    const note = ({ id }) => wait(1).then(() => id === '0' && claims.push(queue.inspect().stats.claimed))
    const stages = pipe(
      queue.source(),
      double(),
      flatMapPayload(() => upTo(3)),
      mergeMap(note, 2, { prefetch: 4 }),
    )
    expect(await drain(stages)).toMatchObject({ acked: 7 })
    expect([claims, seen.warnings]).toEqual([[1, 1, 1], ['MILLRACE_RUNS_ALONE']])
  }))

it('a broker gets one ack for a message that was split', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue<number>('ab|', { a: 2, b: 3 }, { broker: {} })
    const save = worker<number>(1)
    expect(await run(pipe(queue.source(), split(), double(), mergeMap(save, 1)))).toMatchObject({ acked: 2 })
    expect([save.done, queue.claimsOf('a').length]).toEqual([[0, 2, 0, 2, 4], 1])
  }))

it('counts no attempt for a member of a batch whose handler the stop of another source has aborted', () =>
  marbles(async (helpers) => {
    const [a, b] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const sources = merge([a.queue.source(), b.queue.source({ drainMs: 1 })])
    const save = mergeMap(([first]) => abortable(first.signal, wait(10)), 1)
    const summary = await run(pipe(sources, batch({ size: 2, withinMs: 1 }), save), { signal: stopAt(5), ...quiet })
    expect(summary).toMatchObject({ released: 2, requeued: 0 })
  }))

it('throws the error of a signal into a loop only when all sources of the loop have given their messages back', () =>
  marbles(async (helpers) => {
    const [a, b] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const signal = stopAt(5)
    const slow = mapPayload(() => wait(10), { concurrency: 1 })
    const flow = merge([pipe(a.queue.source({ signal }), slow), b.queue.source({ signal })])
    const loop = async () => {
      for await (const delivery of flow) await wait(6).then(() => delivery.ack())
    }
    await expect(loop()).rejects.toMatchObject({ name: 'AbortError' })
    expect(a.queue.inspect().messages).toMatchObject([{ state: 'ready' }])
  }))

it('warns of no stall while a message waits in RxJS for the handler of another source', () =>
  marbles(async (helpers) => {
    const [a, b] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const work = rx.mergeMap(
      handle(() => wait(1_000)),
      1,
    )
    const flow = pipe(merge([a.queue.source(), b.queue.source()]), work, rx.bufferTime(100))
    for await (const results of flow) if (b.seen.acks.length > 0 && results.length > 0) break
    expect([a.seen.warnings, b.seen.warnings].flat()).not.toContain('MILLRACE_STALLED')
  }))
