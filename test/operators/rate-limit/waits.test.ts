/** The waits of a `rateLimit`: after a `RetryAfter`, with `autoAck`, and for whole batches. */
import { batch, drain, flatMapPayload, mapPayload, mergeMap, RetryAfter, rateLimit, retryInPlace, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { countRemembered } from '../../support/remembered.ts'
import { claimedAt, failsFirst, failuresOf, recorder } from '../../support/stages/calls.ts'

const byKey = (options = {}) => rateLimit({ limit: 100, perMs: 100, by: () => 'a', ...options })

it.each([
  ['a RetryAfter', 'released', new RetryAfter(50), {}, 51, { released: 1 }],
  ['a RetryAfter of 0', 'released', new RetryAfter(0), {}, 1_001, { released: 1 }],
  ['a RetryAfter with inPlace', 'kept', new RetryAfter(50, { inPlace: true }), {}, 51, { released: 0 }],
  ['a RetryAfter on a broker', 'requeued', new RetryAfter(50), { broker: {} }, 51, { released: 0 }],
])('after %s, the key waits, and the message is %s', (_, __, error, options, again, summary) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, options)
    const call = recorder(failsFirst(error))
    expect(await run(queue.source().pipe(byKey(), mergeMap(call, 1)), { signal: stopAt(2_000) })).toMatchObject({
      acked: 1,
      ...summary,
    })
    expect(call.calls).toEqual(['0@0', `0@${again}`])
  }),
)

it('a message leaves its lane when its waits in place would add up to maxLeaseMs', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const error = new RetryAfter(400, { inPlace: true })
    await run(
      queue.source({ leaseMs: 1_000, maxLeaseMs: 1_000 }).pipe(byKey(), mergeMap(failsFirst(error, error, error), 1)),
      { signal: stopAt(2_000) },
    )
    expect(queue.claimsOf('0').map(({ unsubscribedFrame }) => unsubscribedFrame)).toEqual([803, 1_204])
  }))

it('the cooldown of a key does not reach a second limit without keys', () =>
  marbles(async (helpers) => {
    const call = recorder(failsFirst(new RetryAfter(50)))
    await run(
      helpers
        .testQueue('a----b|')
        .source()
        .pipe(byKey({ by: ({ id }) => id }), rateLimit({ limit: 100, perMs: 100 }), mergeMap(call, 2)),
    )
    expect(call.calls).toEqual(['a@0', 'b@5', 'a@51'])
  }))

it('a queue with the same keys keeps the cooling message unclaimed', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueue(0, { key: 'a' })
    const claimed = claimedAt(queue, 25)
    expect(
      await run(queue.source().pipe(byKey(), mergeMap(failsFirst(new RetryAfter(50)), 1)), { signal: stopAt(99) }),
    ).toMatchObject({ acked: 1 })
    expect(await claimed).toEqual([0])
  }))

it('the default look-ahead finds another key', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 20)
    await run(
      queue.source().pipe(byKey({ limit: 1, by: ({ payload }) => Number(payload === 19) }), mergeMap(worker(1), 1)),
      { signal: stopAt(9) },
    )
    expect(seen.acks).toEqual(['0', '19'])
  }))

it('a stop releases the batches that have had their turn and wait for a lane', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 8)
    const flow = queue
      .source()
      .pipe(
        batch({ size: 2, withinMs: 1 }),
        byKey({ limit: 1, perMs: 10, by: ([{ payload }]) => Number(payload === 6) }),
        mergeMap(worker(50), 2),
      )
    expect(await run(flow, { signal: stopAt(30) })).toMatchObject({ acked: 4, released: 4 })
    expect(helpers.scheduler.now()).toBe(50)
  }))

it.each([
  ['downstream of an RxJS operator', [rx.tap(() => {})], []],
  ['in its lane', [], [batch({ size: 2, withinMs: 500 })]],
])('with autoAck, each message gets its call after a wait %s', (_, before, after) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6)
    const save = worker(1)
    const limit = rateLimit({ limit: 3, perMs: 90 })
    await run(queue.source({ autoAck: true }).pipe(...before, limit, ...after, mergeMap(save, 2)), {
      signal: stopAt(1_000),
    })
    expect(save.done).toEqual(upTo(6))
  }),
)

it('the second of two steps pays only the limit between them', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    const stage = mapPayload((n) => n, { concurrency: 1 })
    await drain(
      queue
        .source()
        .pipe(rateLimit({ limit: 1, perMs: 100 }), stage, rateLimit({ limit: 100, perMs: 100 }), mergeMap(save, 1)),
    )
    expect(save.calls).toEqual(['0@0', '1@100', '2@200'])
  }))

it.each([Number.POSITIVE_INFINITY, '1'])('a cost of %s fails its delivery', (cost) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures = await failuresOf(
      queue.source().pipe(rateLimit({ limit: 1, perMs: 9, cost: () => cost }), mergeMap(worker(1), 1)),
    )
    expect(failures[0].error.message).toContain('finite number')
  }),
)

