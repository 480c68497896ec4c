import { createHook } from 'node:async_hooks'
import { batch, filter, merge, mergeMap, pipe, retryLater, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'

it.each([
  ['sources', rx.identity],
  [
    'sources with operators',
    rx.pipe(
      retryLater({ baseMs: 5 }),
      filter(async () => true, { otherwise: 'ack' }),
    ),
  ],
])(
  'a merge of 50 idle %s makes no request of each for each place in a batch, and still claims in bulk',
  (_, operators) =>
    marbles(async (helpers) => {
      const queues = await Promise.all(upTo(50).map(async () => (await numbers(helpers, 0)).queue))
      const sources = queues.map((queue) => queue.source())
      const [claims, sizes] = [[] as number[], [] as number[]]
      sources[7].events.subscribe((event) => event.type === 'claimed' && claims.push(event.count))
      let promises = 0
      const counting = createHook({
        init: (_, type) => {
          if (type === 'PROMISE') promises += 1
        },
      }).enable()
      const flow = pipe(
        merge(sources.map((source) => operators(source))),
        batch({ size: 500, withinMs: 5 }),
        mergeMap((all) => sizes.push(all.length), 2),
      )
      const working = run(flow, { signal: stopAt(50) })
      await wait(10)
      counting.disable()
      await queues[7].enqueueAll(upTo(300).map((payload) => ({ payload })))
      await working
      expect(promises).toBeLessThan(50 * 1_000)
      expect([claims, sizes]).toEqual([[300], [300]])
    }),
)

it.each([8, 25])(
  'the surplus message of a long poll is not taken for stuck while it waits %i s for a lane',
  (seconds) =>
    marbles(async (helpers) => {
      const brokers = [await numbers(helpers, 0, { broker: {} }), await numbers(helpers, 0, { broker: {} })]
      const work = async ({ progress }, index: number) => {
        if (index > 0) return wait(8_000)
        for (const _ of upTo(seconds)) await wait(1_000).then(progress)
      }
      const sources = brokers.map(({ queue }) => queue.source({ leaseMs: 3_000, maxLeaseMs: 10_000 }))
      const working = run(pipe(merge(sources), mergeMap(work, 1)), { signal: stopAt(40_000) })
      for (const { queue } of brokers) await wait(10).then(() => queue.enqueue(1))
      expect(await working).toMatchObject({ acked: 2, lost: 0 })
      expect(brokers.flatMap(({ seen }) => seen.warnings)).toEqual([])
    }),
)
