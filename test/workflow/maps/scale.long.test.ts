/** A bounded map costs the same for each input, however many it has. */
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { on, range, viewOf } from '../../support/workflow/world.ts'

function bytesIn(value: unknown): number {
  if (value instanceof Uint8Array) return value.byteLength
  return typeof value === 'object' && value ? Object.values(value).reduce((sum, each) => sum + bytesIn(each), 0) : 0
}

/** The first input ends last, so nothing can rely on the order of the ends. */
async function costOf(total: number) {
  const cost = { calls: 0, bytes: 0, replays: 0 }
  const backend = viewOf(memoryBackend(), async (_, call, args) => {
    const reply = await call()
    cost.calls += 1
    cost.bytes += bytesIn([args, reply])
    return reply
  })
  await on(backend, async ({ task, flow }) => {
    const last = Promise.withResolvers<void>()
    const save = task<number, void>(({ payload }) => {
      if (payload === total - 1) last.resolve()
      return payload === 0 ? last.promise : undefined
    })
    const order = flow(async (run) => {
      cost.replays += 1
      return (await run.map('rows', save, range(total), { concurrency: 16 })).length
    })
    expect(await order.outcome((await order.start(null)).id)).toEqual({ state: 'done', result: total })
  })
  return cost
}

it(
  'ten times the inputs take about ten times the calls and the bytes, and no replay',
  async () => {
    const [small, large] = [await costOf(scaled(2_000)), await costOf(scaled(20_000))]
    expect(large.calls / small.calls).toBeLessThan(12)
    expect(large.bytes / small.bytes).toBeLessThan(12)
    expect(large.replays).toBe(1)
  },
  scaled(120_000),
)
