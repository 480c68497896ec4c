/** Programs that were right on 0.8.0, and that the fix of a nearby fault could break. */
import { type Delivery, drain, flatMapPayload, mapParts, mergeMap, pipe, Queue, retryInPlace, toQueue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, upTo } from '../../support/pipelines.js'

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

it('toQueue stores no key, so the limits of the target for that key do not apply', async () => {
  const backend = memoryBackend()
  await using uploads = new Queue<number>('uploads', { backend })
  await using jobs = new Queue<number>('jobs', { backend, perKey: { concurrency: 1 } })
  await uploads.enqueueAll(upTo(2).map((payload) => ({ payload, key: 'anna' })))
  await toQueue(uploads.source({ until: 'empty' }), jobs)
  const keys: unknown[] = []
  for await (const { key } of jobs.peek()) keys.push(key)
  expect(keys).toEqual([undefined, undefined])
})
