/** The spans and the metrics of a pipeline of stages. */
import { batch, drain, flatMapPayload, mapBatch, mapPayload, mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { openTelemetry, recordReports } from 'millrace/otel'
import { expect, it } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { startSdk } from '../support/otel/sdk.ts'
import { quiet, upTo } from '../support/pipelines.ts'

const STAGE = 'messaging.millrace.stage'
const PART = 'messaging.millrace.part'

async function files(...payloads: number[]) {
  const queue = new Queue<number>('files', {
    backend: memoryBackend(),
    maxDeliveries: 1,
    middleware: [openTelemetry()],
  })
  await queue.enqueueAll(payloads.map((payload) => ({ payload })))
  return queue
}

const rows = () => flatMapPayload(upTo, { name: 'rows' })
const lookUp = (failsAt?: number) =>
  mapPayload((n: number) => pass(1_000).then(() => (n === failsAt ? Promise.reject(new RangeError('bad')) : n)), {
    concurrency: 9,
    name: 'look up',
  })
const save = () => mergeMap(() => pass(10), 9, { name: 'save' })
const sumsOf = (points = []) =>
  points.map((point) => [point[STAGE], point['error.type'], Number(point.value.sum.toFixed(3))])

it('says in which stage and at which part a message has failed', async () => {
  const { spans, collect } = startSdk()
  await onFakeClock(async () => {
    await using queue = await files(3)
    await drain(pipe(queue.source(), rows(), lookUp(2), save()), quiet)
  })
  const failed = [...(await spans('stage look up', 3)), ...(await spans('process files'))].filter(
    ({ status }) => status.message,
  )
  expect(failed.map(({ attributes }) => [attributes[STAGE], attributes[PART]])).toEqual([
    ['look up', [2]],
    ['look up', [2]],
  ])
  expect(sumsOf((await collect())['millrace.stage.duration'])).toContainEqual(['look up', 'RangeError', 1])
})

it('gives the span of a handler its name and its part, and that of mapBatch the size of its batch', async () => {
  const { spans } = startSdk()
  await onFakeClock(async () => {
    await using queue = await files(2)
    await drain(
      pipe(
        queue.source(),
        rows(),
        batch({ size: 2, withinMs: 1 }),
        mapBatch((all) => all, { concurrency: 1 }),
        save(),
      ),
    )
  })
  const [{ attributes }] = await spans('stage mapBatch')
  const handled = (await spans('process files', 3)).filter((span) => span.attributes[STAGE] === 'save')
  expect([attributes['messaging.batch.message_count'], handled.map((span) => span.attributes[PART])]).toEqual([
    2,
    [[0], [1]],
  ])
})

it.each([
  ['a split', (source) => drain(pipe(source, rows(), lookUp(), save())), [['save', undefined, 0.01]]],
  ['a stage that fails', (source) => drain(pipe(source, lookUp(1), save()), quiet), [[undefined, 'RangeError', 0]]],
  [
    'a stage that fails at a part',
    (source) => drain(pipe(source, rows(), lookUp(0), save()), quiet),
    [[undefined, 'RangeError', 0]],
  ],
  [
    'a split whose handler fails',
    (source) =>
      drain(
        pipe(
          source,
          rows(),
          mergeMap(() => pass(10).then(() => Promise.reject(new TypeError())), 1),
        ),
        quiet,
      ),
    [[undefined, 'TypeError', 0.01]],
  ],
  [
    'a stage before a loop',
    async (source) => {
      for await (const delivery of pipe(source, lookUp())) await pass(10).then(() => delivery.ack())
    },
    [[undefined, undefined, 0.01]],
  ],
])('counts the time of %s for no handler', async (_, work, expected) => {
  const { collect } = startSdk()
  await onFakeClock(async () => {
    await using queue = await files(1)
    await work(queue.source({ until: 'empty' }))
  })
  expect(sumsOf((await collect())['messaging.process.duration'])).toEqual(expected)
})

it('records the reports of a pipeline', async () => {
  const { collect } = startSdk()
  await onFakeClock(async () => {
    await using queue = await files(...upTo(45))
    await drain(pipe(queue.source(), lookUp(), save()), { onReport: recordReports('import'), reportEveryMs: 2_500 })
  })
  const metrics = await collect()
  const ofLookUp = (name: string) => metrics[name].filter((point) => point[STAGE] === 'look up')
  expect(ofLookUp('millrace.step.finished')).toMatchObject([{ 'messaging.millrace.pipeline': 'import', value: 45 }])
  expect(ofLookUp('millrace.step.calls')).toMatchObject([{ value: 45 }])
  expect(ofLookUp('millrace.step.outcomes')[0]).toMatchObject({ 'messaging.millrace.outcome': 'succeeded', value: 45 })
  expect(ofLookUp('millrace.step.time')[0]).toMatchObject({
    'messaging.millrace.state': 'working',
    value: expect.closeTo(45),
  })
  expect(ofLookUp('millrace.bottleneck.time')).toMatchObject([{ 'messaging.millrace.bottleneck': 'step', value: 5 }])
  expect(() => recordReports({ ms: 1 })).toThrow(/recordReports.pipeline/)
})
