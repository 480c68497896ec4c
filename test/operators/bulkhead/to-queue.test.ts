/** Ben's message follows 20 of Anna's, and each write to the target queue takes 10 ms. */
import { bulkhead, mergeMap, run, toQueue } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { stopAt } from '../../support/pipelines.ts'

const BROKER = { broker: { key: ({ payload }) => payload } }
const forwardIn = (lanes: number) => (flow, target, options) =>
  run(flow.pipe(mergeMap((each) => each.forward(target, each.payload), lanes)), options)
const toQueueIn = (concurrency: number) => (flow, target, options) => toQueue(flow, target, { ...options, concurrency })

it.each([
  ['toQueue', 4, 20, {}, toQueue],
  ['toQueue', 1, 20, {}, toQueue],
  ['toQueue from a broker', 4, 20, BROKER, toQueue],
  ['toQueue from a broker', 1, 20, BROKER, toQueue],
  ['toQueue from a queue with perKey.concurrency', 4, 1, { perKey: { concurrency: 4 } }, toQueue],
  ['toQueue from a broker in 5 lanes', 4, 4, BROKER, toQueueIn(5)],
  ['forward from a broker in 4 lanes', 4, 20, BROKER, forwardIn(4)],
  ['forward from a broker in 5 lanes', 4, 4, BROKER, forwardIn(5)],
])(
  'with a slow %s and a bulkhead of %i, %i messages of a backlog precede another key',
  (_, concurrency, ahead, options, sink) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, options)
      const target = testQueue('', undefined, { latencies: { enqueue: { request: 5, reply: 5 } } })
      const moved: string[] = []
      queue.acks.subscribe((id) => moved.push(id))
      await queue.enqueueAll(Array(20).fill({ payload: 'anna', key: 'anna' }))
      await queue.enqueue('ben', { key: 'ben', id: 'ben' })
      await sink(queue.source().pipe(bulkhead({ concurrency })), target, { signal: stopAt(500) })
      expect([moved.indexOf('ben'), target.inspect().stats.ready]).toEqual([ahead, 21])
    }),
)
