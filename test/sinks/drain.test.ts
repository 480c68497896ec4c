import { drain, merge, mergeMap, pipe, retryLater } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet } from '../support/pipelines.ts'

const LONG = { maxFrames: 100_000 }
const failsOnce = mergeMap(({ attempt }) => attempt > 1 || Promise.reject(new Error('no')), 1)

it.each([
  { sink: 'idle', source: undefined, delayMs: 50, acked: 1, warnings: [] },
  { sink: 'idle', source: 'empty', delayMs: 50, acked: 1, warnings: [] },
  { sink: 'empty', source: 'idle', delayMs: 50, acked: 0, warnings: [] },
  { sink: undefined, source: undefined, delayMs: 50, acked: 0, warnings: [] },
  { sink: undefined, source: 'idle', delayMs: 50, acked: 1, warnings: [] },
  { sink: undefined, source: 'idle', delayMs: 0, acked: 1, warnings: [] },
])('drain until $sink of a source until $source acks $acked retry after $delayMs ms', (each) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const flow = pipe(
      queue.source({ until: each.source }),
      retryLater(() => each.delayMs),
      failsOnce,
    )
    const { acked, stopped } = await drain(flow, { ...quiet, until: each.sink })
    expect([acked, stopped, seen.warnings]).toEqual([each.acked, false, each.warnings])
  }, LONG),
)

it('drain until idle waits for a message that a retry sends to a queue that was idle', () =>
  marbles(async (helpers) => {
    const [first, second] = [await numbers(helpers, 1), await numbers(helpers, 0)]
    const work = async ({ attempt, payload }) => {
      if (attempt === 1) throw new Error('no')
      if (payload === 0) await second.queue.enqueue(1)
    }
    const flow = pipe(merge([first.queue.source(), second.queue.source()]), mergeMap(work, 2))
    expect(await drain(flow, { ...quiet, until: 'idle' })).toMatchObject({ acked: 2, requeued: 2 })
  }, LONG))

it.each(['idle', 'done'])("drain refuses until %s for a broker's source", async (until) => {
  const source = brokerSource('jobs', {
    receive: async () => [],
    async ack() {},
    async release() {},
    async extend() {},
  })
  await expect(drain(pipe(source, failsOnce), { until })).rejects.toMatchObject({ field: 'drain.until' })
})
