/** Messages that wait for their key: their effect on batches, claims and reports. The key is the letter of a payload such as `a1`. */
import {
  batch,
  bulkhead,
  drain,
  flatMapPayload,
  mapBatch,
  mapPayload,
  mergeMap,
  oneAtATime,
  RetryAfter,
  rateLimit,
  run,
} from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { crash } from '../../support/marbles/handlers.ts'
import { stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, recorder, untilAborted } from '../../support/stages/calls.ts'

/** In `'a1 b1@5'`, `a1` is in the queue from the start, and `b1` arrives in frame 5. */
async function queueOf({ testQueue }: MarbleHelpers, arrivals: string, options = {}) {
  const queue = testQueue<string>('', undefined, options)
  for (const [id, frame] of arrivals.split(' ').map((each) => each.split('@'))) {
    const enqueue = () => queue.enqueue(id, { id, key: id[0] })
    if (frame) void wait(Number(frame)).then(enqueue)
    else await enqueue()
  }
  return queue
}

const slowBatch = (size = 9) => batch({ size, withinMs: 500 })
const KEY_QUEUES = [
  ['oneAtATime', oneAtATime],
  ['bulkhead', (options = {}) => bulkhead({ concurrency: 1, ...options })],
] as const

describe.each(KEY_QUEUES)('%s', (_, operator) => {
  it.each([
    ['20 ms after a member has passed that its key waits for', 'a1 a2 a3', ['a1@20', 'a2@41', 'a3@542']],
    ['20 ms after the last message of any key has passed', 'a1 a2 b1@15', ['a1,b1@35', 'a2@536']],
    ['at once if the wait begins later', 'a1 a2@70', ['a1@70', 'a2@571']],
    ['only at withinMs if no message waits', 'a1 b1', ['a1,b1@500']],
  ])('flushes a batch %s', (_, arrivals, calls) =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, arrivals), recorder(1)]
      await run(queue.source().pipe(operator(), slowBatch(), mergeMap(save, 1)), { signal: stopAt(900) })
      expect(save.calls).toEqual(calls)
    }),
  )

  it.each([
    ['a waiting message that was cancelled', 'a1 a2', 'a2', ['a1@500']],
    ['the last message of a key, while another key hangs', 'h1 h2 a1@30 a2@30', 'none', ['h1@20', 'a1@50', 'a2@551']],
    ['a cancelled member, while another key hangs', 'h1 h2 b1@30 a1@30 a2@30', 'a1', ['h1@20', 'b1,a2@530']],
  ])('does not flush a batch for %s', (_, arrivals, cancelled, calls) =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, arrivals)
      const save = recorder(([{ key }]) => wait(key === 'h' ? 900 : 1))
      void wait(cancelled === 'a2' ? 10 : 40).then(() => queue.cancel(cancelled))
      // A cancel removes a member from its batch only if that member has passed a stage.
      const stage = mapPayload(String, { concurrency: 1 })
      await run(queue.source().pipe(stage, operator(), slowBatch(), mergeMap(save, 2)), { signal: stopAt(900) })
      expect(save.calls).toEqual(calls)
    }),
  )

  it.each([
    ['its look-ahead is full', 'a1 a2 a3 a4', run],
    ['a drain has emptied the queue', 'a1', drain],
  ])('flushes a batch at once when %s', (_, arrivals, sink) =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, arrivals), recorder(1)]
      await sink(queue.source().pipe(operator({ lookAhead: 0 }), slowBatch(3), mergeMap(save, 1)), {
        signal: stopAt(99),
      })
      expect(save.calls[0]).toBe('a1@0')
    }),
  )

  it('flushes a batch whose member has waited for another pipeline', () =>
    marbles(async (helpers) => {
      const [guard, save, options] = [operator(), recorder(50), { signal: stopAt(99) }]
      const [first, second] = [await queueOf(helpers, 'a1'), await queueOf(helpers, 'a2@5 a3@5')]
      await Promise.all([
        run(first.source().pipe(guard, mergeMap(save, 1)), options),
        run(second.source().pipe(guard, slowBatch(), mergeMap(save, 1)), options),
      ])
      expect(save.calls).toEqual(['a1@0', 'a2@70'])
    }))

  it('claims again as soon as a cancel makes room in its look-ahead', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, 'a1 a2 b1'), recorder(100)]
      void wait(50).then(() => queue.cancel('a2'))
      await drain(queue.source().pipe(operator({ lookAhead: 0 }), mergeMap(save, 2)))
      expect(save.calls).toEqual(['a1@0', 'b1@50'])
    }))

  it.each([
    ['a lane is free', 3, 1],
    ['all lanes are busy anyway', 2, 0],
  ])('reports its waiting keys, and whether it limits, while %s', (_, lanes, limited) =>
    marbles(async (helpers) => {
      const [queue, reports] = [await queueOf(helpers, 'a1 a2 a3 b1'), []]
      const options = { signal: stopAt(1_500), reportEveryMs: 1_000, onReport: (each) => reports.push(each) }
      await run(queue.source().pipe(operator(), mergeMap(untilAborted, lanes)), options)
      expect(reports[0].steps[1]).toMatchObject({ limited, perSecond: 2 })
      expect(reports[0].details[1].waitingKeys).toEqual([{ key: 'a', count: 2 }])
    }),
  )

  it('does not blame a key in its look-ahead while several keys occupy all lanes', () =>
    marbles(async (helpers) => {
      const warnings: string[] = []
      const queue = await queueOf(helpers, 'a1 a2 a3 b1 c1 d1 e1 f1', { onWarning: ({ code }) => warnings.push(code) })
      await run(queue.source().pipe(operator(), mergeMap(untilAborted, 2)), { signal: stopAt(9_000) })
      expect(warnings).toEqual([])
    }))
})

