/** Under `runWorker`, a key is only a label until the queue or the program asks for more. */
import { batch, bulkhead, filter, mapPayload, mergeMap, oneAtATime, pipe, rateLimit, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../support/pipelines.ts'
import { inHours, MINUTE, now, SECOND } from '../support/service-outages/kit.ts'
import { untilAborted } from '../support/stages/calls.ts'

const until = (ms: number, options = {}) => ({ handleSignals: false, signal: stopAt(ms), ...options })
const jobs = (count: number, options = {}) => upTo(count).map((payload) => ({ payload, key: 'anna', ...options }))

describe('without perKey', () => {
  const slowly = (value) => wait(15 * SECOND).then(() => value)
  const PIPELINES = {
    handler: (save) => [mergeMap((job) => slowly(job).then(save), 10)],
    stage: (save) => [mapPayload(slowly, { concurrency: 10 }), mergeMap(save, 2)],
    'async filter': (save) => [filter(() => slowly(true), { otherwise: 'ack' }), mergeMap(save, 10)],
    batch: (save) => [
      batch({ size: 2, withinMs: 10 }),
      mergeMap((members) => slowly(members).then(() => members.map(save)), 5),
    ],
  }

  /** When each payload was saved, by a worker that begins with a backlog. An urgent job comes after 20 s. */
  async function play(name: string, options: object): Promise<Map<unknown, number>> {
    const savedAt = new Map<unknown, number>()
    await inHours(async ({ testQueue }) => {
      const queue = testQueue('', {}, { onWarning() {} })
      await queue.enqueueAll(jobs(200, { priority: 5, ttlMs: MINUTE, ...options }))
      await queue.enqueue('urgent', { delayMs: 20 * SECOND, priority: 0, ...options })
      const operators = PIPELINES[name](({ payload }) => void savedAt.set(payload, now()))
      await runWorker(pipe(queue.source(), ...operators), until(10 * MINUTE))
    })
    return savedAt
  }

  it.each(Object.keys(PIPELINES))('a key undoes neither a priority nor a ttlMs in front of a slow %s', async (name) => {
    const savedAt = await play(name, { key: 'anna' })
    expect(savedAt.get('urgent')).toBeLessThanOrEqual(46 * SECOND)
    expect(savedAt.size).toBeLessThanOrEqual(50)
    expect(savedAt).toEqual(await play(name, { key: undefined }))
  })

  it('a worker claims only for its lanes, and gives no warning', () =>
    inHours(async ({ testQueue }) => {
      const warnings: string[] = []
      const queue = testQueue('', {}, { onWarning: ({ message }) => warnings.push(message) })
      await queue.enqueueAll(jobs(100))
      const worker = queue.runWorker(untilAborted, until(MINUTE / 2, { concurrency: 3 }))
      await wait(MINUTE / 4)
      expect([queue.inspect().stats.claimed, warnings]).toEqual([3, []])
      await worker
    }))

  it('a warning names perKey when one key holds the lanes, and others wait', () =>
    inHours(async ({ testQueue }) => {
      const warnings: string[] = []
      const queue = testQueue('', {}, { onWarning: ({ message }) => warnings.push(message) })
      await queue.enqueueAll([...jobs(100), ...jobs(5, { key: 'ben' })])
      await queue.runWorker(() => wait(5 * SECOND), until(2 * MINUTE, { concurrency: 8 }))
      expect(warnings.join()).toMatch(/The key "anna" holds most of the 8 lanes.*perKey: \{\}/)
    }))
})

describe('a tenant passes one that hangs', () => {
  const byKey = { by: ({ key }) => key }

  it.each([
    ['with perKey', { perKey: {} }, {}, []],
    ['with a rate for each key', { rate: { limit: 1_000, perMs: SECOND, perKey: true } }, {}, []],
    ['with a named isolateKeys', {}, { isolateKeys: true }, []],
    ['on a broker', { broker: {} }, {}, []],
    ['behind oneAtATime', {}, {}, [oneAtATime(byKey)]],
    ['behind a rateLimit for each key', {}, {}, [rateLimit({ limit: 1_000, perMs: SECOND, burst: 50, ...byKey })]],
    ['behind a bulkhead', {}, {}, [bulkhead({ concurrency: 2 })]],
  ])('%s', (_, settings, options, operators) =>
    inHours(async ({ testQueue }) => {
      const queue = testQueue('', {}, { ...settings, onWarning() {} })
      await queue.enqueueAll([...jobs(50), { payload: 0, key: 'ben' }])
      const sent: string[] = []
      const send = (job) => (job.key === 'anna' ? untilAborted(job) : sent.push(job.key))
      await runWorker(pipe(queue.source(), ...operators, mergeMap(send, 8)), until(MINUTE, options))
      expect(sent).toEqual(['ben'])
    }),
  )
})
