/** A handler that returns an array of promises, as `rows.map(save)` does. */
import { batch, collect, drain, mapPayload, mergeMap, mergeMapSettled, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait, worker } from '../../support/pipelines.ts'

it.each([
  ['all are promises', {}, (save) => save],
  ['the first is none', {}, (save) => (row, index) => (index === 0 ? save.done.push(row.payload) : save(row))],
  // biome-ignore lint/suspicious/noThenProperty: query builders run when they are awaited
  ['they are lazy queries', {}, (save) => (row) => ({ then: (resolve) => save(row).then(resolve) })],
  ['a middleware wraps the handler', { middleware: [{ work: (_, next) => next() }] }, (save) => save],
])('the ack waits for its promises if %s', (_, options, saverOf) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 20, options)
    const save = worker(10)
    const handler = mergeMap((rows: unknown[]) => rows.map(saverOf(save)), 2)
    const { acked } = await drain(pipe(queue.source(), batch({ size: 5, withinMs: 1 }), handler))
    expect([acked, save.done.length, seen.warnings]).toEqual([20, 20, []])
  }),
)

it('a rejection fails the attempt, when the other promises have settled', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const save = worker(10)
    const handler = mergeMap((row) => [Promise.reject(new Error('bad')), save(row)], 1)
    const { deadLettered } = await drain(pipe(queue.source(), handler), quiet)
    expect([deadLettered, save.done]).toEqual([1, [0]])
  }))

it('timeoutMs covers the promises', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const handler = mergeMap(() => [new Promise(() => {})], 1, { timeoutMs: 10 })
    expect(await drain(pipe(queue.source(), handler), quiet)).toMatchObject({ deadLettered: 1 })
  }))

it('a requester gets their values, and a loop the array itself', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue<number>('')
    const promises = [wait(1).then(() => 'a'), Promise.resolve('b')]
    const reply = queue.request(1, { timeoutMs: 100 })
    for await (const value of pipe(
      queue.source(),
      mergeMap(() => promises, 1),
    )) {
      expect(value).toBe(promises)
      break
    }
    expect(await reply).toEqual(['a', 'b'])
  }))

it('a handler that has acked by itself may leave its promises running', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const handler = mergeMap((row) => row.ack().then(() => [wait(1_000)]), 1)
    expect(await run(pipe(queue.source(), handler), { signal: stopAt(10) })).toMatchObject({ acked: 3 })
  }))

it.each([
  ['null', () => [null, null]],
  ['a list of errors that has not one for each member', () => [new Error('noted')]],
  ['errors that are its payloads', (all) => all.map(({ payload }) => payload)],
])('a batch is acked if its handler returns %s', (_, save) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    await drain(
      queue.source().pipe(
        mapPayload(() => new Error('caught')),
        batch({ size: 2, withinMs: 1 }),
        mergeMap(save, 1),
      ),
    )
    expect(seen.acks).toEqual(['0', '1'])
  }),
)

it('a handler of plain values may return an object', () =>
  marbles(async () => {
    expect(
      await collect(
        pipe(
          rx.of(1),
          mergeMap((n) => ({ n }), 1),
        ),
      ),
    ).toEqual([{ n: 1 }])
  }))

it('the end of a batch that was given up is emitted once, although its handler returns later', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    for (const id of ['0', '1']) void wait(5).then(() => queue.cancel(id))
    const late = () => wait(50).then(() => Promise.reject('late'))
    const flow = queue.source({ graceMs: 5 }).pipe(batch({ size: 2, withinMs: 1 }), mergeMapSettled(late, 1))
    const ends = await collect(flow, { signal: stopAt(100), ...quiet })
    expect(ends.map(({ delivery }) => delivery.id).toSorted()).toEqual(['0', '1'])
  }))

it('the end of a message is emitted if its handler acks it and then throws', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const flow = queue
      .source({ until: 'empty' })
      .pipe(mergeMapSettled((each) => each.ack().then(() => Promise.reject('late')), 1))
    expect(await collect(flow, quiet)).toMatchObject([{ outcome: 'acked', error: 'late' }])
  }))
