/** The option `by` of all operators. */
import {
  batch,
  bulkhead,
  drain,
  flatMapPayload,
  mapPayload,
  mergeMap,
  oneAtATime,
  PipelineError,
  pipe,
  rateLimit,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait, worker } from '../../support/pipelines.ts'
import { countRemembered } from '../../support/remembered.ts'
import { claimedAt, failuresOf } from '../../support/stages/calls.ts'

const by = ({ payload }) => [['a', 1], ['a', '1'], ['a,1']][payload % 3]

describe('arrays with equal members are one key', () => {
  it.each([by, async (delivery) => by(delivery)])('in batch', (by) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const batches: string[] = []
      const save = (members) => void batches.push(members.map(({ id }) => id).join())
      await drain(pipe(queue.source(), batch({ size: 9, withinMs: 9, by }), mergeMap(save, 1)))
      expect(batches).toEqual(['0,3', '1,4', '2,5'])
    }),
  )
})

describe.each([
  ['oneAtATime', oneAtATime],
  ['bulkhead', (options) => bulkhead({ concurrency: 1, ...options })],
])('%s', (_, operator) => {
  it('takes arrays with equal members for one key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const save = worker(10)
      await drain(pipe(queue.source(), operator({ by }), mergeMap(save, 6)))
      expect([save.done.length, save.most]).toEqual([6, 3])
    }))

  it.each([
    ['warns of a misspelt field', ({ payload }) => payload.tennant, ['MILLRACE_ERROR']],
    ['warns if the messages have no keys', undefined, ['MILLRACE_ERROR']],
    ['does not warn if some messages have a key', ({ payload }) => (payload === 9 ? 'a' : undefined), []],
    ['does not warn of null', () => null, []],
  ])('%s', (_, by, warnings) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40)
      const save = worker(10)
      await drain(pipe(queue.source(), operator({ by }), mergeMap(save, 6)))
      expect([seen.warnings, save.most]).toEqual([warnings, 6])
    }),
  )

  it('flushes a batch whose members block their key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const steps = [operator({ by: () => 'a' }), batch({ size: 9, withinMs: 9_000 }), mergeMap(worker(10), 1)]
      expect(await run(queue.source().pipe(...steps), { signal: stopAt(500) })).toMatchObject({ acked: 4 })
    }))

  it('does not shrink the batches of other keys while one key hangs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      for (let n = 3; n < 13; n += 1) void wait(50 * n).then(() => queue.enqueue(n))
      const sizes: number[] = []
      const save = (members) => wait(sizes.push(members.length) === 1 ? 2_000 : 1)
      const steps = [operator({ by: ({ payload }) => Math.max(2, payload) }), batch({ size: 5, withinMs: 500 })]
      await run(queue.source().pipe(...steps, mergeMap(save, 2)), { signal: stopAt(1_500) })
      expect(sizes).toEqual([1, 5, 5])
    }))
})

const KEYED = [
  ['oneAtATime', oneAtATime],
  ['bulkhead', (options) => bulkhead({ concurrency: 1, ...options })],
  ['rateLimit', (options) => rateLimit({ limit: 1, perMs: 100, ...options })],
] as const
const sameKey = { by: () => 'a' }

it.each([...KEYED.slice(0, 2), ['batch', (options) => batch({ size: 2, withinMs: 5, ...options })]])(
  '%s forgets a key whose messages have ended',
  (_, operator) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 12)
      const flow = queue
        .source()
        .pipe(operator({ by: ({ payload }) => `tenant ${payload % 4}` }), mergeMap(worker(1), 4))
      expect(await countRemembered('tenant', () => drain(flow))).toBe(0)
    }),
)

it.each([...KEYED])(
  '%s releases its waiting messages at a stop, although an RxJS operator has seen them',
  (_, operator) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const claimed = claimedAt(queue, 4, 6)
      const flow = queue.source().pipe(
        rx.tap(() => {}),
        operator(sameKey),
        mergeMap(worker(50), 3),
      )
      expect(await run(flow, { signal: stopAt(5), drainMs: 1_000 })).toMatchObject({ acked: 1, released: 2 })
      expect(await claimed).toEqual([3, 1])
    }),
)

it.each([...KEYED])('%s keeps such messages when the queue is only empty', (_, operator) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    expect(
      await drain(
        queue.source().pipe(
          rx.tap(() => {}),
          operator(sameKey),
          mergeMap(worker(5), 4),
        ),
      ),
    ).toMatchObject({ acked: 3, released: 0 })
  }),
)

it.each([...KEYED])('%s releases its waiting messages when a loop leaves', (_, operator) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const flow = queue.source().pipe(
      mapPayload((n) => n, { concurrency: 3 }),
      operator(sameKey),
      mergeMap(({ payload }) => wait(5).then(() => payload), 3),
    )
    for await (const _ of flow) break
    expect(helpers.scheduler.now()).toBeLessThanOrEqual(10)
    expect(queue.inspect().stats.claimed).toBe(0)
  }),
)

it.each([...KEYED])('%s claims nothing if the signal of its source has aborted before', (_, operator) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const flow = queue.source({ signal: AbortSignal.abort() }).pipe(operator(sameKey), mergeMap(worker(1), 1))
    await expect(rx.lastValueFrom(flow)).rejects.toMatchObject({ name: 'AbortError' })
    expect(seen.mostClaims).toBe(0)
  }),
)

it.each([...KEYED])('%s fails a delivery whose compound key holds an object', (_, operator) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures = await failuresOf(queue.source().pipe(operator({ by: () => ['a', {}] }), mergeMap(worker(1), 1)))
    expect(failures).toMatchObject([{ error: expect.any(PipelineError) }])
  }),
)

it.each([...KEYED.slice(0, 2)])(
  'with %s on both sides of a split, a part does not wait for its own message',
  (_, operator) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const guard = operator(sameKey)
      expect(
        await drain(
          queue.source().pipe(
            guard,
            flatMapPayload(() => [1, 2]),
            guard,
            mergeMap(worker(1), 2),
          ),
        ),
      ).toMatchObject({ acked: 2 })
    }),
)

it.each([...KEYED.slice(0, 2)])('%s flushes a batch whose parts block the key of their message', (_, operator) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const flow = queue.source().pipe(
      operator(sameKey),
      flatMapPayload(() => [1, 2]),
      batch({ size: 9, withinMs: 9_000 }),
      mergeMap(worker(1), 1),
    )
    expect(await run(flow, { signal: stopAt(200) })).toMatchObject({ acked: 2 })
  }),
)

it.each([
  ['Check the field', { by: () => undefined }],
  ['Pass { key } to enqueue()', {}],
])('the warning of missing keys says: %s', (remedy, options) =>
  marbles(async (helpers) => {
    const onWarning = vi.fn()
    await run(
      helpers
        .testQueue('abcdefghijklmnopqrst|', undefined, { onWarning })
        .source()
        .pipe(oneAtATime(options), mergeMap(worker(1), 1)),
    )
    expect(onWarning.mock.calls).toMatchObject([[{ message: expect.stringContaining(remedy) }]])
  }),
)
