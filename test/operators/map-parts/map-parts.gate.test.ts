import {
  batch,
  broadcast,
  circuitBreaker,
  drain,
  filter,
  flatMapPayload,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  retryInPlace,
  run,
} from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { failsFirst, failuresOf } from '../../support/stages/calls.ts'

/** Later parts end first. */
const tenfold = (calls: number[] = []) =>
  mapPayload((n: number) => calls.push(n) && wait(20 - n).then(() => 10 * n), { concurrency: 4 })

/** Sends the message 3 through a `mapParts` of `upTo`, and returns its payload afterwards. */
async function payloadAfter({ testQueue }, through, options = {}) {
  const warnings: string[] = []
  const queue = testQueue('', undefined, { onWarning: ({ code }) => warnings.push(code) })
  await queue.enqueue(3)
  const save = worker(1)
  const { acked } = await drain(pipe(queue.source(), mapParts(upTo, through, options), mergeMap(save, 1)))
  expect([acked, save.done.length, warnings]).toEqual([1, 1, []])
  return save.done[0]
}

describe('mapParts goes on with the whole message and', () => {
  const odd = filter(({ payload }) => payload !== 1, { otherwise: 'ack' })

  it.each([
    ['the results in the order of the split', (all) => pipe(all, tenfold()), [0, 10, 20], [0, 1, 2]],
    ['the items themselves, if nothing stands inside', (all) => all, [0, 1, 2], [0, 1, 2]],
    ['the index of each part that a filter has kept', (all) => pipe(all, odd, tenfold()), [0, 20], [0, 2]],
    ['the results of a second split', (all) => pipe(all, flatMapPayload(upTo), tenfold()), [0, 0, 10], [1, 2, 2]],
    ['the members of a last batch', (all) => pipe(all, batch({ size: 2, withinMs: 60_000 })), [0, 1, 2], [0, 1, 2]],
    [
      'the results behind an operator of RxJS',
      (all) =>
        all.pipe(
          rx.tap(() => {}),
          tenfold(),
          rx.tap(() => {}),
        ),
      [0, 10, 20],
      [0, 1, 2],
    ],
    ['no results after a handler', (all) => pipe(all, mergeMap(worker(5), 2)), [], []],
    ['no results after branches with handlers', broadcast([mergeMap(worker(5), 2), mergeMap(worker(9), 1)]), [], []],
    [
      'the results of another mapParts',
      (all) =>
        pipe(
          all,
          mapParts(upTo, tenfold()),
          mapPayload(({ parts }) => parts.length),
        ),
      [0, 1, 2],
      [0, 1, 2],
    ],
  ])('%s', (_, through, parts, indexes) =>
    marbles(async (helpers) => expect(await payloadAfter(helpers, through)).toEqual({ whole: 3, parts, indexes })),
  )
})

