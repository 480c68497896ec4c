/** Maps that span several batches. */
import type { Run } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { aborted, inVirtualTime, range, until, viewOf, wait } from '../../support/workflow/world.ts'
import { deskIn, statesOf } from './desk.ts'

it('a cancel lets no waiting input begin in the lanes that it frees', () =>
  inVirtualTime(async (world) => {
    const backend = viewOf(world.backend, (verb, call) => (verb === 'cancel' ? wait(1).then(call) : call()))
    const desk = deskIn(world, ({ signal }) => aborted(signal), { backend }, { concurrency: 8 })
    const order = world.flow((run) => run.mapSettled('m', desk.queue, range(2_200)), { backend })
    await order.start(null, { id: 'r' })
    await until(async () => (await desk.queue.stats()).enqueuedTotal === 2_200)
    await order.cancel('r')
    expect((await order.outcome('r')).state).toBe('cancelled')
    expect(desk.begun).toEqual(range(8))
    expect(await desk.queue.size()).toBe(0)
  }))

it('an input that ends without a report frees its place, although the oldest input hangs and the others are lively', () =>
  inVirtualTime(async (world) => {
    const last = Promise.withResolvers<void>()
    const desk = deskIn(world, async ({ id, payload, signal }) => {
      if (payload === 0) return last.promise
      if (payload === 1_100) return desk.queue.cancel(id).then(() => aborted(signal))
      if (payload === 1_200) desk.mostAtOnce = 0
      if (payload === 1_249) last.resolve()
      await wait(10)
    })
    const { result } = await world.play((run) => run.mapSettled('m', desk.queue, range(1_250), { concurrency: 3 }))
    expect(statesOf(result).filter((state) => state !== 'done')).toHaveLength(1)
    expect(desk.mostAtOnce).toBe(3)
  }))

it.each([1, 3])('a parent lends its only place to each of many children, of which %i are open at once', (concurrency) =>
  inVirtualTime(async ({ flow }) => {
    const tree = flow<number, unknown>(
      async (run: Run, width) => {
        if (width === 0) return run.sleep('work', 10)
        const startedAt = run.now()
        await run.map('children', tree, Array(width).fill(0), { concurrency })
        return run.now() - startedAt
      },
      { perKey: { concurrency: 1 }, checkMs: 60_000 },
    )
    await tree.start(110, { id: 'r', key: 'anna' })
    expect(await tree.outcome('r')).toEqual({ state: 'done', result: 1_100 })
  }),
)
