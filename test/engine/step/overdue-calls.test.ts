/** Calls that outlast their time limit, their lease or their grace. */
import {
  batch,
  collect,
  consume,
  drain,
  flatMapPayload,
  HandlerTimeoutError,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { block, onFakeClock } from '../../support/fake-clock.ts'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { memoryQueue } from '../../support/queues.ts'
import { failuresOf, never, recorder, untilAborted } from '../../support/stages/calls.ts'

const SOURCE = { until: 'empty', graceMs: 20 } as const
const LIMIT = { timeoutMs: 10 }

describe('a time limit', () => {
  it('ends with its call', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [signal] = await collect(queue.source(SOURCE).pipe(mergeMap(({ signal }) => signal, 1, LIMIT)))
      await wait(50)
      expect(signal.aborted).toBe(false)
    }))

  it('does not apply to a value without a delivery', () =>
    marbles(async () => {
      expect(await rx.lastValueFrom(rx.of(7).pipe(mergeMap((n) => wait(50).then(() => n), 1, LIMIT)))).toBe(7)
    }))

  it.each([
    ['the reason of its signal', untilAborted, undefined],
    ['another error', () => wait(15).then(() => Promise.reject('closed')), 'closed'],
  ])('names a cause only if there is one, when the call throws %s', (_, work, cause) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [{ error }] = await failuresOf(queue.source().pipe(mergeMap(work, 1, LIMIT)))
      expect([error, error.cause]).toEqual([expect.any(HandlerTimeoutError), cause])
    }),
  )

  it('says why it discards the late return of a handler that has read its signal', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const work = ({ signal }) => wait(15).then(() => signal.aborted)
      const [{ error }] = await failuresOf(queue.source().pipe(mergeMap(work, 1, LIMIT)))
      expect(error).toBeInstanceOf(HandlerTimeoutError)
      expect(error.cause.message).toMatch(/returned after its signal had aborted.*afterAbort: 'keep'/)
    }))

  it('counts a late return as a timeout, so messages outlast a stream that hangs for ten minutes', () =>
    marbles(
      async (helpers) => {
        const { queue } = await numbers(helpers, 40, { maxDeliveries: 5 })
        const readStream = ({ signal }) => helpers.scheduler.now() < 600_000 && untilAborted({ signal }).catch(() => {})
        const flow = queue.source({ until: 'idle' }).pipe(mergeMap(readStream, 8, { timeoutMs: 10_000 }))
        await run(flow, { ...quiet, outlastOutages: true })
        expect(queue.inspect().stats).toMatchObject({ ackedTotal: 40, dead: 0 })
      },
      { maxFrames: 3_600_000 },
    ))

  it('does not replace the reason of an earlier stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = queue
        .source()
        .pipe(mergeMap((each) => wait(15).then(() => each.signal.reason.name), 1, { ...LIMIT, afterAbort: 'keep' }))
      expect(await collect(flow, { signal: stopAt(5) })).toEqual(['AbortError'])
    }))

  it.each([
    [29, {}, true],
    [31, {}, false],
    [29, { resumable: true }, true],
    [31, { resumable: true }, false],
  ])('with a grace until 30 lets a generator pass a yield at %i with %j: %s', (ms, options, passes) =>
    marbles(async (helpers) => {
      const [{ queue }, goOn] = [await numbers(helpers, 1), vi.fn()]
      async function* generate() {
        yield void (await wait(ms))
        goOn()
      }
      const handler = mergeMap(vi.fn().mockImplementationOnce(generate), 1, { ...LIMIT, ...options })
      await drain(queue.source(SOURCE).pipe(retryInPlace({ times: 1, baseMs: 100 }), handler), quiet)
      expect(goOn).toHaveBeenCalledTimes(Number(passes))
    }),
  )

  it('leaves no rejection unhandled if it passes during the backoff of a call that has thrown at once', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const work = vi.fn().mockImplementationOnce(() => JSON.parse('{'))
      const flow = queue.source(SOURCE).pipe(retryInPlace({ times: 1, baseMs: 100 }), mergeMap(work, 1, LIMIT))
      expect(await drain(flow, quiet)).toMatchObject({ acked: 1 })
    }))

  it('gives a split one grace for its late item and its hung return()', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const items = {
        [Symbol.asyncIterator]: () => ({ next: () => wait(15).then(() => ({ value: 1 })), return: never }),
      }
      const [{ error }] = await failuresOf(
        queue.source(SOURCE).pipe(
          flatMapPayload(() => items, LIMIT),
          mergeMap(never, 1),
        ),
      )
      expect([error, error.cause, helpers.scheduler.now()]).toEqual([expect.any(HandlerTimeoutError), undefined, 30])
    }))
})

