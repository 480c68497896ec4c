/** How `handle` and the lanes of a handler end. */
import { drain, forEach, handle, mapPayload, mergeMap, mergeMapSettled, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { never, untilAborted } from '../../support/stages/calls.ts'

describe('handle', () => {
  const cutAt5 = (work) => rx.mergeMap((each) => handle(work)(each).pipe(rx.takeUntil(rx.timer(5))))

  it('refuses a copy of a delivery, and releases its message', () =>
    marbles(async (helpers) => {
      const [{ queue }, work] = [await numbers(helpers, 1), vi.fn()]
      await expect(rx.lastValueFrom(handle(work)({ ...(await queue.receive()) }))).rejects.toThrow('is not a delivery')
      await wait(1)
      expect([work.mock.calls, queue.inspect().stats.ready]).toEqual([[], 1])
    }))

  it('does not abort the signal of a handler that has ended', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const signal = await rx.lastValueFrom(handle((each) => each.signal)(await queue.receive()))
      await wait(1)
      expect(signal.aborted).toBe(false)
    }))

  it('gives up a handler that hangs after an unsubscribe, so that the clean-up follows the grace', () =>
    marbles(async (helpers) => {
      const [{ queue }, cleanedAt] = [await numbers(helpers, 1), []]
      void wait(1).then(() => queue.pause())
      const makeFile = mapPayload(String, { cleanUp: () => cleanedAt.push(helpers.scheduler.now()) })
      await run(queue.source({ graceMs: 10 }).pipe(makeFile, cutAt5(never)), { signal: stopAt(50) })
      expect(cleanedAt).toEqual([15])
    }))

  it('leaves no timer if the handler ends within that grace', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      await drain(queue.source().pipe(cutAt5((each) => wait(9).then(() => each.ack()))))
      await queue.close()
      await queue.backend.close()
      await wait(1)
      expect(helpers.scheduler.actions).toHaveLength(0)
    }))

  it('leaves the abort to a stop that has begun', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      await run(queue.source().pipe(cutAt5(untilAborted)), { signal: stopAt(2), drainMs: 20 })
      expect(helpers.scheduler.now()).toBe(22)
    }))
})

describe('a handler of plain values', () => {
  it('is unsubscribed with its flow', () =>
    marbles(({ cold, expectObservable, expectSubscriptions }) => {
      const inner = cold('-x')
      expectObservable(cold('-a').pipe(mergeMap(() => inner, 1)), '-----!').toBe('--x')
      expectSubscriptions(inner.subscriptions).toBe('-^---!')
    }))

  it('leaves its source at an error, although the loop is busy', () =>
    marbles(async ({ cold, expectSubscriptions }) => {
      const source = cold('ab')
      const flow = source.pipe(mergeMap((value) => cold(value === 'a' ? '--x|' : '----#'), 2))
      const loop = async () => {
        for await (const _ of flow) await wait(20)
      }
      await expect(loop()).rejects.toBe('error')
      expectSubscriptions(source.subscriptions).toBe('^----!')
    }))

  it('fails its flow at once, although another lane works on a result', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 2)
      const notify = mergeMap((_, index) => helpers.cold(index === 0 ? '50ms |' : '5ms #'), 2)
      await expect(
        rx.lastValueFrom(
          queue.source().pipe(
            mergeMapSettled(() => {}, 2),
            notify,
          ),
        ),
      ).rejects.toBe('error')
      expect([helpers.scheduler.now(), seen.warnings]).toEqual([5, []])
    }))

  it.each([
    [5, []],
    [50, ['MILLRACE_RESULTS_CUT']],
  ])('whose work on a result takes %i ms gets the warnings %j from a kill after 10 ms', (ms, warnings) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const flow = queue.source().pipe(
        mergeMapSettled(() => {}, 1),
        rx.mergeWith(rx.NEVER),
        mergeMap(() => wait(ms), 1),
      )
      await run(flow, { killSignal: stopAt(10) })
      expect(seen.warnings).toEqual(warnings)
    }),
  )

  it('warns of a kill while a result waits because the loop is busy', () =>
    marbles(async (helpers) => {
      const [{ queue, seen }, second] = [await numbers(helpers, 3), vi.fn()]
      const flow = queue.source().pipe(
        mergeMapSettled(() => wait(1), 3),
        mergeMap(second, 1),
      )
      await forEach(flow, () => wait(50), { killSignal: stopAt(10) })
      expect([seen.acks, second.mock.calls.length, seen.warnings]).toEqual([
        ['0', '1', '2'],
        2,
        ['MILLRACE_RESULTS_CUT'],
      ])
    }))
})
