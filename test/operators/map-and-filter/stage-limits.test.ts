/** A stage whose function hangs, is stopped, or settles its own message. */
import { drain, HandlerTimeoutError, mapPayload, mergeMap, oneAtATime, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait, worker } from '../../support/pipelines.ts'
import { failsFirst, failuresOf, never, untilAborted } from '../../support/stages/calls.ts'

it('the time limit and the grace end a stage that ignores its signal', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures = await failuresOf(
      queue.source({ graceMs: 5 }).pipe(mapPayload(never, { concurrency: 1, timeoutMs: 10 }), mergeMap(never, 1)),
    )
    expect([failures[0].error, failures[0].error.cause, helpers.scheduler.now()]).toEqual([
      expect.any(HandlerTimeoutError),
      undefined,
      15,
    ])
  }))

it('a stop aborts the signal of a call with a time limit at once', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    await run(
      queue.source().pipe(
        mapPayload((_, each) => untilAborted(each), { concurrency: 1, timeoutMs: 500 }),
        mergeMap(never, 1),
      ),
      { signal: stopAt(5) },
    )
    expect(helpers.scheduler.now()).toBe(5)
  }))

it('a stage that acks without awaiting keeps its lane until the store has the ack', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 3, { latencies: { settle: { request: 5, reply: 0 } } })
    await drain(
      queue.source().pipe(
        mapPayload((_, each) => void each.ack(), { concurrency: 1 }),
        mergeMap(never, 1),
      ),
    )
    expect([seen.mostClaims, seen.acks]).toEqual([1, ['0', '1', '2']])
  }))

it('a stage with ordered: false does not make the stages upstream of it ordered', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const save = worker(1)
    const uneven = mapPayload((n) => wait(9 - 5 * n).then(() => n), { concurrency: 2 })
    await drain(
      queue.source().pipe(
        uneven,
        mapPayload((n) => n, { concurrency: 2, ordered: false }),
        oneAtATime({ by: () => 'a' }),
        mergeMap(save, 2),
      ),
    )
    expect(save.done).toEqual([1, 0])
  }))

it('a failure in a mapPayload without lanes counts an attempt, also upstream of oneAtATime', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    expect(
      await drain(queue.source().pipe(mapPayload(failsFirst('bad')), oneAtATime(), mergeMap(worker(1), 1)), quiet),
    ).toMatchObject({ requeued: 1, released: 0 })
  }))
