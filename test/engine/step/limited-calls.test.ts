/** Calls that wait for a `rateLimit` or after a `RetryAfter`: when they begin, and whether their message keeps its lane. */
import {
  BackendUnavailableError,
  batch,
  circuitBreaker,
  drain,
  filter,
  flatMapPayload,
  json,
  mapParts,
  mapPayload,
  mergeMap,
  Queue,
  RetryAfter,
  rateLimit,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, recorder } from '../../support/stages/calls.ts'

const IDLE = { until: 'idle' } as const
const byKey = () => rateLimit({ limit: 100, perMs: 100, by: () => 'a' })
const split = (count: number, options = {}) => flatMapPayload(() => upTo(count), options)
const resumable = (count: number) => split(count, { resumable: true })
const inPlace = (ms: number) => new RetryAfter(ms, { inPlace: true })
const done = () => mergeMap(() => {}, 1)

/** A queue whose one message has been released so often. */
async function releasedBefore(helpers, times: number) {
  const { queue } = await numbers(helpers, 1)
  for (const _ of upTo(times)) await (await queue.receive()).release()
  return queue
}

describe('after a RetryAfter downstream of a rateLimit', () => {
  it.each([
    [498, 0],
    [499, 1],
  ])('waits for a key of 500 and %i ms cause %i releases under a maxLeaseMs of a second', (ms, released) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const source = queue.source({ ...IDLE, leaseMs: 1_000, maxLeaseMs: 1_000 })
      const flow = source.pipe(byKey(), mergeMap(failsFirst(inPlace(500), inPlace(ms)), 1))
      expect(await run(flow)).toMatchObject({ acked: 1, released })
    }),
  )

  it.each([
    ['the same key leaves the message unclaimed', 'a', 0],
    ['another key leaves the wait to the limit', 'b', 1],
  ])('a queue with %s', (_, key, claimed) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a|', { a: { payload: 'a', key } }, { perKey: {} })
      const claims = claimedAt(queue, 25)
      await run(queue.source().pipe(byKey(), mergeMap(failsFirst(new RetryAfter(50)), 1)))
      expect(await claims).toEqual([claimed])
    }),
  )

  it.each([
    ['for the whole wait of a local limit', () => ({}), 'limited'],
    [
      'for a second of the wait of a shared limit',
      (backend) => ({ backend, name: 'api' }),
      expect.not.stringMatching('limited'),
    ],
  ])('the queue cools down %s', (_, optionsOf, state) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const limit = rateLimit({ limit: 900, perMs: 900, ...optionsOf(queue.backend) })
      await run(queue.source().pipe(limit, mergeMap(failsFirst(new RetryAfter(5_000)), 1)), { signal: stopAt(500) })
      await wait(1_000)
      expect(await queue.explain('0')).toMatchObject({ state })
    }),
  )

  it('the message of a broker returns only after the whole wait of a local key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { broker: {} })
      const arrive = recorder()
      const flow = queue.source().pipe(rx.tap(arrive), byKey(), mergeMap(failsFirst(new RetryAfter(5_000)), 1))
      expect([(await run(flow, { signal: stopAt(5_100) })).acked, arrive.calls]).toEqual([1, ['0@0', '0@5001']])
    }))
})

describe('a rateLimit', () => {
  it('paces a retry in place as it paces a new message', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 1), recorder(failsFirst('no'))]
      await drain(
        queue.source().pipe(retryInPlace({ times: 1 }), rateLimit({ limit: 10, perMs: 1_000 }), mergeMap(save, 1)),
        quiet,
      )
      expect(save.calls).toEqual(['0@0', '0@100'])
    }))

  it('spends no turn on a retry that is cancelled while it waits', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder(failsFirst('no'))]
      void wait(50).then(() => queue.cancel('0'))
      await drain(
        queue.source().pipe(retryInPlace({ times: 1 }), rateLimit({ limit: 1, perMs: 100 }), mergeMap(save, 1)),
        quiet,
      )
      expect(save.calls).toEqual(['0@0', '1@100'])
    }))

  it('that is shared and cannot see its handler charges each call once', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 1), recorder(failsFirst('no'))]
      const limit = rateLimit({ name: 'api', backend: queue.backend, limit: 1, perMs: 1_000 })
      const passed = new rx.Subject()
      const working = rx.lastValueFrom(passed.pipe(mergeMap(save, 1)))
      queue
        .source(IDLE)
        .pipe(retryInPlace({ times: 1 }), limit)
        .subscribe(passed)
      await working
      expect(save.calls.map((call) => Math.floor(call.split('@')[1] / 1_000))).toEqual([0, 1])
    }))
})

