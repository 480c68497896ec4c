/** Ordinary programs that the fix of a nearby fault could break. */
import {
  concatMap,
  type Delivery,
  drain,
  flatMapPayload,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  Queue,
  RetryAfter,
  retryInPlace,
  retryLater,
  route,
  run,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { Random } from '../../support/random.ts'
import { limitedApi } from '../../support/stages/limited-api.ts'

it.each([
  ['concatMap', (save) => concatMap(save)],
  ['oneAtATime', (save) => (all) => pipe(all, oneAtATime({ by: () => 'account', lookAhead: 0 }), mergeMap(save, 2))],
])('in a branch with %s, a retry runs after the waiting message that it depends on', (_, branchOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 8, { maxDeliveries: 3 })
    const saved: number[] = []
    const save = async ({ payload }: Delivery<number>) => {
      await wait(20)
      if (payload === 0 && !saved.includes(7)) throw new Error('its parent is missing')
      saved.push(payload)
    }
    const branches = route(() => 'rows', { rows: branchOf(save), others: mergeMap(() => {}, 16) })
    await drain(
      pipe(
        queue.source(),
        retryLater(() => 1),
        branches,
      ),
      quiet,
    )
    expect(saved).toEqual([1, 2, 3, 4, 5, 6, 7, 0])
  }),
)

it.each([{ maxLength: 13_000 }, { maxBytes: 14_000_000 }])(
  'toQueue stores many parts with each call while %o leaves much room',
  (limits) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const backend = memoryBackend()
      const open = vi.spyOn(backend, 'open')
      const rows = new Queue<string>('rows', { backend, limits })
      await rows.size()
      const enqueue = vi.spyOn(open.mock.results[0]?.value, 'enqueue')
      await toQueue(
        pipe(
          queue.source({ until: 'empty' }),
          flatMapPayload(() => upTo(2_000).map(() => 'x'.repeat(1_000))),
        ),
        rows,
      )
      expect(await rows.size()).toBe(2_000)
      expect(enqueue).toHaveBeenCalled()
      expect(enqueue.mock.calls.length).toBeLessThan(50)
    }),
)

it.each([
  ['downstream of a merge', {}, 1_000, true],
  ['with perKey and waits of 10 s', { perKey: {} }, 10_000, false],
])('a stage upstream of oneAtATime spends its quota on new messages, %s', (_, settings, perMs, isMerged) =>
  marbles(
    async (helpers) => {
      const [{ queue }, { queue: other }] = [await numbers(helpers, 0, settings), await numbers(helpers, 0)]
      for (const payload of upTo(300)) await (isMerged && payload % 2 ? other : queue).enqueue(payload, { key: 'a' })
      const [api, save] = [limitedApi(5, perMs), worker<number>(1)]
      const jitter = new Random(1)
      const call = (n: number) => wait(jitter.below(20)).then(() => api.call(n))
      const accountOf = (n: number) => n % 50
      const flow = pipe(
        isMerged ? merge([queue.source(), other.source()]) : queue.source(),
        mapPayload(call, { concurrency: 16 }),
        oneAtATime({ by: ({ payload }) => accountOf(payload) }),
        mergeMap(save, 16),
      )
      await run(flow, { signal: stopAt(80 * perMs) })
      expect(api.paid.length).toBeLessThan(345)
      const byAccount = (all: number[]) => all.toSorted((one, next) => accountOf(one) - accountOf(next))
      expect(byAccount(save.done)).toEqual(byAccount(upTo(300)))
    },
    { maxFrames: 900_000 },
  ),
)

it.each([
  ['', {}, 1_000],
  [' of a key', { perKey: {} }, 1_000],
  [' of a key, with a long wait', { perKey: {} }, 10_000],
  [' of a key, with a wait that outlasts that call', { perKey: {} }, 40_000],
])('other branches do not wait for the slowest call of an ordered branch after a 429%s', (_, settings, waitMs) =>
  marbles(
    async (helpers) => {
      const { queue } = await numbers(helpers, 0, settings)
      await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: 'slow' })))
      const [save, alert] = [worker(1), worker(1)]
      const refusals = [new RetryAfter(waitMs)]
      const call = async (n: number) => {
        await wait(n === 1 ? 30_000 : 10)
        if (n === 0 && refusals.length > 0) throw refusals.pop()
        return n
      }
      const branches = {
        slow: (source) => pipe(source, mapPayload(call, { concurrency: 4, ordered: true }), concatMap(save)),
        quick: concatMap(alert),
      }
      const flow = route(({ key }) => key, branches)(queue.source())
      const running = run(flow, { signal: stopAt(80_000) })
      for (const ms of [500, 12_000]) {
        await wait(ms)
        await queue.enqueue(ms, { key: 'quick' })
        await wait(550)
        expect(alert.done.at(-1)).toBe(ms)
      }
      await running
      expect(save.done).toEqual(upTo(4))
    },
    { maxFrames: 100_000 },
  ),
)

it.each([
  ['one lane', 1, { perKey: {} }],
  ['four lanes', 4, { perKey: {} }],
  ['a merge', 4, {}],
])('an endpoint that mixes 502s and 429s under retryInPlace delays no other tenant, with %s', (_, lanes, settings) =>
  marbles(
    async (helpers) => {
      const { queue } = await numbers(helpers, 0, { ...settings, maxDeliveries: 2 })
      const { queue: second } = await numbers(helpers, 0)
      await queue.enqueueAll(upTo(4).map((payload) => ({ payload, key: 'broken' })))
      const sent = worker(50)
      const calls = [0, 0, 0, 0]
      const send = async (delivery: Delivery<number>) => {
        if (delivery.key !== 'broken') return sent(delivery)
        await wait(10)
        throw ++calls[delivery.payload] % 2 ? new Error('502') : new RetryAfter(5_000)
      }
      const sources = merge([queue.source(), second.source()])
      const flow = pipe(sources, retryInPlace({ times: 3, baseMs: 10 }), mergeMap(send, lanes))
      const running = run(flow, { signal: stopAt(610_000), ...quiet })
      for (const n of upTo(200)) {
        await ('perKey' in settings ? queue : second).enqueue(n, { key: 'healthy' })
        await wait(300)
        expect(sent.done.at(-1)).toBe(n)
        await wait(2_700)
      }
      await running
      // The messages of that endpoint use up their attempts.
      expect(await queue.stats()).toMatchObject({ dead: 4 })
    },
    { maxFrames: 700_000 },
  ),
)
