/** How large batches get, and how much they hold, with heavy payloads and with many keys. */
import { batch, drain, flatMapPayload, mapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'

const stage = mapPayload((n) => n, { concurrency: 8 })

function saving(ms: number) {
  const save = (all: unknown[]) => wait(ms).then(() => save.sizes.push(all.length))
  save.sizes = [] as number[]
  return save
}

describe('batches of 5 MB', () => {
  const limits = { size: 1_000, withinMs: 50, bytes: 5_000_000, bytesOf: () => 500_000 }

  it.each([
    ['a queue', rx.identity],
    ['a stage', stage],
    ['a split', flatMapPayload((n) => [n])],
  ])('hold a few batches downstream of %s, and keep two lanes busy', (_, upstream) =>
    marbles(async (helpers) => {
      const [{ queue, seen }, save] = [await numbers(helpers, 200), saving(100)]
      await drain(pipe(queue.source(), upstream, batch(limits), mergeMap(save, 2)))
      expect(seen.mostClaims).toBeLessThanOrEqual(70)
      expect(save.sizes).toEqual(upTo(20).map(() => 10))
      expect(helpers.scheduler.now()).toBeLessThan(1_010)
    }),
  )

  it('block a stage whose results become large after small ones', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 200)
      const growing = batch<number>({ ...limits, bytesOf: ({ payload }) => (payload < 5 ? 10 : 500_000) })
      await drain(pipe(queue.source(), stage, growing, mergeMap(saving(100), 2)))
      expect(seen.mostClaims).toBeLessThanOrEqual(70)
    }))

  it.each([
    ['light payloads', { size: 100, bytesOf: () => 0 }, 100],
    ['many keys', { by: ({ payload }) => payload % 10 }, 10],
    ['payloads over the limit', { bytesOf: () => Number.POSITIVE_INFINITY }, 1],
  ])('are still full with %s', (_, options, size) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 100), saving(1)]
      await drain(pipe(queue.source(), batch({ ...limits, ...options }), mergeMap(save, 1)))
      expect(save.sizes).toEqual(upTo(100 / size).map(() => size))
    }),
  )
})

describe.each([
  ['is paused', (queue) => queue.pause({ key: 'other' })],
  ['is in flight elsewhere', (queue) => void queue.work(() => wait(3_000), { signal: stopAt(2_000) })],
])('while an unrelated key %s', (_, block) => {
  async function play(helpers, upstream, options) {
    const [{ queue }, save] = [await numbers(helpers, 0, { perKey: { concurrency: 1 }, ...options }), saving(1)]
    await queue.enqueueAll(upTo(2).map((payload) => ({ payload, key: 'other' })))
    await block(queue)
    await wait(10)
    const working = run(pipe(queue.source(), upstream, batch({ size: 500, withinMs: 500 }), mergeMap(save, 1)), {
      signal: stopAt(1_900),
    })
    for (const n of upTo(100)) await wait(10).then(() => queue.enqueue(n, { key: `key-${n}` }))
    return { queue, working, sizes: save.sizes }
  }

  it.each([
    ['a queue', rx.identity, {}],
    ['a stage', stage, {}],
    ['a slow store', rx.identity, { latencies: { claim: '--s--r' } }],
    ['a queue with maxClaimed', rx.identity, { limits: { maxClaimed: 1_000 } }],
  ])('rows of distinct keys still gather downstream of %s', (_, upstream, options) =>
    marbles(async (helpers) => {
      const { working, sizes } = await play(helpers, upstream, options)
      expect((await working).acked).toBe(100)
      expect(sizes.length).toBeLessThanOrEqual(7)
    }),
  )

  it('a key with a backlog waits for withinMs only once', () =>
    marbles(async (helpers) => {
      const { queue, working } = await play(helpers, rx.identity, {})
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload, key: 'busy' })))
      expect((await working).acked).toBe(120)
    }))
})

describe('with 20 keys, a lookAhead', () => {
  const byKey = { size: 5, withinMs: 20, by: ({ payload }) => payload % 20 }

  it.each([
    ['fixed', 1],
    ['changing', rx.of(1)],
  ])('fills the batches while %s lanes are busy, and bounds the claims', (_, lanes) =>
    marbles(async (helpers) => {
      const [{ queue, seen }, save] = [await numbers(helpers, 300, { latencies: { claim: '--s--r' } }), saving(100)]
      const { released } = await drain(pipe(queue.source(), batch({ ...byKey, lookAhead: 100 }), mergeMap(save, lanes)))
      expect([save.sizes, seen.mostClaims, released]).toEqual([upTo(60).map(() => 5), 105, 0])
      expect(helpers.scheduler.now()).toBeLessThan(6_020)
    }),
  )

  it('leaves no claim at a stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 120)
      await run(pipe(queue.source(), batch({ ...byKey, lookAhead: 100 }), mergeMap(saving(100), 1)), {
        signal: stopAt(50),
      })
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, ready: 115 })
    }))

  it('is what the report advises', () =>
    marbles(async (helpers) => {
      const remedies: string[] = []
      for (const lookAhead of [0, 100]) {
        const { queue } = await numbers(helpers, 200)
        const stop = new AbortController()
        const onReport = ({ bottleneck }) => stop.signal.aborted || stop.abort(remedies.push(bottleneck.remedy))
        await run(pipe(queue.source(), batch({ ...byKey, lookAhead }), mergeMap(saving(1_000), 1)), {
          signal: stop.signal,
          onReport,
        })
      }
      expect(remedies.map((remedy) => remedy.includes('lookAhead'))).toEqual([true, false])
    }))

  it.each([-1, 1.5, 1e6])('of %d is refused', (lookAhead) => {
    expect(() => batch({ ...byKey, lookAhead })).toThrow('batch.lookAhead must be')
  })
})