describe('a handler that is given up', () => {
  it.each([
    ['downstream of a stage', 1, mapPayload(String, { concurrency: 1 })],
    ['with a batch', 2, batch({ size: 2, withinMs: 1 })],
  ])('%s causes one event', (_, count, upstream) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, count, { maxDeliveries: 1 })
      const source = queue.source({ ...SOURCE, leaseMs: 300, maxLeaseMs: 600 })
      const types: string[] = []
      source.events.subscribe(({ type }) => types.push(type))
      await run(source.pipe(upstream, mergeMap(never, 1)))
      expect(types.filter((type) => type === 'given-up')).toHaveLength(1)
    }),
  )

  it.each([
    ['mergeMap', mergeMap, ['1', '2']],
    ['mergeMapSettled', mergeMapSettled, ['0', '1', '2']],
  ])('and returns later has no effect on %s or on its stop', (_, operator, emitted) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const work = recorder((delivery) => wait(50).then(() => ({ delivery })))
      void wait(5).then(() => queue.cancel('0'))
      const ends = await collect(queue.source({ graceMs: 20 }).pipe(operator(work, 1)), { signal: stopAt(110) })
      expect([ends.map(({ delivery }) => delivery.id), work.calls]).toEqual([emitted, ['0@0', '1@25', '2@75']])
      expect(helpers.scheduler.now()).toBe(125)
    }),
  )

  it('at the stop of one source emits nothing later, while another source goes on', () =>
    marbles(async ({ testQueue }) => {
      const sources = [testQueue('a').source({ graceMs: 20 }), testQueue('10ms b|').source()]
      void wait(5).then(() => sources[0].stop())
      expect(await collect(merge(sources).pipe(mergeMap(({ id }) => wait(50).then(() => id), 1)))).toEqual(['b'])
    }))
})

it('a handler that returns within the grace after its lost lease still emits its value', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const source = queue.source({ ...SOURCE, leaseMs: 300, maxLeaseMs: 600 })
    expect(await collect(source.pipe(mergeMap((each) => untilAborted(each).catch(() => 7), 1)))).toEqual([7])
  }))

it('an outcome waits for a release that is on its way when the handler returns', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { latencies: { settle: { request: 5, reply: 5 } } })
    const ends = await collect(queue.source({ graceMs: 20 }).pipe(mergeMapSettled(() => wait(28), 1)), {
      signal: stopAt(5),
    })
    expect(ends).toMatchObject([{ outcome: 'released' }])
  }))

it('no handler begins after a middleware has blocked the event loop for the whole lease', () =>
  onFakeClock(async () => {
    const work = ({ deliveries: [{ attempt }] }, next) => {
      if (attempt === 1) block(1_000)
      return next()
    }
    const { queue } = memoryQueue({ leaseMs: 1_000, middleware: [{ work }] })
    await queue.enqueue('a')
    const attempts: number[] = []
    await consume(queue.source({ until: 'idle' }), ({ attempt }) => attempts.push(attempt), quiet)
    expect(attempts).toEqual([2])
  }))
