/** Ordinary programs that the fix of a nearby fault could break. */
import {
  type Delivery,
  drain,
  flatMapPayload,
  mapParts,
  mapPayload,
  mergeMap,
  oneAtATime,
  pipe,
  RetryAfter,
  rateLimit,
  retryInPlace,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

it('a handler keeps state in the payload of a part, across a retry in place', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const uploads: number[] = []
    const upload = ({ payload }: Delivery<{ n: number; isUploaded?: boolean }>) => {
      if (payload.isUploaded) return
      uploads.push(payload.n)
      payload.isUploaded = true
      throw new Error('the upload is done, but its confirmation has failed')
    }
    const rows = flatMapPayload(() => upTo(3).map((n) => ({ n })))
    const { acked } = await drain(pipe(queue.source(), retryInPlace({ times: 1 }), rows, mergeMap(upload, 1)), quiet)
    expect([acked, uploads]).toEqual([1, [0, 1, 2]])
  }))

it('a file resumes under a pipeline that is built anew, with other functions and more lanes', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const saved: number[] = []
    const failing = mergeMap(({ payload }: Delivery<number>) => {
      if (payload === 3) throw new Error('a bug')
      saved.push(payload)
    }, 1)
    const fixed = mergeMap(({ payload }: Delivery<number>) => void saved.push(payload), 4)
    const finish = mergeMap(() => {}, 1)
    const before = mapParts(() => upTo(6), failing, { resumable: true })
    const after = mapParts(() => [0, 1, 2, 3, 4, 5], fixed, { resumable: true })
    await drain(pipe(queue.source({ until: 'empty' }), before, finish), quiet)
    await drain(pipe(queue.source(), after, finish), { until: 'idle' })
    expect(saved).toEqual(upTo(6))
  }))

it('a program gives up a service that refuses connections after its attempts', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4, { maxDeliveries: 2 })
    let calls = 0
    const call = mergeMap(() => {
      calls += 1
      throw Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
    }, 2)
    await drain(pipe(queue.source(), call), { ...quiet, until: 'idle' })
    expect([calls, (await queue.stats()).dead]).toEqual([8, 4])
  }))

it('an ordered stage keeps all its lanes for a service that prepares some messages after their first call', () =>
  marbles(async (helpers) => {
    const [{ queue }, save, asked] = [await numbers(helpers, 0, { perKey: {} }), worker(1), new Set()]
    await queue.enqueueAll(upTo(64).map((payload) => ({ payload, key: 'a' })))
    const render = async (n: number) => {
      await wait(5)
      if (n % 3 === 1 && !asked.has(n) && asked.add(n)) throw new RetryAfter(6_000)
      return n
    }
    const flow = pipe(queue.source(), mapPayload(render, { concurrency: 16, ordered: true }), mergeMap(save, 1))
    await run(flow, { signal: stopAt(50_000) })
    expect(save.done).toEqual(upTo(64))
  }))

it.each([{}, { by: () => 'a' }])('a RetryAfter keeps the order between a limit with by and oneAtATime(%o)', (options) =>
  marbles(async (helpers) => {
    const [{ queue }, save, refused] = [await numbers(helpers, 0), worker(1), new Set([1])]
    await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: 'a' })))
    const call = async (n: number) => (refused.delete(n) ? Promise.reject(new RetryAfter(3_000)) : n)
    const limit = rateLimit({ limit: 10, perMs: 1_000, by: () => 'host' })
    await run(pipe(queue.source(), limit, mapPayload(call), oneAtATime(options), mergeMap(save, 4)), {
      signal: stopAt(9_000),
    })
    expect(save.done).toEqual(upTo(4))
  }),
)

it.each([
  [
    'a function without lanes',
    [mapPayload(async (_, { key }) => key === 'a' && Promise.reject(new RetryAfter(60_000))), mergeMap(() => {}, 2)],
  ],
  ['delivery.fail', [mergeMap((delivery) => delivery.key === 'a' && delivery.fail(new RetryAfter(60_000)), 2)]],
])('through %s, the RetryAfter of one key does not pause a limit that all keys share', (_, steps) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueue(0, { key: 'a' })
    void wait(500).then(() => queue.enqueue(1, { key: 'b', id: 'b' }))
    const limit = rateLimit({ name: 'api', backend: memoryBackend(), limit: 50, perMs: 1_000 })
    await run(pipe(queue.source(), limit, ...steps), { ...quiet, signal: stopAt(1_000) })
    expect(seen.acks).toEqual(['b'])
  }),
)
