/** A cancel reaches a message wherever that message waits. */
import {
  batch,
  broadcast,
  bulkhead,
  filter,
  flatMapPayload,
  handle,
  mapBatch,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  rateLimit,
  route,
  run,
  through,
  toQueue,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, upTo, wait } from '../../support/pipelines.ts'

const slowly = (value) => wait(100).then(() => value)
const inBatches = batch({ size: 50, withinMs: 100 })
const keepThree = through(async function* (deliveries) {
  const kept: unknown[] = []
  for await (const delivery of deliveries) if (kept.push(delivery) === 3) yield* await slowly(kept)
})

async function loopOver(batches, work) {
  for await (const members of batches) {
    await work(members)
    for (const member of members) await member.ack()
  }
}

/** In each place, message 1 waits from 0 ms to 100 ms at least. `work` takes 100 ms. */
const PLACES = {
  'a prefetch': (work) => [mergeMap(work, 1, { prefetch: 9 })],
  'a stage': (work) => [mapPayload(slowly, { concurrency: 9 }), mergeMap(work, 9)],
  'the output of a stage': (work) => [mapPayload((row) => row, { concurrency: 9 }), mergeMap(work, 1)],
  'the output of an ordered stage': (work) => [
    mapPayload((row, { id }) => (id === '0' ? slowly(row) : row), { concurrency: 9, ordered: true }),
    mergeMap(work, 9),
  ],
  'a branch': (work) => [route(() => 'busy', { busy: mergeMap(work, 1), idle: mergeMap(work, 9) })],
  'a branch of a broadcast': (work) => [broadcast([mergeMap(work, 1), mergeMap(() => {}, 9)])],
  'a batch': (work) => [inBatches, mergeMap(work, 1)],
  'a batch with a slow key': (work) => [batch({ size: 50, withinMs: 1, by: () => slowly('key') }), mergeMap(work, 1)],
  'a batch before a stage': (work) => [
    inBatches,
    mapBatch((_, rows) => work(rows).then(() => rows), { concurrency: 1 }),
    mergeMap(() => {}, 1),
  ],
  'a batch before a loop': (work) => [inBatches, (batches) => rx.from(loopOver(batches, work))],
  'a batch in a branch': (work) => [route(() => 'all', { all: rx.pipe(inBatches, mergeMap(work, 1)) })],
  'a batch after an RxJS operator': (work) => [rx.tap(() => {}), inBatches, mergeMap(work, 1)],
  'a batch after a merge': (work) => [(source) => merge([source]), inBatches, mergeMap(work, 1)],
  rateLimit: (work) => [rx.tap(() => {}), rateLimit({ limit: 1, perMs: 100 }), mergeMap(work, 9)],
  'rateLimit with a key': (work) => [rateLimit({ limit: 1, perMs: 100, by: () => 'key' }), mergeMap(work, 9)],
  oneAtATime: (work) => [oneAtATime({ by: () => 'key' }), mergeMap(work, 9)],
  bulkhead: (work) => [bulkhead({ concurrency: 1, by: () => 'key' }), mergeMap(work, 9)],
  'an async filter': (work) => [filter(() => slowly(true), { otherwise: 'ack' }), mergeMap(work, 9)],
  'a mapPayload before another one': (work) => [
    mapPayload(slowly),
    mapPayload((_, row) => work(row)),
    mergeMap(() => {}, 9),
  ],
  'a generator': (work) => [keepThree, mergeMap(work, 9)],
  'the delay of RxJS': (work) => [rx.delay(100), mergeMap(work, 9)],
  'the delay of RxJS before handle': (work) => [rx.delay(100), rx.mergeMap(handle(work))],
}

describe.each([
  ['a message', rx.identity],
  ['a part of a message', flatMapPayload((row: number) => [row], { concurrency: 3 })],
])('%s that is cancelled does not reach the handler', (_, split) => {
  it.each(Object.entries(PLACES))('from %s', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const handled: string[] = []
      const work = (value) => slowly(handled.push(...[value].flat().map(({ id }) => id)))
      void wait(50).then(() => queue.cancel('1'))
      const source = queue.source()
      void wait(1_000).then(() => source.stop())
      await run(pipe(source, split, ...operatorsOf(work)))
      expect(handled.sort()).toEqual(['0', '2'])
      expect(queue.inspect().stats).toMatchObject({ ackedTotal: 2, cancelledTotal: 1 })
    }),
  )
})

it('toQueue stores no part of a cancelled message that waits for the next call', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const rows = helpers.testQueue<number>('', undefined, { latencies: { enqueue: { reply: 100 } } })
    await rows.stats()
    async function* rowsOf() {
      yield 0
      yield* await wait(10).then(() => upTo(20))
    }
    void wait(50).then(() => queue.cancel('0'))
    await toQueue(pipe(queue.source({ until: 'empty' }), flatMapPayload(rowsOf)), rows)
    expect(await rows.stats()).toMatchObject({ enqueuedTotal: 1 })
  }))
