import {
  batch,
  broadcast,
  drain,
  flatMapPayload,
  handle,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  PipelineError,
  pipe,
  run,
} from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'

const slow = () => wait(1).then(() => 'done')

/** Runs a flow to its end, and says what has become of its four messages. */
async function play(helpers, flowOf, options = {}) {
  const { queue, seen } = await numbers(helpers, 4)
  const first = vi.fn(slow)
  const end = await drain(flowOf(queue.source(options), first, helpers)).catch((error) => error)
  const attempts = queue.inspect().messages.map(({ state, attempt }) => `${state} ${attempt}`)
  return { end, attempts, calls: first.mock.calls.length, warnings: seen.warnings }
}

const UNTOUCHED = Array(4).fill('ready 1')

describe('a handler after a handler', () => {
  it.each([
    ['directly', (source, first) => pipe(source, mergeMap(first, 2), mergeMap(slow, 2))],
    ['after RxJS operators', (source, first) => pipe(source, mergeMap(first, 2), rx.bufferTime(5), mergeMap(slow, 2))],
    ['after handle', (source, first) => pipe(source, rx.mergeMap(handle(first)), mergeMap(slow, 2))],
    [
      'after a stage',
      (source, first) => pipe(source, mapPayload(slow, { concurrency: 2 }), mergeMap(first, 2), mergeMap(slow, 2)),
    ],
    [
      'after a split',
      (source, first) =>
        pipe(
          source,
          flatMapPayload((n) => [n, n]),
          mergeMap(first, 2),
          mergeMap(slow, 2),
        ),
    ],
    [
      'after batch',
      (source, first) => pipe(source, mergeMap(first, 2), batch({ size: 2, withinMs: 1 }), mergeMap(slow, 1)),
    ],
    [
      'after one of two branches',
      (source, first) => pipe(source, broadcast([mergeMapSettled(slow, 2), mergeMap(first, 2)]), mergeMap(slow, 2)),
    ],
    [
      'after two queues',
      (source, first, { testQueue }) =>
        pipe(merge([source, testQueue('').source()]), mergeMap(first, 2), mergeMap(slow, 2)),
    ],
  ])('is refused before the first call, %s', (_, flowOf) =>
    marbles(async (helpers) => {
      const played = await play(helpers, flowOf)
      expect(played).toEqual({ end: expect.any(PipelineError), attempts: UNTOUCHED, calls: 0, warnings: [] })
      expect(played.end.message).toMatch(/mapPayload.*mergeMapSettled/)
    }),
  )

  it.each([
    ['the first is mergeMapSettled', (source, first) => pipe(source, mergeMapSettled(first, 2), mergeMap(slow, 2)), {}],
    [
      'the source has autoAck',
      (source, first) => pipe(source, mergeMap(first, 2), mergeMap(slow, 2)),
      { autoAck: true },
    ],
  ])('runs if %s', (_, flowOf, options) =>
    marbles(async (helpers) => {
      expect(await play(helpers, flowOf, options)).toMatchObject({ end: { acked: 4 }, calls: 4, warnings: [] })
    }),
  )

  it('is not refused if the first only feeds the notifier of takeUntil', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100)
      const commands = helpers.testQueue('-----s', undefined, { onWarning() {} })
      const stops = pipe(commands.source(), mergeMap(slow, 1))
      const { acked } = await run(pipe(queue.source(), rx.takeUntil(stops), mergeMap(slow, 1)), { signal: stopAt(50) })
      expect(acked).toBeGreaterThan(4)
    }))

  it('runs with a warning if it hides in handle, because the message is acked by the time it shows', () =>
    marbles(async (helpers) => {
      const flowOf = (source, first) => pipe(source, rx.mergeMap(handle(first)), rx.mergeMap(handle(slow)))
      expect(await play(helpers, flowOf)).toMatchObject({ end: { acked: 4 }, warnings: ['MILLRACE_ACKS_EARLY'] })
    }))
})

describe('two handlers behind share', () => {
  it.each([
    ['mergeMap', () => mergeMap(slow, 2)],
    ['a synchronous mergeMap', () => mergeMap(() => 'done', 2)],
    ['handle', () => rx.mergeMap(handle(slow))],
    ['a stage and mergeMap', () => rx.pipe(mapPayload(slow, { concurrency: 2 }), mergeMap(slow, 2))],
    [
      'a split and mergeMap',
      () =>
        rx.pipe(
          flatMapPayload((n) => [n]),
          mergeMap(slow, 1),
        ),
    ],
  ])('are refused before the first ack, with %s', (_, branch) =>
    marbles(async (helpers) => {
      const played = await play(helpers, (source) =>
        pipe(source, rx.share(), (all) => rx.merge(branch()(all), branch()(all))),
      )
      expect(played).toMatchObject({ end: expect.any(PipelineError), attempts: UNTOUCHED })
      expect(played.end.message).toContain('broadcast')
    }),
  )

  it.each([
    ['each gets other messages', (all) => rx.partition(all, ({ payload }) => payload % 2 === 0).map(mergeMap(slow, 2))],
    ['one only looks', (all) => [all.pipe(rx.ignoreElements()), mergeMap(slow, 2)(all)]],
  ])('run if %s', (_, branchesOf) =>
    marbles(async (helpers) => {
      const flowOf = (source) => pipe(source, rx.share(), (all) => rx.merge(...branchesOf(all)))
      expect(await play(helpers, flowOf)).toMatchObject({ end: { acked: 4 }, warnings: [] })
    }),
  )
})

it('cancelSweep passes bufferTime and then one handle', () =>
  cancelSweep({
    arrivals: 'ab--c',
    frames: 12,
    scenario: (source) => pipe(source, rx.bufferTime(2), rx.concatMap(handle(() => wait(3)))),
  }))
