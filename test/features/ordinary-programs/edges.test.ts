/** Ordinary programs that the fix of a nearby fault could break. */
import {
  BatchError,
  concatMap,
  type Delivery,
  drain,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  RetryAfter,
} from 'millrace'
import { brokerSource } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { marbles, testDelivery } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt } from '../../support/pipelines.ts'

it.each([
  ['messages', (source) => source],
  ['parts', flatMapPayload((n) => [n], { concurrency: 4 })],
])('forwards of %s in one tick that replace one id leave the newest value', (_, before) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const to = new Queue<number>('to', { backend: memoryBackend() })
    const forward = (each: Delivery<number>) => each.forward(to, each.payload, { id: 'user', ifExists: 'replace' })
    await drain(pipe(queue.source(), before, mergeMap(forward, 8)))
    expect([await to.take(), await to.size()]).toEqual([3, 0])
  }),
)

it('a stage passes on a RetryAfter that it has caught', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const limit = new RetryAfter(100)
    const fallBack = vi.fn()
    await drain(
      pipe(
        queue.source(),
        mapPayload(() => limit, { concurrency: 1 }),
        concatMap(({ payload }) => void fallBack(payload)),
      ),
      { signal: stopAt(50) },
    )
    expect([fallBack.mock.calls, seen.warnings]).toEqual([[[limit]], []])
  }))

it('the cause of a BatchError may hold the members of the batch', () => {
  expect(new BatchError({ status: 503, members: [testDelivery('a')] }).failed).toBeUndefined()
})

it('a split unlocks its Web Stream, and does not close an iterator that has thrown', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { maxDeliveries: 1 })
    const stream = ReadableStream.from([1, 2])
    const broken = { next: () => Promise.reject(new Error('broken')), return: vi.fn() }
    const itemsOf = (n: number) => (n === 0 ? stream : { [Symbol.asyncIterator]: () => broken })
    const { acked, deadLettered } = await drain(
      pipe(
        queue.source(),
        flatMapPayload(itemsOf),
        concatMap(() => {}),
      ),
      quiet,
    )
    expect([acked, deadLettered, stream.locked, broken.return.mock.calls]).toEqual([1, 1, false, []])
  }))

it("an adapter's retry is called again after a lost connection", () =>
  marbles(async () => {
    const waiting = [{ id: 'a', receipt: 1, bytes: new TextEncoder().encode('1') }]
    const [release, retry] = [vi.fn(), vi.fn().mockRejectedValueOnce(new Error('ECONNRESET'))]
    const broker = { receive: () => waiting.splice(0), ack() {}, extend() {}, release, retry }
    const source = brokerSource('orders', broker, { onWarning() {} })
    await drain(
      pipe(
        source,
        concatMap(() => Promise.reject(new Error('no'))),
      ),
      { ...quiet, signal: stopAt(5_000) },
    )
    expect([retry.mock.calls.length, release.mock.calls.length]).toEqual([2, 0])
  }))
