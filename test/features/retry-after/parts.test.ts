/** A `RetryAfter` in a pipeline of stages repeats no finished part, and work that does repeat is reported. */
import {
  batch,
  broadcast,
  drain,
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { limitedApi, payloads, rows } from '../../support/stages/limited-api.ts'

describe('a part that meets a limit waits, and no part is paid twice', () => {
  it.each([
    ['in a handler', (call) => mergeMap((row) => call(payloads(row)), 4)],
    ['in a stage', (call) => (all) => pipe(all, mapPayload(call, { concurrency: 4 }), mergeMap(worker(1), 1))],
    [
      'in a batch',
      (call) => (all) =>
        pipe(
          all,
          batch({ size: 2, withinMs: 1 }),
          mergeMap((two) => call(payloads(two)), 4),
        ),
    ],
    [
      'in a filter',
      (call) => (all) =>
        pipe(
          all,
          filter(({ payload }) => call(payload), { otherwise: 'ack' }),
          mergeMap(worker(1), 4),
        ),
    ],
    [
      'in a mapPayload without lanes',
      (call) => (all) =>
        pipe(
          all,
          mapPayload((row) => call(row)),
          mergeMap(worker(1), 4),
        ),
    ],
    ['with a time limit', (call) => mergeMap((row) => call(payloads(row)), 4, { timeoutMs: 100 })],
    ['in one branch', (call) => broadcast([mergeMap((row) => call(payloads(row)), 4), mergeMap(worker(1), 1)])],
    [
      'in a second split',
      (call) => (all) =>
        pipe(
          all,
          flatMapPayload((row) => call([row]), { concurrency: 4 }),
          mergeMap(worker(1), 1),
        ),
    ],
  ])('%s', (_, stepOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 2)
      const api = limitedApi(10)
      const summary = await run(pipe(queue.source(), rows(), stepOf(api.call)), { signal: stopAt(6_000) })
      expect([summary.acked, seen.warnings]).toEqual([2, []])
      expect([api.paid.length, new Set(api.paid).size]).toEqual([50, 50])
      // Lanes that begin in the same instant may each meet the limit once.
      expect(api.refusals).toBeLessThanOrEqual(4 * 4)
    }),
  )
})

describe('while a part waits out a RetryAfter', () => {
  /** Refuses the first call for row 2. */
  function refusing(ms: number, calls: string[] = []) {
    return async ({ payload }) => {
      calls.push(payload)
      await wait(payload === '0.2' ? 1 : 10)
      if (payload === '0.2' && calls.indexOf(payload) === calls.lastIndexOf(payload)) throw new RetryAfter(ms)
    }
  }

  it('the other lanes of its step begin nothing', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const calls: string[] = []
      const working = drain(pipe(queue.source(), rows(8), mergeMap(refusing(500, calls), 3)))
      await wait(500)
      expect(calls).toEqual(['0.0', '0.1', '0.2'])
      expect([(await working).acked, calls.length]).toEqual([1, 9])
    }))

  it('a stop gives its message back at once, uncounted and without a warning', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const working = run(pipe(queue.source(), rows(8), mergeMap(refusing(50_000), 3)), { signal: stopAt(100) })
      await wait(101)
      expect([queue.inspect().messages, seen.warnings]).toMatchObject([[{ state: 'ready', attempt: 1 }], []])
      await working
    }))

  it('the waits end in their order, and no later part overtakes them', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const calls: string[] = []
      // The second refusal moves the end of the cooldown, while row 2 waits and before row 3 comes.
      const refusals = new Map([
        ['0.0', 1],
        ['0.1', 50],
      ])
      const call = async ({ payload }) => {
        calls.push(payload)
        const ms = refusals.get(payload)
        if (refusals.delete(payload)) await wait(ms).then(() => Promise.reject(new RetryAfter(100)))
      }
      const paced = mapPayload((row) => wait({ '0.2': 10, '0.3': 60 }[row] ?? 0).then(() => row), { concurrency: 4 })
      await drain(pipe(queue.source(), rows(4), paced, mergeMap(call, 4)))
      expect(calls).toEqual(['0.0', '0.1', '0.0', '0.2', '0.1', '0.3'])
    }))

  it('the time limit of a handler that has thrown at once ends no process', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors = [new RetryAfter(60_000)]
      const call = () => {
        if (errors.length > 0) throw errors.pop()
      }
      expect(await drain(pipe(queue.source(), rows(1), mergeMap(call, 1, { timeoutMs: 100 })))).toMatchObject({
        acked: 1,
      })
    }))

  it('drainMs lets it end', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = pipe(queue.source(), rows(8), mergeMap(refusing(500), 3))
      expect(await run(flow, { signal: stopAt(100), drainMs: 1_000 })).toMatchObject({ acked: 1 })
    }))

  it('the failure of another part ends the wait', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const refuse = refusing(50_000)
      const save = (row) =>
        row.payload === '0.0' ? wait(20).then(() => Promise.reject(new Error('bad'))) : refuse(row)
      const summary = await run(pipe(queue.source(), rows(8), mergeMap(save, 3)), { signal: stopAt(100), ...quiet })
      expect(summary).toMatchObject({ deadLettered: 1, settledDuringGrace: 0 })
    }))

  it('it keeps its tries of retryInPlace', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const errors = [new RetryAfter(10), new RetryAfter(0), new Error('once')]
      const save = mergeMap(() => (errors.length > 0 ? Promise.reject(errors.shift()) : undefined), 1)
      const flow = pipe(queue.source(), retryInPlace({ times: 1 }), rows(1), save)
      expect(await drain(flow, quiet)).toMatchObject({ acked: 1 })
    }))

  it('the search of a failed batch goes on afterwards', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors = [new Error('a deadlock'), undefined, new RetryAfter(100)]
      const saved: string[] = []
      const save = (all) => {
        const error = errors.shift()
        if (error) throw error
        saved.push(...payloads(all))
      }
      const flow = pipe(queue.source(), rows(25), batch({ size: 25, withinMs: 10 }), mergeMap(save, 1))
      expect([(await drain(flow, quiet)).released, saved.length]).toEqual([0, 25])
    }))
})

