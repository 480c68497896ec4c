/** A handler that returns an array of promises, as `rows.map(save)` does. */
import { batch, drain, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait, worker } from '../../stages/kit.js'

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
