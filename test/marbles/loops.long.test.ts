/** What a loop holds, and what happens to that when the loop ends. */
import { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { batch, type Delivery, type Flow, forEach, merge, pipe, type QueueSource } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { noop, take, tap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames } from '../support/marbles/handlers.ts'
import { recordWarnings } from '../support/marbles/warnings.ts'

async function queueOf({ testQueue }: MarbleHelpers, count: number) {
  const queue = testQueue<number>('', undefined, { maxDeliveries: 1 })
  await queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ payload })))
  return queue
}

async function ignoreAll(flow: Flow<unknown>): Promise<void> {
  for await (const _ of flow);
}

describe.each([
  [{}, 1_000],
  [{ credit: 4 }, 4],
])('a loop that settles nothing, with %o', (options, bound) => {
  it.each<[string, (source: QueueSource<number>) => Promise<void>]>([
    ['for await', ignoreAll],
    ['forEach', (source) => forEach(source, () => {})],
    ['a loop over batches', (source) => ignoreAll(pipe(source, batch({ size: 3, withinMs: 1 })))],
    ['a loop behind tap', (source) => ignoreAll(pipe(source, tap(noop)))],
    ['a loop behind merge', (source) => ignoreAll(merge([[source]]))],
  ])(`holds ${bound} deliveries in %s, and warns`, (_, loop) =>
    marbles(async (helpers) => {
      const warnings = recordWarnings()
      const queue = await queueOf(helpers, bound + 10)
      const source = queue.source({ ...options, graceMs: 0 })
      const looping = loop(source)
      await frames(10)
      expect(queue.inspect().stats.claimed).toBe(bound)
      expect(warnings()).toEqual([expect.stringMatching(`^MILLRACE_CREDIT: .* ${bound} `)])
      await Promise.all([source.stop(), looping])
    }),
  )
})

describe('a loop', () => {
  it('holds 1,000 deliveries of merged sources together', () =>
    marbles(async (helpers) => {
      const queues = [await queueOf(helpers, 600), await queueOf(helpers, 600)]
      const sources = queues.map((queue) => queue.source())
      const looping = ignoreAll(merge(sources.map((source) => [source] as const)))
      await frames(10)
      expect(queues.map((queue) => queue.inspect().stats.claimed)).toEqual([500, 500])
      await Promise.all([looping, ...sources.map((source) => source.stop({ graceMs: 0 }))])
    }))

  it('goes on when a delivery is settled', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcd|)')
      void forEach(queue.source({ credit: 2 }), (delivery) => void frames(5).then(() => delivery.ack()))
      expectObservable(queue.acks).toBe('-----(ab)-(cd)')
    }))

  it('that settles each batch gets batches of more than 1,000, and no warning', () =>
    marbles(async (helpers) => {
      const warnings = recordWarnings()
      const source = (await queueOf(helpers, 1_200)).source({ until: 'empty' })
      const sizes: number[] = []
      for await (const members of pipe(source, batch({ size: 1_100, withinMs: 1 }))) {
        sizes.push(members.length)
        for (const member of members) void member.ack()
      }
      expect([sizes, warnings()]).toEqual([[1_100, 100], []])
    }))

  it('gets all that take lets through', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abc)')
      for await (const delivery of pipe(queue.source(), take(2))) await frames(1).then(() => delivery.ack())
      expect(queue.inspect().stats).toMatchObject({ ackedTotal: 2, ready: 1 })
    }))

  it('behind tap can stop its own source', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('(ab)').source({ graceMs: 1 })
      for await (const _ of pipe(source, tap(noop))) expect(await source.stop()).toMatchObject({ released: 1 })
      expect.assertions(1)
    }))
})

describe('a stream of Node that has read ahead', () => {
  it.each([
    ['releases all at an abort', 'AbortError', { ready: 29, dead: 0 }],
    ['fails only the message at which its sink has failed', 'Error', { ready: 28, dead: 1 }],
  ])('%s', (_, name, stats) =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, 30)
      const stop = new AbortController()
      const write = async (delivery: Delivery<number>, _: unknown, done: (error?: Error) => void) => {
        await frames(5)
        if (delivery.payload === 0) await delivery.ack().then(() => done())
        else if (name === 'AbortError') stop.abort()
        else done(new Error('no'))
      }
      const piped = pipeline(Readable.from(queue.source()), new Writable({ objectMode: true, write }), stop)
      await expect(piped).rejects.toMatchObject({ name })
      await frames(1)
      expect(queue.inspect().stats).toMatchObject({ ...stats, ackedTotal: 1, claimed: 0 })
    }),
  )
})
