/** When `mapParts` passes a message on, and with which results. */
import { batch, broadcast, drain, flatMapPayload, mapParts, mapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { claimedAt, never, recorder } from '../../support/stages/calls.ts'

const after = (ms: number) => mapPayload((row) => wait(ms).then(() => row), { concurrency: 4 })
const wholes = mapPayload(({ whole }) => whole)

it.each([
  [1, 5],
  [5, 1],
])('the result of an item precedes those of its inner parts, with branches of %i and %i ms', (pageMs, lineMs) =>
  marbles(async (helpers) => {
    const [{ work }, save] = [await fileOf(helpers, 0), worker(1)]
    const lines = (pages) =>
      pipe(
        pages,
        flatMapPayload((page) => [`${page}1`, `${page}2`]),
        after(lineMs),
      )
    await work([mapParts(() => ['a', 'b'], broadcast([after(pageMs), lines])), mergeMap(save, 1)], 50)
    expect(save.done[0].parts).toEqual(['a', 'a1', 'a2', 'b', 'b1', 'b2'])
  }),
)

it('an item that is set aside leaves no result, however deep its finished parts are', () =>
  marbles(async (helpers) => {
    const [{ badRows, work }, save] = [await fileOf(helpers, 2), worker(1)]
    const check = mapPayload((word) => (word === 0.5 ? wait(5).then(() => Promise.reject('bad')) : word), {
      concurrency: 4,
    })
    const words = (pages) =>
      pipe(
        pages,
        flatMapPayload((page) => [page, page + 0.5]),
        flatMapPayload((line) => [line]),
        check,
      )
    await work([mapParts(upTo, words, { setAside: { to: badRows, when: () => true } }), mergeMap(save, 1)], 50)
    expect(save.done[0].parts).toEqual([1, 1.5])
  }))

it('one finished message pauses the split if only one was ever open', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const claimed = claimedAt(queue, 5, 15, 25)
    await drain(
      pipe(
        queue.source(),
        mapParts(() => [], after(1)),
        mergeMap(worker(10), 1),
      ),
    )
    expect(await claimed).toEqual([2, 2, 2])
  }))

it('as many finished messages may wait as were open at once', () =>
  marbles(async (helpers) => {
    const { files, work } = await fileOf(helpers, 1)
    await files.enqueueAll([{ payload: 1 }, { payload: 1 }])
    void wait(50).then(() => files.enqueueAll(upTo(9).map(() => ({ payload: 0 }))))
    const claimed = claimedAt(files, 55)
    await work([mapParts(upTo, after(1)), mergeMap(worker(10), 1)], 60)
    expect(await claimed).toEqual([1 + 3])
  }))

it.each([
  ['is done', (row) => row, ['0,1,2@20']],
  ['has failed', (row) => (row === 2 ? Promise.reject('bad') : row), ['0,1@20']],
])('at the end of the queue, a batch downstream leaves when the last open message %s', (_, end, calls) =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3, { maxDeliveries: 1 }), recorder()]
    const scan = mapPayload((row) => wait(10 * row).then(() => end(row)), { concurrency: 4 })
    const steps = [mapParts((row) => [row], scan), wholes, batch({ size: 9, withinMs: 500 }), mergeMap(save, 1)]
    await drain(pipe(queue.source(), ...steps), quiet)
    expect(save.calls).toEqual(calls)
  }),
)

it('that batch also waits for a message that is still being cleaned up', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 2), recorder()]
    const split = mapParts((row) => [row], after(1), { cleanUp: (row) => wait(1 + 10 * row) })
    await drain(pipe(queue.source(), split, wholes, batch({ size: 9, withinMs: 500 }), mergeMap(save, 1)))
    expect(save.calls).toEqual(['0,1@12'])
  }))

it('a batch downstream keeps its window while more messages can come', () =>
  marbles(async (helpers) => {
    const [{ work }, save] = [await fileOf(helpers, 1), recorder()]
    await work([mapParts(upTo, after(1)), wholes, batch({ size: 9, withinMs: 20 }), mergeMap(save, 1)], 50)
    expect(save.calls).toEqual(['1@21'])
  }))

it.each([
  ['returns no flow', () => undefined, {}, 'the result of mapParts.through must be a flow'],
  ['has results that no cursor keeps', (rows) => rows, { resumable: true }, 'cannot keep results'],
])('the flow fails at once if the inner pipeline %s', (_, through, options, text) =>
  marbles(async (helpers) => {
    const { files, state } = await fileOf(helpers, 1)
    await expect(run(pipe(files.source(), mapParts(upTo, through, options), mergeMap(never, 1)))).rejects.toThrow(text)
    expect([await state(), helpers.scheduler.now()]).toEqual(['ready', 0])
  }),
)
