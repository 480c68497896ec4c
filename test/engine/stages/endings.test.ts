/** Each operator passes the end of its source on, and leaves no claim, timer or subscription behind. */
import {
  batch,
  broadcast,
  bulkhead,
  drain,
  flatMapPayload,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  rateLimit,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, never } from '../../support/stages/calls.ts'

const sameKey = { by: () => 'a' }
const OPERATORS = Object.entries({
  'a stage': () => mapPayload((n) => n, { concurrency: 2, timeoutMs: 5_000, cleanUp() {} }),
  'a stage with a prefetch': () => mapPayload((n) => n, { concurrency: 1, prefetch: 2 }),
  flatMapPayload: () => flatMapPayload(() => [1, 2], { timeoutMs: 5_000, cleanUp() {} }),
  mapParts: () => mapParts(() => [1, 2], rx.identity),
  batch: () => batch({ size: 2, withinMs: 5_000, lookAhead: 5 }),
  route: () => route(() => 'a', { a: rx.identity, b: rx.identity }),
  broadcast: () => broadcast([rx.identity, rx.identity]),
  merge: () => (source) => merge([[source, { weight: 2 }]]),
  oneAtATime: () => oneAtATime(sameKey),
  bulkhead: () => bulkhead({ concurrency: 1, ...sameKey }),
  rateLimit: () => rateLimit({ limit: 1, perMs: 20 }),
  'a rateLimit with keys': () => rateLimit({ limit: 1, perMs: 20, ...sameKey }),
})

async function withKeys(helpers) {
  const { queue } = await numbers(helpers, 0)
  await queue.enqueueAll(upTo(5).map((payload) => ({ payload, key: 'a' })))
  return queue
}

it.each([...OPERATORS])('%s passes an error of its source on', (_, operator) =>
  marbles(async (helpers) => {
    await expect(run(pipe(helpers.cold('--#', {}, 'broken'), operator(), mergeMap(never, 2)))).rejects.toBe('broken')
  }),
)

it.each([...OPERATORS])('%s leaves nothing behind after a drain or a stop', (_, operator) =>
  marbles(async (helpers) => {
    for (const start of [drain, (flow) => run(flow, { signal: stopAt(5) })]) {
      const queue = await withKeys(helpers)
      const lanes = new rx.BehaviorSubject(2)
      await start(queue.source().pipe(operator(), mergeMap(worker(10), lanes)))
      expect([queue.inspect().stats.claimed, lanes.observed]).toEqual([0, false])
      await queue.close()
      await queue.backend.close()
      await wait(1)
      expect(helpers.scheduler.actions.map(({ delay }) => delay)).toEqual([])
    }
  }),
)

it.each([...OPERATORS])(
  '%s releases its messages at once at an unsubscribe, also those that an RxJS operator has seen',
  (_, operator) =>
    marbles(async (helpers) => {
      const queue = await withKeys(helpers)
      const subscription = queue
        .source()
        .pipe(
          rx.tap(() => {}),
          operator(),
          mergeMap(() => rx.NEVER, 2, { prefetch: 1 }),
        )
        .subscribe()
      await wait(5)
      subscription.unsubscribe()
      expect(await claimedAt(queue, 1)).toEqual([0])
    }),
)

it.each([...OPERATORS])('%s goes on after a pause of the handler, and ends', (_, operator) =>
  marbles(async (helpers) => {
    const queue = await withKeys(helpers)
    const lanes = helpers.cold('a----b 50ms a', { a: 2, b: 0 })
    expect(await drain(queue.source().pipe(operator(), mergeMap(worker(10), lanes)))).toMatchObject({
      acked: 5,
      requeued: 0,
    })
    expect(helpers.scheduler.now()).toBeLessThan(200)
  }),
)

it.each([...OPERATORS.filter(([name]) => name !== 'batch')])(
  '%s tells a downstream batch that the queue is empty',
  (_, operator) =>
    marbles(async (helpers) => {
      const queue = await withKeys(helpers)
      expect(
        await drain(queue.source().pipe(operator(), batch({ size: 99, withinMs: 5_000 }), mergeMap(worker(1), 1))),
      ).toMatchObject({ acked: 5 })
      expect(helpers.scheduler.now()).toBeLessThan(200)
    }),
)
