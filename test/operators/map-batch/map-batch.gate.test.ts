import {
  BatchError,
  batch,
  circuitBreaker,
  drain,
  flatMapPayload,
  mapBatch,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  RetryAfter,
  retryInPlace,
  run,
} from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { failsFirst, failuresOf, never, recorder } from '../../support/stages/calls.ts'

const tens = () => batch({ size: 10, withinMs: 5 })
const sorted = (all: number[]) => all.toSorted((one, other) => one - other)

/** Doubles each number in 100 ms, unless `check` throws, and remembers the size of each call. */
function doubling(check = (_: number[], __) => {}) {
  const double = async (all: number[], deliveries) => {
    double.sizes.push(all.length)
    await wait(100)
    check(all, deliveries)
    return all.map((n) => 2 * n)
  }
  double.sizes = [] as number[]
  return double
}

describe('mapBatch', () => {
  it('makes one call for each batch, and each delivery goes on with its own result', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 45)
      const double = doubling()
      const results: boolean[] = []
      const save = mergeMap(({ id, payload }) => results.push(payload === 2 * Number(id)), 1)
      const { acked } = await drain(pipe(queue.source(), tens(), mapBatch(double, { concurrency: 2 }), save))
      expect([acked, double.sizes, results]).toEqual([45, [10, 10, 10, 10, 5], upTo(45).map(() => true)])
      expect(seen.mostClaims).toBe(39)
    }))

  it('works while the stage before it and the handler after it work', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 500)
      const save = worker<number>(5)
      const flow = pipe(
        queue.source(),
        mapPayload((n) => wait(5).then(() => n), { concurrency: 1 }),
        batch({ size: 10, withinMs: 100 }),
        mapBatch(doubling(), { concurrency: 3 }),
        mergeMap(save, 1),
      )
      await run(flow, { signal: stopAt(2_000) })
      // The stage and the handler can each do 200 a second, and the first batch takes 150 ms.
      expect(save.done.length).toBeGreaterThan(0.95 * 200 * 1.85)
    }))

  it.each([{}, { ordered: true }, { prefetch: 1 }])(
    'makes its next call while the results of the last one leave: %j',
    (options) =>
      marbles(async (helpers) => {
        const { queue, seen } = await numbers(helpers, 500)
        const save = worker<number>(10)
        const embed = mapBatch(doubling(), { concurrency: 1, ...options })
        await run(pipe(queue.source(), tens(), embed, mergeMap(save, 1)), { signal: stopAt(2_100) })
        // Both steps can do 100 a second. The lane has one batch at work, and one whose results leave.
        expect(save.done.length).toBeGreaterThan(0.95 * 200)
        expect(seen.mostClaims).toBeLessThanOrEqual(10 * (2 + (options.prefetch ?? 0)) + 1)
      }),
  )

  it('holds two batches for each lane before a slow handler', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      await drain(pipe(queue.source(), tens(), mapBatch(doubling(), { concurrency: 2 }), mergeMap(worker(500), 8)))
      expect(seen.mostClaims).toBe(2 * 2 * 10 + 8)
    }))

  it('keeps the order of the batches with ordered', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 40)
      const save = worker<number>(0)
      const slowFirst = (all: number[]) => wait(100 - all[0]).then(() => all)
      await drain(
        pipe(queue.source(), tens(), mapBatch(slowFirst, { concurrency: 4, ordered: true }), mergeMap(save, 1)),
      )
      expect(save.done).toEqual(upTo(40))
    }))

  it('awaits an array of promises, also if the function has changed its arguments', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const save = worker<number>(0)
      const stage = mapBatch(
        (all: number[], deliveries) => deliveries.splice(0) && all.splice(0).map(async (n) => n + 1),
        { concurrency: 1 },
      )
      await drain(pipe(queue.source(), tens(), stage, mergeMap(save, 1)))
      expect(save.done).toEqual([1, 2, 3])
    }))

  it.each([
    ['a throw, which begins a search', (all) => all.includes(7) && raise(), 1 + 1 + 6 + 6 + 5],
    ['a BatchError', (all, each) => all.includes(7) && raise(new BatchError('bad', { failed: [each[7]] })), 2],
    ['its own fail()', (_, each) => each[7].fail('bad'), 1],
  ])('fails only the bad member after %s', (_, check, maxCalls) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 36, { maxDeliveries: 1 })
      const [double, save] = [doubling(check), worker<number>(1)]
      const flow = pipe(
        queue.source(),
        batch({ size: 36, withinMs: 5 }),
        mapBatch(double, { concurrency: 1 }),
        mergeMap(save, 4),
      )
      expect(await drain(flow, quiet)).toMatchObject({ acked: 35, deadLettered: 1 })
      expect(sorted(save.done)).toEqual(upTo(36).flatMap((n) => (n === 7 ? [] : 2 * n)))
      expect(double.sizes.length).toBeLessThanOrEqual(maxCalls)
    }),
  )

  it.each([
    [7, '7'],
    [undefined, 'undefined'],
  ])('fails all members with one call if the function returns %j', (returned, found) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10, { maxDeliveries: 1 })
      const errors: string[] = []
      let calls = 0
      const stage = mapBatch(() => ++calls && returned, { concurrency: 1 })
      await drain(pipe(queue.source(), tens(), stage, mergeMap(worker(1), 1)), {
        onFailure: ({ error }) => errors.push(error.message),
      })
      expect([calls, errors]).toEqual([
        1,
        upTo(10).map(() => expect.stringContaining(`each of 10 payloads, but has returned ${found}`)),
      ])
    }),
  )

  it('repeats a call in place, and waits out a RetryAfter for parts', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const errors = [new Error('once'), new RetryAfter(500)]
      const [double, save] = [doubling(() => errors.length > 0 && raise(errors.shift())), worker<number>(1)]
      const flow = pipe(
        queue.source(),
        retryInPlace({ times: 1 }),
        flatMapPayload(() => upTo(10)),
        tens(),
        mapBatch(double, { concurrency: 1 }),
        mergeMap(save, 1),
      )
      expect([(await drain(flow, quiet)).acked, double.sizes, save.done.length]).toEqual([1, [10, 10, 10], 10])
    }))

  it('runs the other members again if one is cancelled during the call', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const [double, save] = [doubling(), worker<number>(1)]
      const working = drain(
        pipe(queue.source(), tens(), mapBatch(double, { concurrency: 1, timeoutMs: 150 }), mergeMap(save, 1)),
      )
      await wait(50)
      await queue.cancel('3')
      expect([(await working).acked, double.sizes, save.done.includes(6)]).toEqual([9, [10, 9], false])
    }))

  it('runs inside the stageWork of each queue of a batch', () =>
    marbles(async (helpers) => {
      const runs: unknown[] = []
      const stageWork = ({ stage, name, deliveries }, next) => runs.push([stage, name, deliveries.length]) && next()
      const queues = [
        await numbers(helpers, 2, { middleware: [{ stageWork }] }),
        await numbers(helpers, 3, { middleware: [{ stageWork }] }),
      ]
      const double = doubling()
      const stage = mapBatch(double, { concurrency: 1, name: 'double' })
      await drain(pipe(merge(queues.map(({ queue }) => queue.source())), tens(), stage, mergeMap(worker(1), 1)))
      expect([double.sizes, runs.toSorted()]).toEqual([
        [5],
        [
          ['mapBatch', 'double', 2],
          ['mapBatch', 'double', 3],
        ],
      ])
    }))

  it('gives its messages back in a pause, and lets them end during drainMs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100)
      const lanes = new rx.BehaviorSubject(1)
      const flow = pipe(queue.source(), tens(), mapBatch(doubling(), { concurrency: 2 }), mergeMap(worker(1), lanes))
      const working = run(flow, { signal: stopAt(550), drainMs: 1_000 })
      await wait(50)
      lanes.next(0)
      await wait(450)
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, ready: 100 })
      lanes.next(1)
      expect(await working).toMatchObject({ acked: 20, requeued: 0 })
    }))

  it('can stop at any instant', () =>
    cancelSweep({
      arrivals: 'ab-c',
      frames: 10,
      scenario: (source, { doneWhen }) => {
        const save = worker<string>(1)
        doneWhen((id) => save.done.includes(id.toUpperCase()))
        const shout = (all: string[]) => wait(2).then(() => all.map((text) => text.toUpperCase()))
        return pipe(source, batch({ size: 2, withinMs: 1 }), mapBatch(shout, { concurrency: 1 }), mergeMap(save, 1))
      },
    }))

  it('refuses bad arguments, and a source without batches', () =>
    marbles(async (helpers) => {
      expect(() => mapBatch(doubling())).toThrow(/mapBatch.concurrency must be given/)
      expect(() => mapBatch(doubling(), { concurrency: 0 })).toThrow(/mapBatch.concurrency/)
      expect(() => mapBatch({ concurrency: 1 })).toThrow(/mapBatch.map/)
      const { queue } = await numbers(helpers, 1)
      const flow = pipe(queue.source(), mapBatch(doubling(), { concurrency: 1 }), mergeMap(worker(1), 1))
      await expect(drain(flow)).rejects.toThrow(/has emitted one delivery. Put batch\(\) before it/)
      expect(queue.inspect().stats).toMatchObject({ ready: 1, claimed: 0 })
    }))
})

