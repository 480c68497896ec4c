/** The rarer ends of a call, as a report counts them. */
import { batch, type FlowReport, flatMapPayload, mapBatch, mergeMap, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { failsFirst } from '../../support/stages/calls.ts'

/** Returns the figures of the first step for the first 100 ms. */
async function figuresOf(queue, ...steps) {
  const reports: FlowReport[] = []
  await run(queue.source().pipe(...steps), { signal: stopAt(100), onReport: (each) => reports.push(each), ...quiet })
  return { ...reports[0].steps[1], ...reports[0].details[1] }
}

const pairs = () => batch({ size: 2, withinMs: 1 })
const hostile = new Proxy({}, { getPrototypeOf: () => JSON.parse('{') })

it.each([
  ['a Map', () => new Map(Object.entries({ a: 1, b: 2 }))],
  ['a proxy that refuses instanceof', () => hostile],
])('a call that throws %s is one failure', (_, errorOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    expect(await figuresOf(queue, mergeMap(failsFirst(errorOf()), 1))).toMatchObject({ failed: 1, succeeded: 0 })
    expect(queue.inspect().stats.dead).toBe(1)
  }),
)

it('the last error outlasts a later success', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const figures = await figuresOf(queue, mergeMap(failsFirst(new Error('503')), 1, { timeoutMs: 50 }))
    expect(figures).toMatchObject({ lastError: 'Error: 503', callMs: { slowest: 1, timeout: 50 } })
  }))

it('a call that requeues its message is not timed', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    expect(
      await figuresOf(
        queue,
        mergeMap(({ requeue }) => requeue({ delayMs: 500 }), 1),
      ),
    ).not.toHaveProperty('callMs')
  }))

it('a split whose failure makes a dead letter has failed once', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const split = flatMapPayload(async function* () {
      yield 1
      await wait(5)
      throw new Error('cut off')
    })
    expect(
      await figuresOf(
        queue,
        split,
        mergeMap(() => {}, 1),
      ),
    ).toMatchObject({ failed: 1, lastError: 'Error: cut off' })
  }))

it('a call whose results are discarded for a cancelled member is no success', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    void wait(5).then(() => queue.cancel('0'))
    const stage = mapBatch((all) => wait(10).then(() => all), { concurrency: 1 })
    expect(
      await figuresOf(
        queue,
        pairs(),
        stage,
        mergeMap(() => {}, 1),
      ),
    ).toMatchObject({ calls: 2, succeeded: 1 })
  }))

it('a lane counts as limited while it waits in place, and as settling while it waits for its ack', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { latencies: { settle: { request: 10, reply: 10 } } })
    const figures = await figuresOf(queue, mergeMap(failsFirst(new RetryAfter(30, { inPlace: true })), 1))
    expect([figures.working, figures.limited, figures.settling]).toEqual([0.02, 0.3, 0.2].map((n) => expect.closeTo(n)))
  }))

it('in the search of a failed batch, only the last ack counts as settling', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { latencies: { settle: { request: 5, reply: 5 } } })
    expect((await figuresOf(queue, pairs(), mergeMap(failsFirst('no'), 1))).settling).toBeCloseTo(0.1)
  }))
