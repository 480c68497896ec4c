/** When a split reads its iterator, and when it closes it. */
import { Readable } from 'node:stream'
import { flatMapPayload, mapParts, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { claimedAt, failsFirst, never, untilAborted } from '../../support/stages/calls.ts'

const DONE = { done: true }
const iterable = (iterator) => ({ [Symbol.iterator]: () => iterator })
const asyncIterable = (iterator) => ({ [Symbol.asyncIterator]: () => iterator })
const oneRowThen = (next) => vi.fn(next).mockReturnValueOnce({ value: 'row' })

it.each([
  ['has ended before a stop', () => DONE, untilAborted, 0],
  ['has ended before its part fails', () => DONE, failsFirst('bad'), 0],
  ['has thrown', () => Promise.reject('broken'), worker(1), 0],
  ['is still open at a stop', () => ({ value: 'row' }), untilAborted, 1],
  ['is still open when a part fails', () => ({ value: 'row' }), failsFirst('bad'), 1],
])('as in a loop, only an open iterator is closed: one that %s', (_, next, save, closes) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const iterator = { next: oneRowThen(next), return: vi.fn() }
    await work([flatMapPayload(() => asyncIterable(iterator)), mergeMap(save, 2)], 9)
    expect(iterator.return).toHaveBeenCalledTimes(closes)
  }),
)

it.each([
  ['pipe and destroy', (destroy) => ({ pipe() {}, destroy }), 1],
  ['only destroy', (destroy) => ({ destroy }), 0],
  ['only pipe', () => ({ pipe() {} }), 0],
  ['a flag named destroy', () => ({ pipe() {}, destroy: true }), 0],
])('a stop destroys only a Node stream: an iterable with %s', (_, membersOf, destroys) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const [destroy, close] = [vi.fn(), vi.fn()]
    const items = { ...asyncIterable({ next: () => ({ value: 1 }), return: close }), ...membersOf(destroy) }
    await work([flatMapPayload(() => items), mergeMap(untilAborted, 1)], 5)
    expect([destroy.mock.calls.length, close.mock.calls.length]).toEqual([destroys, 1])
  }),
)

describe('a silent stream', () => {
  it.each([
    [
      'a Node stream',
      (cancel) => new Readable({ read() {}, destroy: (error, done) => cancel().then(() => done(error)) }),
    ],
    ['a Web Stream', (cancel) => new ReadableStream({ cancel })],
  ])('of a resumable split is closed when a drain begins, and its file is released after that: %s', (_, streamOf) =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const split = flatMapPayload(() => streamOf(() => wait(3)), { resumable: true })
      const { released, requeued } = await work([split, mergeMap(never, 1)], 5, { drainMs: 1_000 })
      expect([released, requeued, helpers.scheduler.now()]).toEqual([1, 0, 5 + 3])
    }),
  )

  it('is cancelled and unlocked before a failed part sends its file back', () =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 0)
      const stream = new ReadableStream({ start: (rows) => rows.enqueue('row'), cancel: () => wait(5) })
      const claimed = claimedAt(files, 5, 7)
      await work([flatMapPayload(() => stream), mergeMap(failsFirst('bad'), 1)], 20)
      expect([await claimed, stream.locked]).toEqual([[1, 0], false])
    }))
})

describe('an iterator that cannot be closed', () => {
  it('is not read if it comes after a stop', () =>
    marbles(async (helpers) => {
      const [{ work }, next] = [await fileOf(helpers, 0), vi.fn(() => DONE)]
      await work([flatMapPayload(() => wait(9).then(() => iterable({ next }))), mergeMap(never, 1)], 5)
      expect(next).not.toHaveBeenCalled()
    }))

  it('is read no further after a part has failed', () =>
    marbles(async (helpers) => {
      const [{ work }, rows] = [await fileOf(helpers, 0), upTo(9).values()]
      await work([flatMapPayload(() => rows), mergeMap(failsFirst('bad'), 1)], 5)
      // Row 1 has waited for the lane.
      expect(rows.next().value).toBe(2)
    }))
})

it('the return value of a generator is not awaited', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    function* rows() {
      yield 'row'
      return never()
    }
    expect(await work([flatMapPayload(rows), mergeMap(worker(1), 1)], 5)).toMatchObject({ acked: 1 })
  }))

it('as in for await, a promise that an async iterator emits is the item', () =>
  marbles(async (helpers) => {
    const [{ work }, save] = [await fileOf(helpers, 0), worker(1)]
    const rows = [Promise.resolve('row')].values()
    await work([flatMapPayload(() => asyncIterable(rows)), mergeMap(save, 1)], 5)
    expect(save.done).toEqual([expect.any(Promise)])
  }))

it('timeoutMs does not count the backpressure on an array', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 3)
    expect(await work([flatMapPayload(upTo, { timeoutMs: 5 }), mergeMap(worker(9), 1)], 50)).toMatchObject({ acked: 1 })
  }))

it('a split yields to the event loop whenever more than 5 ms have passed', () =>
  marbles(async (helpers) => {
    const [{ work }, { scheduler }, yieldedAt] = [await fileOf(helpers, 14), helpers, []]
    async function* rows(count) {
      for (const row of upTo(count)) {
        await wait(1)
        const otherTask = scheduler.schedule(() => yieldedAt.push(scheduler.now()))
        yield row
        otherTask.unsubscribe()
      }
    }
    await wait(100)
    await work([flatMapPayload(rows), mergeMap(() => {}, 4)], 50)
    expect(yieldedAt).toEqual([106, 112])
  }))

it.each([
  ['under backpressure', 5, 5 + 7],
  ['in a read after backpressure', 25, 10 + 30 + 7],
])('a stop %s waits for the finally of the generator, and no longer', (_, stopMs, endedAt) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    async function* rows() {
      try {
        yield* [0, 1]
        await wait(30)
      } finally {
        await wait(7)
      }
    }
    await work([flatMapPayload(rows), mergeMap(worker(10), 1)], stopMs)
    expect(helpers.scheduler.now()).toBe(endedAt)
  }),
)

describe('in the report on its first 100 ms, a split', () => {
  async function reportOn({ work }, steps) {
    const onReport = vi.fn()
    await work(steps, 101, { onReport, reportEveryMs: 100 })
    const [report] = onReport.mock.calls[0]
    return { ...report.steps[1], ...report.details[1] }
  }

  it('works while it reads, and is held up while a part waits', () =>
    marbles(async (helpers) => {
      const rows = flatMapPayload(async function* () {
        for (const row of upTo(3)) yield wait(10).then(() => row)
      })
      const { working, heldUp } = await reportOn(await fileOf(helpers, 0), [rows, mergeMap(untilAborted, 1)])
      expect([working, heldUp]).toEqual([0.2, 0.8])
    }))

  it('without items waits for the ack', () =>
    marbles(async (helpers) => {
      const file = await fileOf(helpers, 0, { latencies: { settle: { reply: 40 } } })
      const { settling, heldUp } = await reportOn(file, [flatMapPayload(upTo), mergeMap(never, 1)])
      expect([settling, heldUp]).toEqual([0.4, 0])
    }))

  it('of mapParts is held up while a finished message waits', () =>
    marbles(async (helpers) => {
      const file = await fileOf(helpers, 0)
      await file.files.enqueue(0)
      const { heldUp } = await reportOn(file, [mapParts(upTo, mapPayload(String)), mergeMap(untilAborted, 1)])
      expect(heldUp).toBe(1)
    }))
})