it.each([
  ['stage', (call) => mapPayload(call, { concurrency: 8 })],
  ['filter', (call) => filter(({ id }) => call(id), { otherwise: 'ack' })],
])('a whole message that has passed the limited %s goes on to its handler', (_, stepOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const api = limitedApi(3)
    const flow = pipe(queue.source(), stepOf(api.call), batch({ size: 8, withinMs: 50 }), mergeMap(worker(1), 1))
    const { acked } = await run(flow, { signal: stopAt(5_000) })
    expect([acked, api.paid.length]).toEqual([9, 9])
  }),
)

it('a filter is not called again for a part that has gone back meanwhile', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    let calls = 0
    const refuse = filter(() => ++calls && wait(10).then(() => Promise.reject(new RetryAfter(1_000))), {
      otherwise: 'ack',
    })
    await run(pipe(queue.source(), rows(1), refuse, mergeMap(worker(1), 1)), { signal: stopAt(5) })
    await wait(100)
    expect(calls).toBe(1)
  }))

describe('a whole message that waits in place', () => {
  const once =
    (errors = [new RetryAfter(500, { inPlace: true })]) =>
    async () =>
      errors.length === 0 || Promise.reject(errors.pop())

  it('in a filter is acked by autoAck all the same', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const source = queue.source({ autoAck: true, until: 'empty' })
      for await (const { settled } of pipe(source, filter(once(), { otherwise: 'ack' }))) expect(settled).toBe(true)
      expect(queue.inspect().stats.ackedTotal).toBe(1)
    }))

  it('goes back at once at a stop, if no stage has begun it', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const working = run(pipe(queue.source(), mergeMap(once(), 1)), { signal: stopAt(5), drainMs: 1_000 })
      expect(await Promise.race([working, wait(10)])).toMatchObject({ released: 1 })
    }))
})

describe('a RetryAfter of the handler behind a paid stage', () => {
  async function play(helpers, options) {
    const { queue, seen } = await numbers(helpers, 30)
    const [enrich, save] = [worker<number>(1), worker<number>(1)]
    let calls = 0
    const refuseSome = (all) => (++calls % 3 === 0 ? Promise.reject(new RetryAfter(100, options)) : save(all))
    const stage = mapPayload((n, delivery) => enrich(delivery).then(() => n), { concurrency: 4, ordered: true })
    await drain(pipe(queue.source(), stage, batch({ size: 5, withinMs: 5 }), mergeMap(refuseSome, 1)))
    expect(save.done).toEqual(upTo(30))
    return { repeats: enrich.done.length - 30, warnings: seen.warnings }
  }

  it('repeats that stage', () =>
    marbles(async (helpers) => {
      const { repeats, warnings } = await play(helpers, {})
      expect([repeats > 0, warnings]).toEqual([true, []])
    }))

  it('repeats nothing with inPlace', () =>
    marbles(async (helpers) => expect(await play(helpers, { inPlace: true })).toEqual({ repeats: 0, warnings: [] })))
})

describe('the process warns when finished work goes back uncounted', () => {
  const atRow3 = (end) => mergeMap((row) => (row.payload === '0.3' ? end(row) : wait(1)), 1)

  it.each([
    ['a wait of more than maxLeaseMs', () => [rows(), atRow3(() => Promise.reject(new RetryAfter(2_000)))]],
    ['waits that add up to maxLeaseMs', () => [rows(), atRow3(() => Promise.reject(new RetryAfter(300)))]],
    ['a release by hand', () => [rows(), atRow3((row) => row.release())]],
    [
      'a filter that requeues',
      () => [rows(), filter(({ payload }) => payload !== '0.3', { otherwise: 'requeue' }), mergeMap(worker(1), 1)],
    ],
    [
      'a RetryAfter in the middle of a split',
      () => [
        flatMapPayload(async function* () {
          yield* [1, 2]
          throw new RetryAfter(100)
        }),
        mergeMap(worker(1), 1),
      ],
    ],
    [
      'a retry in place that finds the limit used up by its own failed call',
      (calls = { count: 0 }) => [
        retryInPlace({ times: 2, baseMs: 1 }),
        mergeMap(
          () => Promise.reject(++calls.count % 2 ? new Error('poison') : new RetryAfter(50, { inPlace: false })),
          1,
        ),
      ],
    ],
    [
      'a handler that finds the limit used up by an earlier step',
      () => [mapPayload(() => wait(1)), mergeMap(() => Promise.reject(new RetryAfter(50)), 1)],
    ],
  ])('after %s', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      await run(queue.source({ leaseMs: 500, maxLeaseMs: 1_000 }).pipe(...operatorsOf()), {
        signal: stopAt(1_200),
        ...quiet,
      })
      expect([seen.warnings, queue.inspect().messages]).toMatchObject([['MILLRACE_STALLED'], [{ attempt: 1 }]])
    }),
  )
})

it('a handler behind a stage may poll by an uncounted requeue, and the process does not warn', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const poll = mergeMap((job) => job.deliveryCount > 20 || job.requeue({ delayMs: 5, countAttempt: false }), 1)
    const flow = pipe(
      queue.source(),
      mapPayload((n) => n, { concurrency: 1 }),
      poll,
    )
    expect([(await run(flow, { signal: stopAt(30_000) })).acked, seen.warnings]).toEqual([1, []])
  }))