describe.each([
  ...KEY_QUEUES,
  ['rateLimit with keys', () => rateLimit({ limit: 1, perMs: 100, by: ({ key }) => key })],
  ['rateLimit', () => rateLimit({ limit: 1, perMs: 100 })],
])('%s leaves no claim and no timer', (_, operator) => {
  const stage = () => mapPayload((id) => wait(60).then(() => id), { concurrency: 3 })

  it.each([
    ['an unsubscribe', (flow) => rx.lastValueFrom(flow.pipe(rx.takeUntil(rx.timer(65))), { defaultValue: 0 })],
    ['a stop', (flow) => run(flow, { signal: stopAt(65), onReport() {} })],
    ['a drain', (flow) => drain(flow, { onReport() {} })],
  ])('after %s', (_, end) =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, 'a1 a2 a3')
      await end(queue.source().pipe(stage(), operator(), slowBatch(), mergeMap(recorder(), 1)))
      await wait(1)
      expect([queue.inspect().stats.claimed, helpers.scheduler.actions.map(({ delay }) => delay)]).toEqual([0, []])
    }),
  )

  it('after an upstream error, which it passes on', () =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, 'a1 a2 a3')
      const breaks = rx.mergeWith(rx.timer(5).pipe(rx.mergeMap(() => Promise.reject(new Error('broken')))))
      await expect(drain(queue.source().pipe(breaks, operator(), mergeMap(recorder(9), 3)))).rejects.toThrow('broken')
      expect([queue.inspect().stats.claimed, helpers.scheduler.actions.map(({ delay }) => delay)]).toEqual([0, []])
    }))
})

describe('bulkhead', () => {
  it('flushes only once for a message that hangs in a stage, however many others wait for it', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, 'a1 a2 b1@50 a3@100 c1@150'), recorder(900)]
      const embed = (ids) => save(ids.map((payload) => ({ payload }))).then(() => ids)
      const flow = queue
        .source()
        .pipe(bulkhead({ concurrency: 1 }), slowBatch(), mapBatch(embed, { concurrency: 3 }), mergeMap(recorder(), 1))
      await run(flow, { signal: stopAt(900) })
      expect(save.calls).toEqual(['a1@20', 'b1,c1@550'])
    }))

  it.each([
    [1, 3],
    [2, 4],
    [3, 5],
    [4, 5],
  ])(
    'with two busy lanes and a lookAhead of %i holds %i messages, because those that wait for a lane count too',
    (lookAhead, count) =>
      marbles(async (helpers) => {
        const queue = await queueOf(helpers, 'a1 b1@2 a2@1 c1@3 d1@4 e1@5 f1@6')
        const claimed = claimedAt(queue, 9)
        await run(queue.source().pipe(bulkhead({ concurrency: 1, lookAhead }), mergeMap(untilAborted, 2)), {
          signal: stopAt(10),
        })
        expect(await claimed).toEqual([count])
      }),
  )
})

