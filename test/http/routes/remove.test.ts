import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { refusal } from '../../support/http/client.ts'
import { LOCAL_STORES, operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

describe.each(LOCAL_STORES)('on %s', (kind) => {
  it('takes a removed queue out of the next scrape, and lets a push make it again', async () => {
    const { ask, call, send } = operatorOf(storeOf(kind))
    const scrape = async () => (await send('/metrics')).text()
    await ask('/queues/acme/push', { payload: 1, delayMs: 3_600_000 })
    expect(await call('/queues/acme/remove', {})).toMatchObject(refusal(409, 'NOT_EMPTY'))
    expect(await scrape()).toContain('acme')
    expect(await ask('/queues/acme/remove', { force: true })).toEqual({ purged: 1 })
    expect(await scrape()).not.toContain('acme')
    expect(await call('/queues/acme/stats')).toMatchObject(refusal(404, 'NOT_FOUND'))
    await ask('/queues/acme/push', { payload: 2 })
    expect(await ask('/queues/acme/stats')).toMatchObject({ enqueuedTotal: 1 })
  })

  it('changes no queue that a colleague has removed, although it has that queue open', async () => {
    const backend = storeOf(kind)
    const { ask, call } = operatorOf(backend)
    await ask('/queues/acme/push', { payload: 1 })
    await queueOn(backend, {}, 'acme').remove({ force: true })
    expect(await call('/queues/acme/pause', {})).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await call('/queues/acme/remove', {})).toMatchObject(refusal(404, 'NOT_FOUND'))
    expect(await backend.queues()).toEqual([])
  })

  it('does not bring back a queue that is removed while a read opens it', async () => {
    const backend = storeOf(kind)
    const queue = queueOn(backend, {}, 'acme')
    await queue.enqueue(1)
    // The last call before the dashboard opens the queue. Except on SQLite, the search for the queue makes one before it.
    const found = backend.inject({ verb: 'settings', kind: 'hold-reply', nth: kind === 'sqlite' ? 1 : 2 })
    const reading = operatorOf(backend).ask('/queues/acme/stats')
    await found.reached
    await queue.remove({ force: true })
    found.release()
    expect(await reading).toMatchObject({ ready: 0 })
    expect(await backend.queues()).toEqual([])
  })

  it('cancels the open steps of a removed workflow, and no other message of their queue', async () => {
    const backend = storeOf(kind)
    const { ask } = operatorOf(backend)
    const ship = queueOn(backend, {}, 'ship')
    const order = new Workflow('order', { backend })
    const working = order.work((run) => run.map('ship', ship, ['a', 'b']))
    await Promise.all([order.start(null), ship.enqueue('other')])
    await until('the steps are sent', async () => (await ship.size()) === 3)
    await Promise.all([order.close(), expect(working).rejects.toThrow('is closed')])
    expect((await ask('/workflows')).workflows).toHaveLength(1)
    await ask('/workflows/order/remove-workflow', { force: true })
    expect((await ask('/workflows')).workflows).toEqual([])
    expect(await backend.queues()).toEqual(['ship'])
    await expectStats(ship, { ready: 1, cancelledTotal: 2 })
  })
})