it('a limit forgets its idle keys when it has a thousand', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const limit = byKey({ perMs: 1, by: ({ payload }) => `tenant ${payload}` })
    const save = ({ payload }) => payload === 990 && wait(5)
    expect(
      await countRemembered('tenant', () =>
        drain(
          queue.source().pipe(
            flatMapPayload(() => upTo(1_010)),
            limit,
            mergeMap(save, 1),
          ),
        ),
      ),
    ).toBeLessThan(30)
  }))

it('calls that begin within a thousandth of the window all count', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 8)
    const save = recorder()
    await drain(queue.source().pipe(rateLimit({ limit: 4, perMs: 10_000, burst: 4 }), mergeMap(save, 1)))
    expect(save.calls.slice(3, 5)).toEqual(['3@0', '4@10000'])
  }))

it('the cooldown of a key blocks a value that has passed the limit already', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const call = recorder(failsFirst(new RetryAfter(2_500)))
    const flow = queue.source().pipe(byKey({ burst: 9 }), mergeMap(call, 1, { prefetch: 2 }))
    await run(flow, { signal: stopAt(2_400) })
    expect(call.calls).toEqual(['0@0'])
  }))

it('a retry in place pays for all members of its batch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder(failsFirst('busy'))
    const limit = rateLimit({ limit: 4, perMs: 100, burst: 4, cost: ({ length }) => length })
    await drain(
      queue.source().pipe(retryInPlace({ times: 1 }), batch({ size: 3, withinMs: 1 }), limit, mergeMap(save, 1)),
      quiet,
    )
    expect(save.calls).toEqual(['0,1,2@0', '0,1,2@100'])
  }))

it('lookAhead bounds the messages that wait for their key, also after some have passed', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 20)
    const claimed = claimedAt(queue, 5, 505)
    await run(queue.source().pipe(byKey({ limit: 1, lookAhead: 3 }), mergeMap(worker(1), 1)), { signal: stopAt(510) })
    expect(await claimed).toEqual([4, 4])
  }))

it.each([
  ['with', {}],
  ['without', { by: undefined }],
])('a cancelled message leaves its turn to the next one, %s keys', (_, options) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    void wait(50).then(() => queue.cancel('1'))
    await drain(queue.source().pipe(byKey({ limit: 1, ...options }), mergeMap(save, 3)))
    expect(save.calls).toEqual(['0@0', '2@100'])
  }),
)

it('a key does not wait for the end of its last call', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder(500)
    await drain(queue.source().pipe(byKey({ limit: 1 }), mergeMap(save, 3)))
    expect(save.calls).toEqual(['0@0', '1@100', '2@200'])
  }))

it('a small cost of another pipeline does not pass a large one that waits', () =>
  marbles(async (helpers) => {
    const [limit, save] = [rateLimit({ limit: 9, perMs: 90, burst: 9, cost: ({ id }) => Number(id) }), recorder()]
    await Promise.all(
      ['2|', '-9|', '--1|'].map((arrivals) => run(helpers.testQueue(arrivals).source().pipe(limit, mergeMap(save, 1)))),
    )
    expect(save.calls).toEqual(['2@0', '9@90', '1@180'])
  }))

it.each([
  ['20 ms late keeps the pace', 'a 119ms (bc)|', ['a@0', 'b@120', 'c@200']],
  ['later begins a new pace', 'a 120ms (bc)|', ['a@0', 'b@121', 'c@221']],
])('a message that comes %s', (_, arrivals, calls) =>
  marbles(async ({ testQueue }) => {
    const save = recorder()
    await run(
      testQueue(arrivals)
        .source()
        .pipe(rateLimit({ limit: 10, perMs: 1_000 }), mergeMap(save, 1)),
    )
    expect(save.calls).toEqual(calls)
  }),
)

it.each([
  [9, 10_009],
  [10, 10_000],
])('after two calls %i ms apart, a window of ten seconds has room at %i', (gapMs, at) =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder(gapMs)]
    await drain(queue.source().pipe(rateLimit({ limit: 2, perMs: 10_000, burst: 2 }), mergeMap(save, 1)))
    expect(save.calls[2]).toBe(`2@${at}`)
  }),
)

it.each([
  [10, []],
  [11, ['MILLRACE_ERROR']],
])('a cost of %i times the limit of a second warns with %j', (cost, warnings) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    await drain(queue.source().pipe(rateLimit({ limit: 1, perMs: 1_000, cost: () => cost }), mergeMap(String, 1)))
    expect(seen.warnings).toEqual(warnings)
  }),
)

it('a delivery that has failed upstream takes no turn', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 2, { maxDeliveries: 1 }), recorder()]
    const parse = mapPayload((n) => JSON.parse(['{', '1'][n]))
    await drain(queue.source().pipe(parse, rateLimit({ limit: 1, perMs: 100 }), mergeMap(save, 1)), quiet)
    expect(save.calls).toEqual(['1@0'])
  }))

it('an ordinary error does not cool its key', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 2, { maxDeliveries: 1 }), recorder(failsFirst(new Error('bad')))]
    await drain(queue.source().pipe(byKey(), mergeMap(save, 1)), quiet)
    expect(save.calls).toEqual(['0@0', '1@1'])
  }))
