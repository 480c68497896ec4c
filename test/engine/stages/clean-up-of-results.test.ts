import {
  batch,
  drain,
  filter,
  flatMapPayload,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'

/** Temporary files. Each operation takes 2 ms, and notes a file that is missing. */
function disk() {
  const state = { made: 0, files: new Set<string>(), missing: [] as string[] }
  const make = async () => {
    const file = `file-${state.made++}`
    state.files.add(file)
    return wait(2).then(() => file)
  }
  const read = (file: string) => wait(2).then(() => state.files.has(file) || state.missing.push(file))
  const cleanUp = (file: string) => read(file).then(() => state.files.delete(file))
  const expectClean = () => expect([state.made > 0, [...state.files], state.missing]).toEqual([true, [], []])
  return { state, make, read, cleanUp, expectClean }
}

const pairs = batch({ size: 2, withinMs: 0 })
const finish = mergeMap(() => {}, 1)
const STAGES = {
  mapPayload: (make, options) => mapPayload(make, { concurrency: 2, ...options }),
  mapBatch: (make, options) =>
    rx.pipe(
      pairs,
      mapBatch((all) => all.map(make), { concurrency: 1, ...options }),
    ),
}

describe.each(Object.entries(STAGES))('the cleanUp of %s', (_, stage) => {
  it.each([
    ['messages', rx.identity],
    ['parts', flatMapPayload(() => upTo(2))],
  ])('has removed each file of %s once when a stop at any instant has ended', (_, upstream) =>
    marbles(async (helpers) => {
      for (const ms of upTo(10)) {
        const [{ queue }, { make, read, cleanUp, expectClean }] = [await numbers(helpers, 4), disk()]
        const flow = pipe(
          queue.source(),
          upstream,
          stage(make, { cleanUp }),
          mergeMap(({ payload }) => read(payload), 1),
        )
        await run(flow, { signal: stopAt(ms + 1) })
        expectClean()
      }
    }),
  )

  it.each([
    [
      'a handler that acks first',
      (read) =>
        mergeMap(
          ({ ack, payload }) =>
            ack()
              .then(() => wait(9))
              .then(() => read(payload)),
          1,
        ),
    ],
    [
      'a handler that fails',
      (read) =>
        rx.pipe(
          retryInPlace({ times: 2 }),
          mergeMap(({ payload }) => read(payload).then(() => Promise.reject('bad')), 1),
        ),
    ],
    ['a handler that hangs', () => mergeMap(() => new Promise(() => {}), 1, { timeoutMs: 5 })],
    [
      'a filter',
      () =>
        rx.pipe(
          filter(() => false, { otherwise: 'ack' }),
          finish,
        ),
    ],
    [
      'a split',
      (read) =>
        rx.pipe(
          flatMapPayload((file) => [file, file, file]),
          mergeMap(({ payload }) => read(payload), 1),
        ),
    ],
  ])('runs after %s', (_, downstream) =>
    marbles(async (helpers) => {
      const [{ queue }, { make, read, cleanUp, expectClean }] = [
        await numbers(helpers, 3, { maxDeliveries: 1 }),
        disk(),
      ]
      await drain(pipe(queue.source(), stage(make, { cleanUp }), downstream(read)), quiet)
      expectClean()
    }),
  )

  it('gets a result that comes after the time limit and the grace', () =>
    marbles(async (helpers) => {
      const [{ queue }, { make, cleanUp, expectClean }] = [await numbers(helpers, 1, { maxDeliveries: 1 }), disk()]
      const late = stage(() => wait(50).then(make), { cleanUp, timeoutMs: 5 })
      await drain(pipe(queue.source({ graceMs: 5 }), late, finish), quiet)
      await wait(100)
      expectClean()
    }))

  it('waits for the whole message if mapParts collects the results', () =>
    marbles(async (helpers) => {
      const [{ queue }, { make, read, cleanUp, expectClean }] = [await numbers(helpers, 1), disk()]
      const join = mergeMap(({ payload }) => payload.parts.map(read), 1)
      await drain(
        pipe(
          queue.source(),
          mapParts(() => upTo(6), stage(make, { cleanUp })),
          join,
        ),
      )
      expectClean()
    }))

  it('only warns if it fails', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 2)
      const { acked } = await drain(
        pipe(queue.source(), stage(String, { cleanUp: () => [Promise.reject('busy')] }), finish),
      )
      expect([acked, seen.warnings]).toEqual([2, ['MILLRACE_ERROR']])
    }))

  it('must be a function', () => expect(() => stage(String, { cleanUp: true })).toThrow(/cleanUp must be/))
})

it.each([
  ['a rejected promise', () => [Promise.reject('bad')]],
  ['a missing result', () => []],
  ['a result too many', (make) => [make(), make()]],
  ['a returned error', () => [new Error('bad')]],
])('the cleanUp of mapBatch gets the other results of a call with %s', (_, resultsOfFirst) =>
  marbles(async (helpers) => {
    const [{ queue }, { make, cleanUp, expectClean }] = [await numbers(helpers, 2, { maxDeliveries: 1 }), disk()]
    const makeAll = (all) => all.flatMap((n) => (n === 0 ? resultsOfFirst(make) : make()))
    await drain(
      pipe(queue.source(), pairs, mapBatch(makeAll, { concurrency: 1, returnsErrors: true, cleanUp }), finish),
      quiet,
    )
    expectClean()
  }),
)