describe('a message that has been released many times', () => {
  describe.each([
    // A wait in the lane would block the other keys of the limit.
    ['for the key of a rateLimit', byKey, ['outside its lane', 10, 1]],
    ['with a resumable part', () => resumable(1), ['in its lane', 10, 0]],
  ])('and meets a limit in its retry in place waits %s', (_, upstreamOf, afterTen) => {
    it.each([['outside its lane', 9, 1], afterTen])('%s after %i releases', (_, times, released) =>
      marbles(async (helpers) => {
        const queue = await releasedBefore(helpers, times)
        const save = mergeMap(failsFirst('no', new RetryAfter(6_000)), 1)
        const flow = queue.source(IDLE).pipe(retryInPlace({ times: 1 }), upstreamOf(), save)
        expect(await run(flow, quiet)).toMatchObject({ acked: 1, released })
      }),
    )
  })

  it.each([
    ['no part is done', [], 23],
    ['a part is done', [undefined], 10],
  ])('keeps the backoff of a RetryAfter of 0 only without progress: %s', (_, before, ms) =>
    marbles(async (helpers) => {
      const [queue, save] = [await releasedBefore(helpers, 12), recorder(failsFirst(...before, inPlace(0)))]
      await run(queue.source(IDLE).pipe(split(2), mergeMap(save, 1)))
      const [refusedAt, repeatedAt] = save.calls.slice(before.length).map((call) => Number(call.split('@')[1]))
      expect(repeatedAt - refusedAt).toBe(1 + ms)
    }),
  )

  it('is released in its tenth delivery too, if its cursor has advanced', () =>
    marbles(async (helpers) => {
      const queue = await releasedBefore(helpers, 9)
      const flow = queue.source(IDLE).pipe(resumable(2), mergeMap(failsFirst(undefined, new RetryAfter(6_000)), 1))
      expect(await run(flow)).toMatchObject({ acked: 1, released: 1 })
    }))
})

describe('a first part that meets a limit', () => {
  it.each([
    ['a split', () => split(1)],
    ['a resumable split', () => resumable(1)],
  ])('in %s keeps its lane if a release would repeat an earlier mapParts', (_, splitOf) =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('a|', { a: { payload: 'a', key: 'a' } }, { perKey: {} }).source()
      const flow = source.pipe(
        mapParts(() => [1], done()),
        splitOf(),
        mergeMap(failsFirst(new RetryAfter(6_000)), 1),
      )
      expect(await run(flow)).toMatchObject({ acked: 1, released: 0 })
    }),
  )

  it('keeps its lane if the store cannot cool down', () =>
    marbles(async (helpers) => {
      const { name, backend } = (await numbers(helpers, 0)).queue
      const queue = new Queue(name, { backend: { ...backend, features: { ...backend.features, claimLimits: false } } })
      await queue.enqueue(0)
      const flow = queue.source(IDLE).pipe(split(1), mergeMap(failsFirst(new RetryAfter(50)), 1))
      expect(await run(flow)).toMatchObject({ acked: 1, released: 0, requeued: 0 })
    }))
})

describe('a wait in place', () => {
  it('ends with a release if a circuit has opened meanwhile', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder(failsFirst(inPlace(50), 'no'))]
      const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 900 })
      const claims = claimedAt(queue, 52)
      await run(queue.source().pipe(circuit, mergeMap(save, 2)), { signal: stopAt(100), ...quiet })
      expect([save.calls, await claims]).toEqual([['0@0', '1@0'], [0]])
    }))

  it('goes on for the rest of a batch when a member is cancelled', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder(failsFirst(inPlace(50)))]
      void wait(10).then(() => queue.cancel('0'))
      await drain(queue.source().pipe(batch({ size: 2, withinMs: 1 }), mergeMap(save, 1)))
      expect(save.calls).toEqual(['0,1@0', '1@51'])
    }))

  it('in a filter ends at the cancel of its message', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      void wait(10).then(() => queue.cancel('0'))
      await drain(queue.source().pipe(filter(failsFirst(inPlace(500)), { otherwise: 'ack' }), done()))
      expect(helpers.scheduler.now()).toBe(10)
    }))

  it('in a filter does not count towards the maxLeaseMs of the handler', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const source = queue.source({ leaseMs: 300, maxLeaseMs: 1_000 })
      const flow = source.pipe(
        filter(failsFirst(inPlace(900)), { otherwise: 'ack' }),
        mergeMap(() => wait(900), 1),
      )
      expect(await drain(flow)).toMatchObject({ acked: 1, lost: 0, released: 0 })
    }))

  it('of a split inside a resumable split ends at a stop that it would outlast', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = queue.source().pipe(resumable(1), split(2), mergeMap(failsFirst(undefined, inPlace(9_000)), 1))
      expect(await run(flow, { signal: stopAt(10), drainMs: 1_000 })).toMatchObject({ acked: 0, released: 1 })
      expect(helpers.scheduler.now()).toBe(10)
    }))
})

it.each([
  [true, [0, 1], [0, 1, 0, 1]],
  [false, [1, 0], [0, 1, 0]],
])('after a long RetryAfter in a stage with ordered: %s, resumable parts are saved as %j', (ordered, saved, calls) =>
  marbles(async (helpers) => {
    const [{ queue }, seen] = [await numbers(helpers, 1), { calls: [], saved: [] }]
    const lookUp = async (row: number) => {
      const isFirst = seen.calls.push(row) === 1
      await wait(1 + 5 * row)
      return isFirst ? Promise.reject(new RetryAfter(6_000)) : row
    }
    const save = mergeMap(({ payload }) => void seen.saved.push(payload), 1)
    await run(queue.source(IDLE).pipe(resumable(2), mapPayload(lookUp, { concurrency: 2, ordered }), save))
    expect(seen).toEqual({ calls, saved })
  }),
)

it('the outage of a codec in a handler cools down the queue, and not the key of a rateLimit', () =>
  marbles(async ({ testQueue }) => {
    const encode = () => Promise.reject(new BackendUnavailableError('the key service is down'))
    const [queue, target] = [
      testQueue('a'),
      testQueue('', undefined, { codec: { name: 'own', encode, decode: json().decode } }),
    ]
    const claimed = claimedAt(queue, 25)
    const send = recorder(() => target.enqueue('b'))
    await run(queue.source().pipe(byKey(), mergeMap(send, 1)), { signal: stopAt(1_500) })
    expect([await claimed, send.calls]).toEqual([[0], ['a@0', 'a@1000']])
  }))
