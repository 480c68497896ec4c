/** RxJS's own flattening operators get as many messages as they show room for, and keep none beyond the one that waits. */
import * as fc from 'fast-check'
import { type Delivery, filter, handle, mergeMap, pipe, type QueueSource, run } from 'millrace'
import { cancelSweep, type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { pipelined } from '../../../support/marbles/handlers.ts'
import { numbers, stopAt, upTo, wait, worker } from '../../../support/pipelines.ts'
import { scaled } from '../../../support/scale.ts'

const TRIP = { request: 1, reply: 1 }
const latencies = { claim: TRIP, settle: TRIP }

/** A backlog in a store that is 2 ms away. */
async function farAway(helpers: MarbleHelpers, count: number, { isOrdered = true, ...options } = {}) {
  const { queue, seen } = await numbers(helpers, count, { latencies, ...options })
  const released: string[] = []
  queue.released.subscribe((id) => released.push(id))
  return { queue: isOrdered ? pipelined(queue) : queue, seen, released }
}

const inGroups = <T>(keyOf: (payload: T) => unknown, work: (delivery: Delivery<T>) => unknown) =>
  rx.pipe(
    rx.groupBy(({ payload }: Delivery<T>) => keyOf(payload)),
    rx.mergeMap((group) => group.pipe(rx.concatMap(handle(work)))),
  )

describe("RxJS's mergeMap with handle", () => {
  it.each([
    [4, true, 0.9],
    [64, true, 0.9],
    [64, false, 0.8],
  ])('keeps up with ours in its first second: %i lanes, ordered store %s', (lanes, isOrdered, share) =>
    marbles(async (helpers) => {
      const ackedBy = async (step) => {
        const { queue } = await farAway(helpers, 90 * lanes, { isOrdered })
        return (await run(pipe(queue.source(), step), { signal: stopAt(1_000) })).acked
      }
      const ours = await ackedBy(mergeMap(worker(10), lanes))
      expect((await ackedBy(rx.mergeMap(handle(worker(10)), lanes))) / ours).toBeGreaterThan(share)
    }),
  )

  it('fills its lanes behind a filter that drops messages', () =>
    marbles(async (helpers) => {
      const [{ queue, released }, work] = [await farAway(helpers, 1_000), worker(10)]
      const isWanted = filter(({ payload }: Delivery<number>) => payload % 5 > 0, { otherwise: 'ack' })
      await run(pipe(queue.source({ until: 'empty' }), isWanted, rx.mergeMap(handle(work), 16)))
      expect(work.most).toBe(16)
      expect(released.length).toBeLessThan(16)
    }))

  it.each([1, 2, 4, 10, 100])(
    'holds one message beyond its %i calls, and leaves the rest to a second worker',
    (lanes) =>
      marbles(async (helpers) => {
        const { queue } = await farAway(helpers, 300)
        const first = run(pipe(queue.source(), rx.mergeMap(handle(worker(10_000)), lanes)), { signal: stopAt(1_000) })
        await wait(100)
        expect(queue.inspect().stats.claimed).toBe(lanes + 1)

        const attempts = new Set<number>()
        const note = ({ attempt }: Delivery<number>) => void attempts.add(attempt)
        expect((await run(pipe(queue.source({ until: 'empty' }), mergeMap(note, 8)))).acked).toBe(300 - lanes - 1)
        expect([...attempts]).toEqual([1])
        await first
      }),
  )

  it('gives messages back only while it finds its width', () =>
    marbles(async (helpers) => {
      const { queue, released } = await farAway(helpers, 1_000)
      const work = ({ payload }: Delivery<number>) => wait(5 + (payload % 7))
      await run(pipe(queue.source({ until: 'empty' }), rx.mergeMap(handle(work), 10)))
      expect(released.length).toBeLessThan(10)
    }))

  it('gives nothing back to a broker, where a release costs a delivery', () =>
    marbles(async (helpers) => {
      const { queue, released } = await farAway(helpers, 50, { isOrdered: false, broker: {} })
      await run(pipe(queue.source(), rx.mergeMap(handle(worker(100)), 10)), { signal: stopAt(5_000) })
      expect(queue.inspect().stats.ackedTotal).toBe(50)
      expect(released).toEqual([])
    }))

  it('acks nothing beyond the waiting message under autoAck', () =>
    marbles(async (helpers) => {
      const [{ queue }, work] = [await farAway(helpers, 50), worker(100)]
      await run(pipe(queue.source({ autoAck: true, until: 'empty' }), rx.mergeMap(handle(work), 10)))
      expect(work.done).toEqual(upTo(50))
    }))

  it('lets take count only the messages that reach the handler', () =>
    marbles(async (helpers) => {
      const [{ queue }, work] = [await farAway(helpers, 100), worker(100)]
      await run(pipe(queue.source(), rx.take(30), rx.mergeMap(handle(work), 10)))
      expect(work.done).toEqual(upTo(30))
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, ready: 70 })
    }))

  it('serves each of two merged sources', () =>
    marbles(async (helpers) => {
      const [a, b] = [await farAway(helpers, 3_000), await farAway(helpers, 3_000)]
      const flow = pipe(rx.merge(a.queue.source(), b.queue.source()), rx.mergeMap(handle(worker(10)), 32))
      const { acked } = await run(flow, { signal: stopAt(1_000) })
      expect(acked).toBeGreaterThan(0.8 * 32 * (1_000 / 12))
      expect(Math.min(a.seen.acks.length, b.seen.acks.length)).toBeGreaterThan(acked / 10)
      expect(a.released.length + b.released.length).toBeLessThan(acked / 10)
    }))
})

