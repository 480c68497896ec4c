/** `toQueue` behind a split, and other copies that are stored together. */
import {
  BatchError,
  batch,
  broadcast,
  collect,
  concatMap,
  type Delivery,
  deadLetter,
  drain,
  flatMapPayload,
  json,
  mapPayload,
  pipe,
  Queue,
  type QueueOptions,
  retryInPlace,
  retryLater,
  toQueue,
} from 'millrace'
import { cancelSweep, faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../support/pipelines.ts'

/** A queue on another backend. `enqueues` counts the calls that store messages there. */
function target<T>({ testQueue }: MarbleHelpers, options: Partial<QueueOptions<T>> = {}) {
  const backend = faultyBackend(testQueue('', undefined, { latencies: { enqueue: '-s-r' } }).backend)
  const to = new Queue<T>('rows', { backend, ...options })
  const enqueues = () => backend.calls.filter((verb) => verb === 'enqueue').length
  const payloadOf = concatMap(({ payload }: Delivery<T>) => payload)
  return { to, backend, enqueues, stored: () => collect(pipe(to.source({ until: 'empty' }), payloadOf)) }
}

const rowsOf = (count: number) => flatMapPayload((n: number) => upTo(count).map((row) => n * count + row))

describe('toQueue behind a split', () => {
  it('stores the parts in their order, with few calls', () =>
    marbles(async (helpers) => {
      const [{ queue }, { to, enqueues, stored }] = [await numbers(helpers, 2), target<number>(helpers)]
      const { acked } = await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(100)), to)
      expect([acked, await stored()]).toEqual([2, upTo(200)])
      expect(enqueues()).toBeLessThanOrEqual(2)
    }))

  it('stores them together in each queue of a list, and through middleware', () =>
    marbles(async (helpers) => {
      const passed: unknown[] = []
      const enqueue = async ({ entries }, next) => {
        await wait(entries[0].payload % 2)
        passed.push(entries[0].payload)
        return next(entries)
      }
      const [one, other] = [target<number>(helpers), target<number>(helpers, { middleware: [{ enqueue }] })]
      const { queue } = await numbers(helpers, 1)
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(60)), [one.to, other.to])
      expect([await one.stored(), await other.stored(), passed]).toEqual([upTo(60), upTo(60), upTo(60)])
      expect(Math.max(one.enqueues(), other.enqueues())).toBeLessThanOrEqual(15)
    }))

  it('decodes the message twice, however many parts it has', () =>
    marbles(async (helpers) => {
      let decodes = 0
      const decode = (bytes: Uint8Array) => {
        decodes += 1
        return json().decode(bytes)
      }
      const { queue } = await numbers(helpers, 1, { codec: { name: 'json', encode: json().encode, decode } })
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(50)), target(helpers).to)
      expect(decodes).toBe(2)
    }))

  it('keeps the digits of a message whose part is the whole payload', () =>
    marbles(async (helpers) => {
      const text = '{"id":12345678901234567890}'
      const codec = { name: 'json', encode: () => Buffer.from(text), decode: json().decode }
      const { queue } = await numbers(helpers, 1, { codec })
      const asText = { name: 'json', encode: json().encode, decode: (bytes) => Buffer.from(bytes).toString() }
      const { to, stored } = target<unknown>(helpers, { codec: asText })
      const branches = broadcast([mapPayload((same) => same), mapPayload(() => ({ id: 1 }))])
      await toQueue(pipe(queue.source({ until: 'empty' }), branches), to)
      expect((await stored()).sort()).toEqual([text, '{"id":1}'])
    }))

  it('calls map for one part at a time', () =>
    marbles(async (helpers) => {
      const [{ queue }, { to, stored }] = [await numbers(helpers, 2), target<number>(helpers)]
      const steps: string[] = []
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(2)), to, async ({ payload }) => {
        steps.push(`(${payload}`)
        await wait(1)
        steps.push(')')
        return -payload - 1
      })
      expect([steps.join(''), await stored()]).toEqual(['(0)(1)(2)(3)', [-1, -2, -3, -4]])
    }))

  it('acks no message before its parts are stored, and holds a bounded number of parts and messages', () =>
    marbles(async (helpers) => {
      for (const [messages, rows, mostParts] of [
        [1, 1_100, 1_000],
        [100, 1, 20],
      ]) {
        const [{ queue, seen }, { to, backend }] = [await numbers(helpers, messages), target<number>(helpers)]
        const held = backend.inject({ verb: 'enqueue', kind: 'hold-request' })
        let mapped = 0
        const stop = stopAt(100)
        const moving = toQueue(pipe(queue.source(), rowsOf(rows)), to, () => ++mapped, { signal: stop })
        await wait(200)
        expect(seen.acks).toEqual([])
        expect(mapped).toBeLessThanOrEqual(mostParts)
        expect(seen.mostClaims).toBeLessThanOrEqual(21)
        held.release()
        await moving
      }
    }))

  it('stores the parts before one that fails, and none behind it', () =>
    marbles(async (helpers) => {
      const [{ queue }, { to, stored }] = [await numbers(helpers, 1, { maxDeliveries: 1 }), target<number>(helpers)]
      const map = ({ payload }: Delivery<number>) => (payload === 5 ? Promise.reject(new Error('bad row')) : payload)
      const summary = await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(9)), to, map, quiet)
      expect([summary.deadLettered, await stored()]).toEqual([1, upTo(5)])
    }))

  it.each([
    ['retryInPlace', retryInPlace({ times: 50, baseMs: 7, factor: 1 })],
    ['retryLater', retryLater(() => 7)],
  ])('keeps the order while a full queue refuses parts, with %s', (_, policy) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 50 })
      const { to } = target<number>(helpers, { limits: { maxLength: 4 } })
      const [taken, stop] = [[] as number[], new AbortController()]
      const take = async ({ payload }: Delivery<number>) => {
        await wait(11)
        if (taken.push(payload) === 20) stop.abort()
      }
      const working = to.work(take, { signal: stop.signal })
      const { acked } = await toQueue(pipe(queue.source({ until: 'idle' }), policy, rowsOf(20)), to, quiet)
      await working
      expect([acked, taken]).toEqual([1, upTo(20)])
    }),
  )

  it('fails only the message whose part the other queue refuses', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
      const { to, stored } = target<number>(helpers, { limits: { maxLength: 3 } })
      const failures: string[] = []
      const onFailure = ({ id, error }) => failures.push(`${id} ${error.name}`)
      await toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(2)), to, { onFailure })
      expect([seen.acks, failures, await stored()]).toEqual([['0'], ['1 QueueFullError', '2 QueueFullError'], upTo(3)])
    }))

  it('acks no message without its parts at any instant of a stop', async () => {
    const split = flatMapPayload((text: string) => [`${text}1`, `${text}2`])
    await cancelSweep({
      arrivals: 'ab',
      frames: 7,
      options: { latencies: { enqueue: '-s-r' } },
      scenario(source, { queue, signal, doneWhen }) {
        const stored = new Set<string>()
        const enqueue = ({ entries }, next) => next(entries).then(() => void stored.add(entries[0].payload))
        doneWhen((id) => stored.has(`${id}1`) && stored.has(`${id}2`))
        const to = new Queue<string>('rows', { backend: queue.backend, middleware: [{ enqueue }] })
        return toQueue(pipe(source, split), to, { signal })
      },
    })
  })
})

