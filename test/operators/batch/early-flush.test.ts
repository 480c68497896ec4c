/** Batches that cannot fill, because a limit holds messages back or the source ends. */
import { batch, type Delivery, drain, mapPayload, merge, mergeMap, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { recorder } from '../../support/stages/calls.ts'

const nines = batch({ size: 9, withinMs: 500 })

it.each([
  [undefined, '0,1@0 2,3@1'],
  ['go', '0,1@0 2,3@1'],
  ['wait', '0,1@50 2,3@101'],
])('at maxClaimed, whenHeldBack: %s flushes %s', (whenHeldBack, calls) =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 5, { limits: { maxClaimed: 2 } }), recorder(1)]
    const flow = queue.source().pipe(batch({ size: 9, withinMs: 50, whenHeldBack }), mergeMap(save, 1))
    await run(flow, { signal: stopAt(200) })
    expect(save.calls.slice(0, 2).join(' ')).toBe(calls)
  }),
)

it('early flushes do not back off without keys, even if another consumer holds some of maxClaimed', () =>
  marbles(async ({ testQueue }) => {
    const [queue, save] = [testQueue('(abcde)', undefined, { limits: { maxClaimed: 2 } }), recorder(1)]
    await wait(1)
    const elsewhere = await queue.receive()
    await run(queue.source().pipe(nines, mergeMap(save, 1)), { signal: stopAt(9) })
    await elsewhere.ack()
    expect(save.calls.slice(0, 3)).toEqual(['b@1', 'c@2', 'd@3'])
  }))

describe('the pause between early flushes', () => {
  /** A queue with a paused key, and with one message of each other key in the given frame. */
  async function blockedQueue({ testQueue }: MarbleHelpers, arrivals: Record<string, number>) {
    const queue = testQueue('', undefined, { perKey: { concurrency: 9 } })
    await queue.pause({ key: 'paused' })
    await queue.enqueue('', { key: 'paused' })
    for (const [key, at] of Object.entries(arrivals)) void wait(at).then(() => queue.enqueue(key, { key }))
    return queue
  }

  it.each([
    ['queue', {}],
    ['broker', { broker: {} }],
  ])('does not end for the message of another %s', (_, options) =>
    marbles(async (helpers) => {
      const queues = [await blockedQueue(helpers, { a: 1, b: 9 }), helpers.testQueue('5ms x', undefined, options)]
      const save = recorder()
      await run(merge(queues.map((queue) => queue.source())).pipe(nines, mergeMap(save, 1)), { signal: stopAt(50) })
      expect(save.calls).toEqual(['a@1', expect.stringMatching(/^(x,b|b,x)@21$/)])
    }),
  )

  it('does not grow while a flushed batch waits for a lane', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await blockedQueue(helpers, { a: 0, b: 5, c: 30, d: 310 }), recorder(150)]
      const flow = queue.source().pipe(batch({ size: 9, withinMs: 500, lookAhead: 1 }), mergeMap(save, 1))
      await run(flow, { signal: stopAt(600) })
      expect(save.calls).toEqual(['a@0', 'b,c@150', 'd@310'])
    }))

  it('leaves no timer after a stop', () =>
    marbles(async (helpers) => {
      const queue = await blockedQueue(helpers, { a: 0, b: 5 })
      await run(queue.source().pipe(nines, mergeMap(recorder(), 1)), { signal: stopAt(9) })
      await wait(1)
      expect(helpers.scheduler.actions).toHaveLength(0)
    }))
})

describe('a batch that still fills', () => {
  it.each([
    ['queue', {}, 0],
    ['broker', { broker: {} }, 1_000],
  ])('is flushed when a drain finds its %s empty', (_, options, pollMs) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2, options), recorder()]
      await drain(queue.source().pipe(batch({ size: 9, withinMs: 5_000 }), mergeMap(save, 1)))
      expect(save.calls).toEqual([`0,1@${pollMs}`])
    }),
  )

  it.each([
    ['released at a stop', rx.identity, [], { acked: 0, released: 2 }],
    ['flushed at a stop after a stage', mapPayload(String, { concurrency: 1 }), ['0,1@9'], { acked: 2, released: 0 }],
  ])('is %s', (_, upstream, calls, summary) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder()]
      const flow = queue.source().pipe(upstream, nines, mergeMap(save, 1))
      expect(await run(flow, { signal: stopAt(9), drainMs: 99 })).toMatchObject(summary)
      expect([save.calls, helpers.scheduler.now()]).toEqual([calls, 9])
    }),
  )

  it('is flushed at the end of its source, without waiting for the key of a later message', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder()]
      const source = rx.of(await queue.receive(), await queue.receive())
      const by = ({ payload }) => payload && wait(20).then(() => payload)
      await run(source.pipe(batch({ size: 9, withinMs: 500, by }), mergeMap(save, 1)))
      expect(save.calls).toEqual(['0@0', '1@20'])
    }))
})

it('batches with an async key complete with their source, before their members are settled', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const batches = rx.of(await queue.receive()).pipe(batch({ size: 9, withinMs: 500, by: async () => 'key' }))
    const members: Delivery<number>[] = []
    for await (const each of batches) members.push(...each)
    expect([members.length, helpers.scheduler.now()]).toEqual([1, 0])
    await members[0].ack()
  }))

// A paused key looks like a key that waits for the open batch. So the batch is flushed early, but ever more rarely.
it.each([
  ['grows fourfold from 20 ms up to withinMs', 'a@0 b@5 c@25 d@105 e@425', 'a@0 b@20 c@100 d@420 e@920', {}],
  ['gathers the messages that arrive in it', 'a@0 b@5 c@15', 'a@0 b,c@20', {}],
  ['ends when a flushed key has another message', 'a@0 b@5 a@9 c@12', 'a@0 b,a@9 c@29', {}],
  ['ends for each key of the last flush', 'a@0 b@5 c@9 b@25', 'a@0 b,c@20 b@25', {}],
  ['does not end for a key of an earlier flush', 'a@0 b@5 a@25', 'a@0 b@20 a@100', {}],
  ['does not end for messages without a key', '@0 @5', '@0 @20', {}],
  ['ends when the batch has all claims of the queue', 'a@0 b@5 c@9', 'a@0 b,c@9', { maxClaimed: 2 }],
  ['ends for a message that a claim has passed over', 'b@8+7 a@10', 'a@10 b@15', {}],
  ['does not end for a message that may just have missed that claim', 'b@9+6 a@10', 'a@10 b@30', {}],
])('the pause between early flushes %s', (_, arrivals, batches, limits) =>
  marbles(async ({ testQueue }) => {
    const [queue, save] = [testQueue('', undefined, { perKey: { concurrency: 9 }, limits }), recorder()]
    await queue.pause({ key: 'paused' })
    await queue.enqueue('', { key: 'paused' })
    // An arrival is `key@frame`, or `key@frame+delay`.
    for (const [key, at, delay = 0] of arrivals.split(' ').map((each) => each.split(/[@+]/)))
      void wait(Number(at)).then(() => queue.enqueue(key, { key: key || undefined, delayMs: Number(delay) }))
    await run(queue.source().pipe(batch({ size: 9, withinMs: 500 }), mergeMap(save, 1)), { signal: stopAt(1_000) })
    expect(save.calls.join(' ')).toBe(batches)
  }),
)