describe('mapParts', () => {
  it('passes on a message without parts, and lets one batch serve several messages', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const sizes: number[] = []
      const count = mapBatch((all: number[]) => sizes.push(all.length) && all, { concurrency: 1 })
      const save = worker<{ whole: number; parts: number[] }>(1)
      const stage = mapParts(upTo, (all) => pipe(all, batch({ size: 100, withinMs: 60_000 }), count))
      await drain(pipe(queue.source(), stage, batch({ size: 100, withinMs: 60_000 }), mergeMap(save, 1)))
      expect([sizes, save.done.map(({ parts }) => parts)]).toEqual([[10], upTo(5).map(upTo)])
    }))

  it('bounds its claims behind a slow handler', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const { acked } = await drain(
        pipe(
          queue.source(),
          mapParts((n) => [n % 10], tenfold()),
          mergeMap(worker(100), 1),
        ),
      )
      expect(acked).toBe(100)
      expect(seen.mostClaims).toBeLessThanOrEqual(2 * (4 + 1) + 1)
    }))

  it('keeps its inner pipeline at work while the handler takes a burst of finished messages', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 600)
      const embed = mapBatch((all: number[]) => wait(100).then(() => all), { concurrency: 1 })
      const save = worker(1.8)
      const stage = mapParts(
        (n) => [n],
        (all) => pipe(all, batch({ size: 50, withinMs: 20 }), embed),
      )
      await run(pipe(queue.source(), stage, mergeMap(save, 1)), { signal: stopAt(1_000) })
      expect(save.done.length).toBeGreaterThanOrEqual(450)
    }))

  it('fails the message once if a part fails, and the handler never gets it', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const failures: unknown[] = []
      const check = mapPayload((n: number) => (n > 1 ? Promise.reject('bad') : n), { concurrency: 4, name: 'check' })
      const save = worker(1)
      await drain(
        pipe(
          queue.source(),
          mapParts(() => upTo(9), check),
          mergeMap(save, 1),
        ),
        { onFailure: (each) => failures.push(each) },
      )
      expect([failures, save.done]).toMatchObject([[{ stage: 'check', part: [2], next: 'dead-letter' }], []])
    }))

  it('lets the policies after it decide on its parts', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const errors = ['once']
      const flaky = mapPayload((n) => (errors.length > 0 ? Promise.reject(errors.pop()) : n), { concurrency: 1 })
      const flow = pipe(
        queue.source(),
        mapParts(() => upTo(3), flaky),
        retryInPlace({ times: 1 }),
        mergeMap(worker(1), 1),
      )
      expect(await drain(flow, quiet)).toMatchObject({ acked: 1 })
    }))

  it('claims nothing while a circuit after it is open', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 50)
      const breaker = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 5_000 })
      const calls: number[] = []
      const flow = pipe(
        queue.source(),
        mapParts(() => [1], tenfold(calls)),
        breaker,
        mergeMap(() => Promise.reject('down'), 1),
      )
      await run(flow, { signal: stopAt(1_000), ...quiet })
      expect(calls.length).toBeLessThanOrEqual(10)
    }))

  it.each([
    ['a RetryAfter of the handler', (_) => Promise.reject(new RetryAfter(500))],
    ['a pause', (lanes) => wait(500).then(() => lanes.next(1)) && lanes.next(0)],
  ])('repeats no part after %s', (_, disturb) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 6)
      const calls: number[] = []
      const lanes = new rx.BehaviorSubject(1)
      let handled = 0
      const save = mergeMap(() => wait(30).then(() => (handled++ === 0 ? disturb(lanes) : undefined)), lanes)
      const summary = await run(
        pipe(
          queue.source(),
          mapParts(() => upTo(3), tenfold(calls)),
          save,
        ),
        { signal: stopAt(2_000) },
      )
      expect([summary.acked, calls.length, seen.warnings]).toEqual([6, 18, []])
    }),
  )

  it('makes a dead letter of a message with more than maxResults', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors: string[] = []
      const flow = pipe(
        queue.source(),
        mapParts(
          () => upTo(1_000),
          (all) => all,
          { maxResults: 5 },
        ),
        mergeMap(worker(1), 1),
      )
      const { deadLettered } = await drain(flow, { onFailure: ({ error }) => errors.push(error.message) })
      expect([deadLettered, errors]).toEqual([1, [expect.stringMatching(/^maxResults is 5/)]])
    }))

  it('cleans up before the message goes on', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const log: string[] = []
      const cleanUp = () => wait(50).then(() => log.push('clean-up'))
      await drain(
        pipe(
          queue.source(),
          mapParts(() => [1], tenfold(), { cleanUp }),
          mergeMap(() => log.push('handler'), 1),
        ),
      )
      expect(log).toEqual(['clean-up', 'handler'])
    }))

  it('lets begun messages end during drainMs, and answers a request with the result of the handler', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('')
      const sum = mergeMap(({ payload }) => payload.parts.reduce((all, n) => all + n), 1)
      const working = run(pipe(queue.source(), mapParts(upTo, tenfold()), sum), { signal: stopAt(5), drainMs: 1_000 })
      expect(await queue.request(10, { timeoutMs: 500 })).toBe(450)
      await working
    }))

  it('can stop at any instant', () =>
    cancelSweep({
      arrivals: 'ab-c',
      frames: 10,
      scenario: (source, { doneWhen }) => {
        const save = worker<{ parts: string[] }>(1)
        doneWhen((id) => save.done.some(({ parts }) => parts.join() === `${id}0,${id}1`))
        const copy = mapPayload((part) => wait(1).then(() => part), { concurrency: 2 })
        return pipe(
          source,
          mapParts((text) => [`${text}0`, `${text}1`], copy),
          mergeMap(save, 1),
        )
      },
    }))

  it('refuses bad arguments, and deliveries that are not its parts', () =>
    marbles(async (helpers) => {
      expect(() => mapParts(upTo)).toThrow(/mapParts.through/)
      expect(() => mapParts(upTo, tenfold(), { maxResults: 0 })).toThrow(/mapParts.maxResults/)
      const [{ queue }, other] = [await numbers(helpers, 1), await numbers(helpers, 1)]
      const through = (inner) => drain(pipe(queue.source(), mapParts(upTo, inner), mergeMap(worker(1), 1)))
      await expect(through(() => {})).rejects.toThrow(/the result of mapParts.through must be a flow/)
      await expect(through(() => other.queue.source())).rejects.toThrow(/must emit only the parts that it gets/)
      expect([queue, other.queue].map((each) => each.inspect().stats.claimed)).toEqual([0, 0])
    }))
})

it('a message may have exactly maxResults results', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    expect(
      await drain(
        queue.source().pipe(
          mapParts(() => [1, 2], rx.identity, { maxResults: 2 }),
          mergeMap(worker(1), 1),
        ),
      ),
    ).toMatchObject({ acked: 1 })
  }))

it('a part that the inner pipeline has acked leaves no result', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const save = worker(1)
    await drain(
      queue.source().pipe(
        mapParts(
          () => [1, 2],
          rx.tap((part) => part.payload === 1 && part.ack()),
        ),
        mergeMap(save, 1),
      ),
    )
    expect(save.done).toEqual([{ whole: 0, parts: [2], indexes: [1] }])
  }))

it('a part that fails in a mapPayload without lanes fails its message', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const failures = await failuresOf(
      queue.source().pipe(
        mapParts(() => [1], mapPayload(failsFirst('bad'))),
        mergeMap(worker(1), 1),
      ),
    )
    expect([failures, seen.acks]).toMatchObject([[{ error: 'bad' }], []])
  }))