function raise(error: unknown = new Error('bad')): never {
  throw error
}

it.each([
  ['2 results', (all) => [...all, 9], {}],
  ['0 results', (all) => all.slice(1), {}],
  ['7', () => 7, { cleanUp() {} }],
])('fails a batch for which its function returns %s', (text, map, options) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const failures = await failuresOf(
      queue.source().pipe(tens(), mapBatch(map, { concurrency: 1, ...options }), mergeMap(worker(1), 1)),
    )
    expect(failures.at(-1).error.message).toContain(`but has returned ${text}`)
    expect(seen.acks).toEqual([])
  }),
)

it.each(['unused', new Error('unused')])('ignores the result %s of a member that its function has settled', (result) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const save = worker(1)
    const map = (_, [first]) => first.ack().then(() => [result, 'used'])
    expect(
      await failuresOf(
        queue.source().pipe(tens(), mapBatch(map, { concurrency: 1, returnsErrors: true }), mergeMap(save, 1)),
      ),
    ).toEqual([])
    expect([save.done, seen.acks]).toEqual([['used'], ['0', '1']])
  }),
)

it.each([[[50, 200]], [[200, 50]]])(
  'waits for the longest of the returned cooldowns %j, and then makes one call',
  (waits) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const map = recorder((all) =>
        map.calls.length > 1 ? all : waits.map((ms) => new RetryAfter(ms, { inPlace: true })),
      )
      await drain(
        queue.source().pipe(
          tens(),
          mapBatch((_, all) => map(all), { concurrency: 1, returnsErrors: true }),
          mergeMap(worker(1), 1),
        ),
      )
      expect(map.calls).toEqual(['0,1@0', '0,1@200'])
    }),
)

