/** An operator refuses a bad option, argument or value. The error names the mistake, and shows the right call. */
import {
  batch,
  bulkhead,
  circuitBreaker,
  collect,
  concatMap,
  consume,
  drain,
  filter,
  flatMapPayload,
  handle,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  oneAtATime,
  PipelineError,
  pipe,
  rateLimit,
  retryInPlace,
  retryLater,
  route,
  run,
  toQueue,
  toReadable,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { lastValueFrom, type Observable, of } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers } from '../../support/pipelines.ts'
import { expectStats, filled, memoryQueue } from '../../support/queues.ts'

const work = () => {}
const acks = mergeMap(work, 1)

it.each([
  ['batch.size', () => batch({ size: 0, withinMs: 1 })],
  ['batch({ size, withinMs })', () => batch(9)],
  ['bulkhead({ concurrency })', () => bulkhead(9)],
  ['circuitBreaker.windowMs', () => circuitBreaker({ failures: 1 })],
  ['circuitBreaker({ failures', () => circuitBreaker(9)],
  ['filter.otherwise', () => filter(work, { otherwise: 'drop' })],
  ['handle.timeoutMs', () => handle(work, { timeoutMs: 0 })],
  ['handle(work, options)', () => handle(9)],
  ['mergeMap.ordered', () => mergeMap(work, 1, { ordered: 1 })],
  ['oneAtATime({ by })', () => oneAtATime(work)],
  ['rateLimit({ limit, perMs })', () => rateLimit(9)],
  ['retryInPlace.times', () => retryInPlace({})],
  ['retryInPlace.times', () => retryInPlace({ times: -1 })],
  ['retryLater', () => retryLater('soon')],
  ['route.by', () => route(async () => 'a', { a: work })],
  ['route.branches.a', () => route(work, { a: 9 })],
  ['toReadable.flow', () => toReadable(9)],
])('the error says %s (%#)', (text, build) => {
  expect(build).toThrow(text)
})

it.each([
  ['mergeMap.n', () => mergeMap(work, null)],
  ['mergeMap.n', () => mergeMap(work, { concurrency: 2 }, { prefetch: 2 })],
  ['mapPayload.map', () => mapPayload('sku')],
  ['mapPayload', () => mapPayload(work, 4)],
  ['mapBatch.map', () => mapBatch({ concurrency: 2 }, work)],
  ['filter.predicate', () => filter(true, { otherwise: 'ack' })],
  ['route.by', () => route(7, { a: work })],
])('the error names %s (%#)', (field, build) => {
  expect(build).toThrow(expect.objectContaining({ field, message: expect.stringContaining('The call is') }))
})

describe('arguments in the wrong place', () => {
  it.each([
    ['mergeMap(handler, n', mergeMap, [8, work]],
    ['mergeMap(handler, n', mergeMap, [work, { concurrency: 8 }, { timeoutMs: 1 }]],
    ['mergeMap(handler, n', mergeMap, [work]],
    ['mergeMapSettled(handler, n', mergeMapSettled, [8, work]],
    ['concatMap(handler, options', concatMap, [{ timeoutMs: 1 }, work]],
    ['concatMap(handler, options', concatMap, [work, 8]],
    ['handle(work, ', handle, [{}, work]],
    ['filter(predicate, { otherwise })', filter, [{ otherwise: 'ack' }, work]],
    ['mapPayload(map, { concurrency })', mapPayload, [{ concurrency: 8 }, work]],
    ['mapPayload(map, { concurrency })', mapPayload, [work, 8]],
    ['flatMapPayload(split, { concurrency })', flatMapPayload, [work, 8]],
    ['mapBatch(map, { concurrency })', mapBatch, [8, work]],
    ['mapParts(split, through, { concurrency })', mapParts, [work, { concurrency: 8 }, acks]],
    ['batch({ size, withinMs })', batch, [100, 50]],
    ['rateLimit({ limit, perMs })', rateLimit, [10, 1_000]],
    ['oneAtATime({ by })', oneAtATime, [work]],
    ['retryInPlace({ times })', retryInPlace, [3]],
    ['circuitBreaker({ failures', circuitBreaker, [5, 1_000]],
    ['route(by, { name: operator })', route, [{ a: acks }, work]],
    ['route(by, { name: operator })', route, [work, acks]],
  ])('get an error that shows the call %s', (call, operator, given) => {
    const build = () => (operator as (...given: unknown[]) => unknown)(...given)
    expect(build).toThrow(InvalidOptionError)
    expect(build).toThrow(`The call is ${call}`)
  })

  it('get that error from consume too', async () => {
    await expect(consume(of(), { concurrency: 8 } as never, work as never)).rejects.toThrow(
      'The call is consume(source, work',
    )
  })
})

