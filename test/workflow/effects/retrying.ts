/** Plays a run that fails and is retried, and notes its effects. */
import { type DoContext, NonRetryableError, type Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { inVirtualTime, type World, wait } from '../../support/workflow/world.ts'

type Effect = (name: string, ms?: number) => (context: Pick<DoContext, 'id'>) => Promise<string>

export const REFUSED = { state: 'failed', reason: expect.stringContaining('cannot go on after its retry') }

/** Each entry of `outages` names the effects that fail until the next retry. A new worker takes each retry. */
export async function retried(
  outages: string[][],
  make: (effect: Effect, world: World) => (run: Run) => Promise<unknown>,
) {
  const [done, ids] = [[] as string[], new Map<string, string>()]
  let end: unknown
  const effect: Effect =
    (name, ms = 0) =>
    async ({ id }) => {
      if ((ids.get(name) ?? id) !== id) done.push(`${name} under a new id`)
      ids.set(name, id)
      if (ms > 0) await wait(ms)
      if (outages[0]?.includes(name)) throw new NonRetryableError(`${name} is down`)
      done.push(name)
      return name
    }
  await inVirtualTime(async (world) => {
    const [order, work] = [world.flow(undefined, { onWarning: () => {} }), make(effect, world)]
    await order.start(null, { id: 'r' })
    while (outages.length > 0) {
      const stop = world.deploy(order, work)
      expect((await order.outcome('r')).state).toBe('failed')
      await stop()
      outages.shift()
      expect(await order.retry('r')).toBe('retrying')
    }
    world.deploy(order, work)
    end = await order.outcome('r', { timeoutMs: 600_000 })
    await world.forgetRuns(order)
  })
  expect(new Set(ids.values()).size).toBe(ids.size)
  return { end, done }
}

export async function collecting(customers: string, serve: (customer: string) => Promise<unknown>) {
  const [results, errors] = [[] as unknown[], [] as unknown[]]
  for (const customer of customers) results.push(await serve(customer).catch((error) => errors.push(error)))
  if (errors.length > 0) throw errors[0]
  return results
}