it.each([
  [7, 'emitted 7'],
  ['', 'takes batches'],
  [[7], /emitted (?!one delivery)/],
])('says that its source has emitted %j', (value, text) =>
  marbles(async () => {
    await expect(
      run(
        pipe(
          rx.of(value),
          mapBatch((all) => all, { concurrency: 1 }),
        ),
      ),
    ).rejects.toThrow(text)
  }),
)

it.each([
  [1, 0],
  [2, 1],
])('the errors of one call count once for a circuit that opens after %i failures', (failures, acked) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    void wait(20).then(() => queue.enqueue(9))
    const map = mapBatch((all) => all.map((n) => (n < 9 ? new Error('down') : n)), {
      concurrency: 1,
      returnsErrors: true,
    })
    const flow = queue
      .source()
      .pipe(
        circuitBreaker({ failures, windowMs: 99, halfOpenAfterMs: 9_000 }),
        batch({ size: 2, withinMs: 1 }),
        map,
        mergeMap(worker(1), 1),
      )
    expect(await run(flow, { signal: stopAt(99), ...quiet })).toMatchObject({ acked })
  }),
)

it('is not called for a batch whose members have all failed upstream', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const map = vi.fn((all) => all)
    await drain(
      queue.source().pipe(mapPayload(failsFirst('bad')), tens(), mapBatch(map, { concurrency: 1 }), mergeMap(never, 1)),
      quiet,
    )
    expect(map).not.toHaveBeenCalled()
  }))