const OPERATORS: Record<string, (source: Observable<never>) => Observable<unknown>> = {
  filter: filter(() => true, { otherwise: 'ack' }),
  mapPayload: mapPayload((payload) => payload),
  batch: batch({ size: 2, withinMs: 1 }),
}

function refusalBy(name: string, found = ''): unknown {
  return expect.objectContaining({
    name: PipelineError.name,
    message: expect.stringMatching(`^${name}\\(\\) expects single deliveries.*${found}`),
  })
}

describe.each([1, undefined, { payload: 1 }])('%j in place of a delivery', (value) => {
  const source = of(value as never)

  it.each(Object.entries(OPERATORS))('is refused by %s, however the flow is read', async (name, operator) => {
    for (const read of [run, collect, lastValueFrom])
      await expect(read(operator(source))).rejects.toEqual(refusalBy(name))
  })

  it('is refused by toQueue and merge', async () => {
    const { queue } = memoryQueue()
    await expect(toQueue(source, queue)).rejects.toEqual(refusalBy('toQueue'))
    await expect(toQueue(source, [queue])).rejects.toEqual(refusalBy('toQueue'))
    await expect(collect(merge([[source]]))).rejects.toEqual(refusalBy('merge'))
  })
})

it('a batch in place of a delivery is refused, and its messages go back uncounted', async () => {
  const { queue, source } = await filled('a', 'b')
  const batches = pipe(source, batch({ size: 2, withinMs: 1 })) as Observable<never>
  await expect(toQueue(batches, memoryQueue().queue)).rejects.toEqual(refusalBy('toQueue', 'a batch'))
  await expect(run(mapPayload(String)(batches))).rejects.toEqual(refusalBy('mapPayload', 'a batch'))
  await expectStats(queue, { ready: 2 })
})

it.each([undefined, 1, {}])('%j in place of a source is refused', async (source) => {
  const others = [concatMap(String), retryLater(), circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 1 })]
  for (const operator of [...Object.values(OPERATORS), ...others])
    expect(() => operator(source as never)).toThrow(InvalidOptionError)
  await expect(toQueue(source as never, memoryQueue().queue)).rejects.toMatchObject({ field: 'toQueue.source' })
})

it('mapBatch refuses an array that holds a delivery and another value', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const flow = queue.source({ graceMs: 0 }).pipe(
      rx.map((each) => [each, 7]),
      mapBatch(rx.identity, {}),
      mergeMap(work, 1),
    )
    await expect(drain(flow)).rejects.toThrow(/takes batches, but its source has emitted (?!one delivery)/)
  }))

it.each([
  [() => batch({ size: 2 }), 'batch.withinMs must be given'],
  [() => batch({ size: 2, withinMs: 1, bytesOf: () => 1 }), 'batch.bytes must be given together with `bytesOf`'],
  [() => rateLimit({ limit: 1, perMs: 1, lookAhead: 5 }), 'rateLimit.by must be given together with lookAhead'],
])('the error for a missing option quotes no value: %#', (call, message) => {
  expect(call).toThrow(expect.objectContaining({ message }))
})
