import {
  batch,
  deadLetter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  NonRetryableError,
  pipe,
  retryInPlace,
  run,
  runWorker,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as workflow from 'millrace/workflow'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo } from '../../support/pipelines.ts'
import { refused } from '../../support/service-outages/kit.ts'

/** The cause looks like an outage. */
function check(payload: number): number {
  if (payload === 1) throw new NonRetryableError('the card is declined', { cause: refused() })
  return payload
}

const handler = mergeMap(({ payload }: { payload: number }) => check(payload), 1)

it.each([
  ['a handler', [handler]],
  ['a handler that is retried in place', [retryInPlace({ times: 3, baseMs: 5_000 }), handler]],
  ['a stage', [mapPayload(async (payload: number) => check(payload), { concurrency: 2 }), mergeMap(() => {}, 1)]],
  ['a batch', [batch({ size: 3, withinMs: 5 }), mergeMap((all) => all.map(({ payload }) => check(payload)), 1)]],
  ['a part', [flatMapPayload((payload: number) => [0, payload]), handler]],
])('a NonRetryableError in %s makes a dead letter of its message alone, at once', (_, steps) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const summary = await runWorker(pipe(queue.source(), ...steps), {
      signal: stopAt(100),
      handleSignals: false,
      ...quiet,
    })
    expect(summary).toMatchObject({ acked: 2, requeued: 0, deadLettered: 1 })
    expect(await queue.get('1')).toMatchObject({ attempts: 1, reason: expect.stringContaining('the card is declined') })
  }),
)

it('fail() with a NonRetryableError makes a dead letter', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    await (await queue.receive()).fail(new NonRetryableError('gone'))
    expect(await queue.explain('0')).toMatchObject({ state: 'dead' })
  }))

it('deadLetter({ to }) moves that letter', () =>
  marbles(async (helpers) => {
    const [{ queue }, to] = [await numbers(helpers, 3), helpers.testQueue<number>('')]
    await run(pipe(queue.source(), deadLetter({ to }), handler), { signal: stopAt(100), ...quiet })
    expect([queue.inspect().stats.dead, await to.take()]).toEqual([0, 1])
  }))

it('setAside takes such a part at once', () =>
  marbles(async (helpers) => {
    const [{ queue }, to] = [await numbers(helpers, 1), helpers.testQueue<number>('')]
    const rows = flatMapPayload(() => upTo(3), { setAside: { to } })
    const { acked } = await run(pipe(queue.source(), rows, handler), { signal: stopAt(100), ...quiet })
    expect([acked, await to.take()]).toEqual([1, 1])
  }))

it('millrace/workflow exports the same class', () => {
  expect(workflow.NonRetryableError).toBe(NonRetryableError)
})