describe('groupBy with concatMap', () => {
  it('lets one message of a busy key wait, however many keys have run at once', () =>
    marbles(async (helpers) => {
      const { queue } = await farAway(helpers, 200)
      const keyOf = (payload: number) => (payload < 100 ? payload % 30 : 'busy')
      const work = ({ payload }: Delivery<number>) => wait(payload < 100 ? 10 : 10_000)
      const running = run(pipe(queue.source(), inGroups(keyOf, work)), { signal: stopAt(1_000) })
      await wait(500)
      expect(queue.inspect().stats).toMatchObject({ ackedTotal: 100, claimed: 2 })
      await running
    }))

  it('does not claim the trickle of a busy key again and again', () =>
    marbles(async (helpers) => {
      const { queue, released } = await farAway(helpers, 100)
      const keyOf = (payload: number) => (payload < 100 ? payload : 'busy')
      const work = ({ payload }: Delivery<number>) => wait(payload < 100 ? 10 : 10_000)
      const running = run(pipe(queue.source(), inGroups(keyOf, work)), { signal: stopAt(1_000) })
      for (const payload of [100, 101, 102, 103]) await wait(100).then(() => queue.enqueue(payload))
      await wait(100)
      expect(queue.inspect().stats.claimed).toBe(2)
      expect(released).toEqual([])
      await running
    }))

  it('keeps the order of each key, although messages go back', () => {
    const jobs = fc.array(fc.record({ key: fc.nat(11), ms: fc.nat(12), decodeMs: fc.nat(2) }), { size: 'large' })
    return fc.assert(
      fc.property(jobs, fc.boolean(), fc.boolean(), (all, isOrdered, decodesSlowly) =>
        marbles(async (helpers) => {
          const validate = (value) => wait(all[value].decodeMs).then(() => ({ value }))
          const schema = decodesSlowly ? { schema: { '~standard': { version: 1, vendor: 'test', validate } } } : {}
          const { queue } = await farAway(helpers, all.length, { isOrdered, ...schema })
          const begun: number[] = []
          const work = ({ payload }: Delivery<number>) => wait(all[begun.push(payload) && payload].ms)
          await run(
            pipe(
              queue.source({ until: 'empty' }),
              inGroups((payload) => all[payload].key, work),
            ),
          )

          const byKey = (a: number, b: number) => all[a].key - all[b].key
          expect(begun.toSorted(byKey)).toEqual(upTo(all.length).toSorted(byKey))
        }),
      ),
      { seed: 1, numRuns: scaled(30) },
    )
  })
})

it.each<[string, (source: QueueSource<string>) => rx.Observable<unknown>]>([
  ['mergeMap', (source) => pipe(source, rx.mergeMap(handle(worker(3)), 3))],
  [
    'groups',
    (source) =>
      pipe(
        source,
        inGroups((letter: string) => (letter < 'e' ? letter : 'busy'), worker(3)),
      ),
  ],
])('a cancel at any instant leaves no claim behind in a wide %s', async (_, flowOf) => {
  await cancelSweep({
    arrivals: '(abcdefgh)',
    options: { latencies: { claim: 's-r', settle: 's-r' } },
    scenario: (source, { queue }) => {
      pipelined(queue)
      return flowOf(source)
    },
    frames: 16,
  })
})
