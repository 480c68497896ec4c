import {
  batch,
  circuitBreaker,
  collect,
  concatMap,
  type Delivery,
  deadLetter,
  drain,
  flatMapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  retryLater,
  run,
  toQueue,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

describe('flatMapPayload', () => {
  it('acks a message after its last part, with one lane, and at once without parts', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 4)
      const save = worker<string>(1)
      queue.acks.subscribe((id) => save.done.push(`ack ${id}`))
      const split = flatMapPayload((n: number) => upTo(n).map((part) => `${n}.${part}`))
      await drain(pipe(queue.source(), split, concatMap(save)))
      expect(save.done.join()).toBe('ack 0,1.0,ack 1,2.0,2.1,ack 2,3.0,3.1,3.2,ack 3')
      expect(seen.mostClaims).toBe(2)
    }))

  it('reads a large message only as fast as it is saved', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const save = worker<number>(5)
      let ahead = 0
      const split = flatMapPayload(function* () {
        for (let row = 0; row < 3_000; row += 1) {
          ahead = Math.max(ahead, row - save.done.length)
          yield row
        }
      })
      const { acked } = await drain(
        pipe(queue.source(), split, batch({ size: 100, withinMs: 60_000 }), mergeMap(save, 2)),
      )
      // Each of the two lanes has one batch at work, and one that fills.
      expect([acked, save.done.length, ahead]).toEqual([1, 3_000, 400])
    }))

  it('fails a message once, after the parts at work, and moves the stored payload', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const to = helpers.testQueue<number>('')
      const log: string[] = []
      const split = flatMapPayload(function* () {
        try {
          yield* upTo(100)
        } finally {
          log.push('closed')
        }
      })
      const work = async ({ payload }: Delivery<number>) => {
        await wait(10 * (payload + 1))
        log.push(`part ${payload}`)
        if (payload < 2) throw new Error(`bad ${payload}`)
      }
      const flow = pipe(queue.source(), split, deadLetter({ to, when: () => true }), mergeMap(work, 3))
      const summary = await drain(flow, { onFailure: ({ error }) => log.push((error as Error).message) })
      expect(log).toEqual(['part 0', 'closed', 'part 1', 'part 2', 'bad 0'])
      expect([
        summary.deadLettered,
        await collect(
          pipe(
            to.source({ until: 'empty' }),
            concatMap(({ payload }) => payload),
          ),
        ),
      ]).toEqual([1, [0]])
    }))

  it('fails only the message whose part spoils a batch', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3)
      const split = flatMapPayload((n: number) => [n * 10, n * 10 + 1])
      const save = (rows: Delivery<number>[]) => {
        if (rows.some(({ payload }) => payload === 10)) throw new Error('bad row')
      }
      const summary = await drain(
        pipe(queue.source(), split, batch({ size: 6, withinMs: 5 }), mergeMap(save, 1)),
        quiet,
      )
      expect([seen.acks, summary.requeued]).toEqual([['0', '2'], 1])
    }))

  it('does not search a failed batch further for parts whose message has failed', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      let calls = 0
      const down = () => Promise.reject(new Error(`down ${++calls}`))
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(500)),
        batch({ size: 500, withinMs: 5 }),
        concatMap(down),
      )
      expect(await drain(flow, quiet)).toMatchObject({ requeued: 1 })
      // 500, 125, 32, 8 and 2 parts, and then the first alone.
      expect(calls).toBe(6)
    }))

  it('lets the handlers begin in its order, also while a lane waits for an ack', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6, { latencies: { settle: '-s-----r' } })
      Object.assign(queue.backend.features, { ordered: true })
      const split = flatMapPayload((n: number) => [2 * n, 2 * n + 1], { concurrency: 3, ordered: true })
      const begun: number[] = []
      const handler = ({ payload }: Delivery<number>) => begun.push(payload) && wait(1)
      await drain(pipe(queue.source(), split, mergeMap(handler, 3)))
      expect(begun).toEqual(upTo(12))
    }))

  it('fails the message if its items fail midway', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const split = flatMapPayload(async function* () {
        yield 1
        throw new Error('the file is cut')
      })
      expect(await drain(pipe(queue.source(), split, mergeMap(worker(3), 2)), quiet)).toMatchObject({
        acked: 0,
        requeued: 1,
      })
    }))

  it('does not ack a message whose items end quietly at an abort', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const split = flatMapPayload(async function* (_: number, { signal }) {
        while (!signal.aborted) {
          yield 1
          await wait(10)
        }
      })
      const flow = pipe(queue.source(), split, mergeMap(worker(1), 1))
      expect(await run(flow, { signal: stopAt(25) })).toMatchObject({ acked: 0, released: 1 })
    }))

  it('keeps parts that wait long in a batch of another key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const save = worker<number>(3_000)
      const byKey = batch<number>({ size: 10, withinMs: 5, by: ({ payload }) => payload % 3 })
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(12)),
        byKey,
        mergeMap(save, 1),
      )
      expect(await drain(flow)).toMatchObject({ acked: 1, released: 0 })
      expect(save.done).toHaveLength(12)
    }))

  it('lets the trial of a circuit through with all its parts', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const work = () => {
        if (helpers.scheduler.now() < 50) throw new Error('down')
      }
      const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 30 })
      const split = flatMapPayload(() => upTo(3))
      const flow = pipe(queue.source({ until: 'idle' }), retryLater({ baseMs: 1 }), circuit, split, mergeMap(work, 2))
      expect(await run(flow, quiet)).toMatchObject({ acked: 3 })
    }))

  it('stores each part in another queue', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const to = helpers.testQueue<number>('')
      const { acked } = await toQueue(
        pipe(
          queue.source({ until: 'empty' }),
          flatMapPayload(() => upTo(3)),
        ),
        to,
      )
      expect([acked, await to.size()]).toEqual([2, 6])
    }))

  it('aborts all parts when the lease is lost, and acks nothing', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const reasons: string[] = []
      const work = async ({ signal }: Delivery<number>) => {
        await rx.firstValueFrom(rx.fromEvent(signal, 'abort'))
        reasons.push(signal.reason.name)
      }
      const source = queue.source({ leaseMs: 100, maxLeaseMs: 200 })
      const summary = await run(
        pipe(
          source,
          flatMapPayload(() => upTo(5)),
          mergeMap(work, 2),
        ),
        { signal: stopAt(1_000) },
      )
      expect([reasons, summary.lost, seen.acks]).toEqual([['LeaseLostError', 'LeaseLostError'], 1, []])
    }))

  it('stores no part twice when the message is repeated, and loses none that has changed', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const to = helpers.testQueue<string>('')
      const split = flatMapPayload(async function* (_: number, { attempt }) {
        yield* ['same', 'same', `attempt ${attempt}`]
        await wait(5)
        if (attempt === 1) throw new Error('the file is cut')
      })
      await toQueue(pipe(queue.source({ until: 'idle' }), split), to, quiet)
      const stored = await collect(
        pipe(
          to.source({ until: 'empty' }),
          concatMap(({ payload }) => payload),
        ),
      )
      expect(stored).toEqual(['same', 'same', 'attempt 1', 'attempt 2'])
    }))

  it.each([
    ['before its first item', 0, [1]],
    ['after its first item', 1, [1, 2]],
  ])('with retryInPlace and a failure %s', (_, failsAt, attempts) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      let hasFailed = false
      const failOnce = (at: number) => {
        if (hasFailed || at !== failsAt) return
        hasFailed = true
        throw new Error('busy')
      }
      const split = flatMapPayload(async function* (_: number, { attempt }) {
        failOnce(0)
        yield attempt
        await wait(5)
        failOnce(1)
      })
      const save = worker<number>(1)
      await run(pipe(queue.source({ until: 'idle' }), retryInPlace({ times: 1 }), split, mergeMap(save, 1)), quiet)
      expect(save.done).toEqual(attempts)
    }),
  )
})
