/** Programs that were right on 0.7.0, and that a later change has once broken. */
import {
  concatMap,
  type Delivery,
  drain,
  flatMapPayload,
  mergeMap,
  oneAtATime,
  pipe,
  Queue,
  retryLater,
  route,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers, quiet, upTo, wait } from '../../stages/kit.js'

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
