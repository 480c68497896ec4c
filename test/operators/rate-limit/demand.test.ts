/** When a `rateLimit` requests its values, and what it asks of its store. */
import { batch, drain, mapPayload, mergeMap, rateLimit, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { intercepted } from '../../support/intercepted.ts'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { claimedAt, recorder } from '../../support/stages/calls.ts'

const takes = (ms: number) => mapPayload((n) => wait(ms).then(() => n))

it.each([
  ['at its turn if it comes at once', 0, { limit: 10 }, [0, 100, 200]],
  ['twice as long before its turn as the last one took', 10, { limit: 10 }, [0, 90, 190]],
  ['at most a second before its turn', 600, { limit: 1, perMs: 5_000 }, [0, 4_600, 9_600]],
  ['while earlier ones are on their way', 25, { limit: 50 }, [0, 25, 25, 35, 55, 75, 95]],
  ['as if it cost as much as the last one', 25, { limit: 150, cost: () => 3 }, [0, 25, 25, 35, 55, 75, 95]],
])('a message is claimed %s', (_, ms, options, frames) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 12)
    const flow = queue.source().pipe(takes(ms), rateLimit({ perMs: 1_000, ...options }), mergeMap(recorder(), 9))
    await run(flow, { signal: stopAt(frames.at(-1) + 1) })
    expect(upTo(12).flatMap((n) => queue.claimsOf(`${n}`).map((claim) => claim.subscribedFrame))).toEqual(frames)
  }),
)

it.each([1, 2, 3])('messages that wait for their turn count towards the demand of %i lanes', (lanes) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const claimed = claimedAt(queue, 400)
    await drain(queue.source().pipe(takes(50), rateLimit({ limit: 1, perMs: 10 }), mergeMap(recorder(500), lanes)))
    expect(await claimed).toEqual([lanes])
  }),
)

it.each([
  ['drain', 1, drain],
  ['run', 0, run],
])('under %s, %i messages are claimed between two calls', (_, count, sink) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 5)
    const claimed = claimedAt(queue, 50, 150)
    await sink(queue.source().pipe(rateLimit({ limit: 1, perMs: 100 }), mergeMap(recorder(), 4)), {
      signal: stopAt(500),
    })
    expect(await claimed).toEqual([count, count])
  }),
)

it('the end of the source does not wait for the next turn', () =>
  marbles(async (helpers) => {
    const source = (await numbers(helpers, 3)).queue.source()
    void wait(50).then(() => source.stop())
    await rx.lastValueFrom(source.pipe(rateLimit({ limit: 1, perMs: 1_000 }), mergeMap(recorder(), 2)))
    expect(helpers.scheduler.now()).toBe(50)
  }))

it('a pipeline with an empty queue ends at once, although another one has used up the limit', () =>
  marbles(async (helpers) => {
    const limit = rateLimit({ limit: 1, perMs: 1_000 })
    for (const count of [1, 0]) {
      const { queue } = await numbers(helpers, count)
      await run(
        queue.source(count ? {} : { until: 'idle' }).pipe(limit, mergeMap(recorder(), 2)),
        count ? { signal: stopAt(5) } : {},
      )
    }
    expect(helpers.scheduler.now()).toBe(5)
  }))

it('values that wait for their turn still pass after the source has ended', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder()]
    const stage = mapPayload((n) => wait(50).then(() => n), { concurrency: 3 })
    const flow = queue.source().pipe(stage, rateLimit({ limit: 1, perMs: 20 }), mergeMap(save, 9))
    await run(flow, { signal: stopAt(5), drainMs: 1_000 })
    expect(save.calls).toEqual(['0@50', '1@70', '2@90'])
  }))

it('a message that is acked while it waits leaves its turn to the next one', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder()]
    const ackSecond = rx.tap((each) => each.id === '1' && wait(50).then(() => each.ack()))
    await drain(queue.source().pipe(ackSecond, rateLimit({ limit: 1, perMs: 100 }), mergeMap(save, 1)))
    expect(save.calls).toEqual(['0@0', '2@100'])
  }))

it('a cancel in the middle of a key queue costs no turn', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 4), recorder()]
    void wait(50).then(() => queue.cancel('2'))
    await drain(queue.source().pipe(rateLimit({ limit: 1, perMs: 100, by: () => 'a' }), mergeMap(save, 2)))
    expect(save.calls).toEqual(['0@0', '1@100', '3@200'])
  }))

