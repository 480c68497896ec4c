/** Flows that settle nothing must not stand still in silence. */

import { type Delivery, pipe, type QueueSource, run } from 'millrace'
import { map, type Observable, of, mergeMap as rxMergeMap, withLatestFrom } from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.js'
import { expectStats, memoryQueue } from '../../support/queues.js'

const payloadOf = async ({ payload }: Delivery<string>) => payload

const FLOWS: Readonly<Record<string, (source: QueueSource<string>) => Observable<unknown>>> = {
  'withLatestFrom() before our mergeMap': (source) =>
    pipe(
      source,
      withLatestFrom(of('x')),
      mergeMap(([delivery]) => payloadOf(delivery), 1),
    ),
  'map() to payloads before our mergeMap': (source) =>
    pipe(
      source,
      map(({ payload }) => payload),
      mergeMap((payload) => payload, 1),
    ),
  'mergeMap of RxJS': (source) => pipe(source, rxMergeMap(payloadOf)),
  'no handler at all': (source) => source,
}

aroundEach(onFakeClock)

describe('a program that listens to nothing', () => {
  it.each(Object.entries(FLOWS))(
    'has all messages acked, or learns within a second what to do: %s',
    async (_, flow) => {
      const problems: Error[] = []
      const { queue } = memoryQueue({ onWarning: (warning) => problems.push(warning) })
      await queue.enqueueAll(['1', '2', '3'].map((payload) => ({ payload })))
      const running = async () => run(flow(queue.source()))
      running().catch((error) => problems.push(error))
      await pass(1_000)
      if (problems[0]) expect(problems[0].message).toMatch(/\back|settle|mergeMap|credit/)
      else await expectStats(queue, { ackedTotal: 3 })
    },
  )
})