describe('the members of a batch', () => {
  const inOneBatch = batch({ size: 50, withinMs: 10 })

  it('reach another backend with one call when they are forwarded together', () =>
    marbles(async (helpers) => {
      const [{ queue }, { to, enqueues, stored }] = [await numbers(helpers, 50), target<number>(helpers)]
      const forward = (all: Delivery<number>[]) => Promise.all(all.map((each) => each.forward(to, each.payload)))
      await drain(pipe(queue.source(), inOneBatch, concatMap(forward)))
      expect([enqueues(), await stored()]).toEqual([1, upTo(50)])
    }))

  it('reach the dead letters of another backend with one call', () =>
    marbles(async (helpers) => {
      const [{ queue }, { to, enqueues, stored }] = [await numbers(helpers, 50), target<number>(helpers)]
      const failAll = concatMap(() => Promise.reject(new BatchError(new Error('bad rows'))))
      await drain(pipe(queue.source(), deadLetter({ when: () => true, to }), inOneBatch, failAll), quiet)
      expect(enqueues()).toBeLessThanOrEqual(2)
      expect(await stored()).toHaveLength(50)
    }))

  it('are forwarded as long as the other queue has room', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const { to, stored } = target<number>(helpers, { limits: { maxLength: 2 } })
      const forward = (all: Delivery<number>[]) =>
        Promise.all(all.map((each) => each.forward(to, each.payload).catch(({ name }) => name)))
      const answers = await collect(pipe(queue.source({ until: 'empty' }), inOneBatch, concatMap(forward)))
      expect([answers, await stored()]).toEqual([[['settled', 'settled', 'QueueFullError']], [0, 1]])
    }))
})
