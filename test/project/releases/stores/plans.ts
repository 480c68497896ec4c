/** The limits of keys, the pause and the runs that a release has left in `live/children/fill-plans.js` still hold. */
import { Queue } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { DriverClient } from '../../../support/driver-client.ts'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { PLANS, serveOrders } from '../live/children/fill-plans.js'

export function testPlans(written: Written, kind: Kind, release: string): void {
  it('each key keeps its limits, its starts and its pause', async () => {
    const backend = (await written(`${release}-plans`, kind)).backend()
    const entries = await all(new Queue('plans', { backend }).listKeyLimits())
    expect(Object.fromEntries(entries.map(({ key, limits }) => [key, limits]))).toEqual(PLANS)
    const claims = await new DriverClient(backend, 'plans').claim(20)
    expect(claims.map(({ key }) => key).sort()).toEqual(['gold', 'gold', 'gold', 'plain', 'trial'])
  })

  if (kind === 'etcd') return

  it('a step and an undo in an outage go on after a resume', async () => {
    const orders = new Workflow('orders', { backend: (await written(`${release}-plans`, kind)).backend() })
    expect(await orders.isPaused()).toBe(true)
    expect((await all(orders.list({ outage: true }))).map(({ id }) => id).sort()).toEqual(['refunds', 'ships'])
    const calls: string[] = []
    const stop = serveOrders(orders, (step) => void calls.push(step))
    await orders.resume()
    expect(await orders.outcome('ships')).toMatchObject({ state: 'done' })
    expect(await orders.outcome('refunds')).toMatchObject({ state: 'cancelled' })
    expect(calls.sort()).toEqual(['refund', 'ship'])
    await stop()
  })
}