describe('oneAtATime', () => {
  it('looks ahead again when the messages that have lost a lease wait no longer', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, 'a1 a2 a3@5 a4@5 b1@5'), recorder(100)]
      await Promise.all([crash(queue, 2, 1), wait(20)])
      await drain(queue.source().pipe(oneAtATime(), mergeMap(save, 2)))
      expect(save.calls.slice(0, 3)).toEqual(['a1@20', 'a2@120', 'b1@120'])
    }))

  it('looks ahead among the parts of a message in its last attempt', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, 'aaab', { maxDeliveries: 1 }), recorder(10)]
      await drain(
        queue.source().pipe(
          flatMapPayload((text) => [...text]),
          oneAtATime({ by: ({ payload }) => payload }),
          mergeMap(save, 2),
        ),
      )
      expect(save.calls).toEqual(['a@0', 'b@0', 'a@10', 'a@20'])
    }))

  /** The second claim is granted at once, and its answer takes 30 ms. */
  const latencies = { claim: [0, 30, ...Array(20).fill(0)].map((reply) => ({ request: 0, reply })) }

  it('does not wait for a claim on its way after an ack', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, 'a1 a2 a3', { latencies }), recorder(5)]
      await drain(queue.source().pipe(oneAtATime(), mergeMap(save, 2)))
      expect(save.calls).toEqual(['a1@0', 'a2@5', 'a3@30'])
    }))

  it.each([
    ['its key', 'a1 a2 b1 a3', ['a1', 'a2', 'a3']],
    ['no other key', 'a1 a2 b1 b2', ['a1', 'a2']],
  ])('after a release, it releases the messages of %s that were on their way', (_, arrivals, expected) =>
    marbles(async (helpers) => {
      const [queue, released] = [await queueOf(helpers, arrivals, { latencies }), []]
      queue.released.subscribe((id) => released.push(id))
      const save = (each) =>
        each.id === 'a1' && each.deliveryCount === 1 ? wait(5).then(() => each.release()) : wait(50)
      await drain(queue.source().pipe(oneAtATime(), mergeMap(save, 3)))
      expect(released.sort()).toEqual(expected)
    }),
  )

  it('keeps the order through a RetryAfter on a broker, without waiting for its long poll', () =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, 'a1 a2', { broker: { key: ({ payload }) => payload[0] } })
      const save = recorder(failsFirst(new RetryAfter(20)))
      await run(queue.source().pipe(oneAtATime(), mergeMap(save, 3)), { signal: stopAt(99) })
      expect(save.calls).toEqual(['a1@0', 'a1@21', 'a2@22'])
    }))

  it('tells null, undefined and NaN apart in a compound key', () =>
    marbles(async (helpers) => {
      const [queue, save] = [await queueOf(helpers, '0 1 2 3'), recorder(10)]
      const by = ({ payload }) => [[null, undefined, Number.NaN, 'null'][payload]]
      await drain(queue.source().pipe(oneAtATime({ by }), mergeMap(save, 4)))
      expect(save.calls).toEqual(['0@0', '1@0', '2@0', '3@0'])
    }))
})

it.each([0, 1, 2, 3, 4, 5, 6, 7])(
  'an unsubscribe %i ticks after a stage has returned leaves no message waiting for its key',
  (ticks) =>
    marbles(async (helpers) => {
      const queue = await queueOf(helpers, 'a1 a2@5')
      const leave = async () => {
        for (let tick = 0; tick < ticks; tick++) await undefined
        subscription.unsubscribe()
      }
      const stage = mapPayload((id) => id === 'a2' && void leave(), { concurrency: 1 })
      const subscription = queue
        .source({ drainMs: 99 })
        .pipe(stage, bulkhead({ concurrency: 1 }), mergeMap(recorder(50), 2))
        .subscribe()
      expect(await claimedAt(queue, 6, 51)).toEqual([1, 0])
    }),
)