it('a cancel in a full look-ahead lets another key pass at once', () =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 4), recorder()]
    const limit = rateLimit({ limit: 1, perMs: 100, lookAhead: 1, by: ({ id }) => Number(id === '3') })
    void wait(50).then(() => queue.cancel('2'))
    await drain(queue.source().pipe(limit, mergeMap(save, 1)))
    expect(save.calls).toEqual(['0@0', '3@50', '1@100'])
  }))

it.each([
  ['without', {}],
  ['with', { by: () => 'a' }],
])('%s keys, the function cost runs once for a batch', (_, options) =>
  marbles(async (helpers) => {
    const [{ queue }, cost] = [await numbers(helpers, 2), recorder(() => 1)]
    await drain(
      queue
        .source()
        .pipe(
          batch({ size: 2, withinMs: 5 }),
          rateLimit({ limit: 9, perMs: 9, cost, ...options }),
          mergeMap(recorder(), 1),
        ),
    )
    expect(cost.calls).toEqual(['0,1@0'])
  }),
)

describe('the store of a shared limit', () => {
  const limitOn = (backend, options = {}) => rateLimit({ name: 'api', backend, limit: 10, perMs: 1_000, ...options })

  it('is open only from the first message of a pipeline to the end of the last pipeline', () =>
    marbles(async ({ testQueue }) => {
      const close = vi.fn((send) => send())
      const backend = intercepted({ close })
      const open = vi.spyOn(backend, 'open')
      const limit = limitOn(backend)
      const connections = [5, 100, 300, 500, 700, 900].map((ms) =>
        wait(ms).then(() => open.mock.calls.length - close.mock.calls.length),
      )
      const work = (arrivals: string, ms: number) =>
        run(testQueue(arrivals).source().pipe(limit, mergeMap(recorder(), 1)), { signal: stopAt(ms) })
      await Promise.all([work('10ms a', 200), work('10ms b', 400), work('600ms c', 800)])
      expect(await Promise.all(connections)).toEqual([0, 1, 1, 0, 1, 0])
    }))

  it('passes its own warnings to the queue of the pipeline', () =>
    marbles(async (helpers) => {
      const [{ queue, seen }, backend] = [await numbers(helpers, 1), memoryBackend()]
      const open = vi.spyOn(backend, 'open')
      const warn = () => open.mock.lastCall[1].warn('MILLRACE_ERROR', 'the disk is nearly full')
      await drain(queue.source().pipe(limitOn(backend), mergeMap(warn, 1)))
      expect(seen.warnings).toEqual(['MILLRACE_ERROR'])
    }))

  it('grants a permit before a loop gets its message', () =>
    marbles(async (helpers) => {
      const [{ queue }, steps] = [await numbers(helpers, 1), []]
      const backend = intercepted({ book: (send, _, { wish }) => steps.push(wish?.kind) && send() })
      for await (const delivery of queue.source().pipe(limitOn(backend))) {
        steps.push('call')
        await delivery.ack()
        break
      }
      expect(steps).toEqual(['turn', 'permit', 'call'])
    }))

  async function detailsWith(helpers, book, options = {}) {
    const [{ queue }, reports] = [await numbers(helpers, 40), []]
    const flow = queue.source().pipe(limitOn(intercepted({ book }), options), mergeMap(recorder(), 1))
    await run(flow, { signal: stopAt(2_000), reportEveryMs: 900, onReport: ({ details }) => reports.push(details) })
    return reports.slice(0, 2)
  }

  it.each([
    ['no cooldown', false, 0, {}],
    ['a cooldown of the whole limit', true, 5_000, {}],
    ['a cooldown of one key', false, 5_000, { by: () => 'a' }],
  ])('with %s makes isCoolingDown of the handler %s', (_, expected, cooldownMs, options) =>
    marbles(async (helpers) => {
      const book = async (send) => ({ ...(await send()), ...(cooldownMs && { cooldownMs, isGranted: false }) })
      const reports = await detailsWith(helpers, book, options)
      expect(reports.map(([, , handler]) => handler.isCoolingDown)).toEqual([expected, expected])
    }),
  )

  it('counts as a limit in the reports again after an outage', () =>
    marbles(async (helpers) => {
      const book = (send) => (helpers.scheduler.now() < 1_000 ? Promise.reject(new Error('down')) : send())
      expect((await detailsWith(helpers, book)).map(([, limit]) => limit.limits)).toEqual([[], ['rateLimit']])
    }))
})
