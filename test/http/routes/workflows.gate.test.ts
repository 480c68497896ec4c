import { Schedules, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it, vi } from 'vitest'
import { Scan } from '../../../src/steering/scan.ts'
import { outage, shop } from '../../support/diagnosis/shop.ts'
import { onFakeClock } from '../../support/fake-clock.ts'
import { refusal } from '../../support/http/client.ts'
import { idsOf, LOCAL_STORES, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

function untilStepsOf(workflow: Workflow<string>, id: string): Promise<void> {
  return until(`run ${id} has a step`, async () => Boolean((await workflow.status(id))?.steps.length))
}

describe.each(LOCAL_STORES)('on %s', (kind) => {
  function setUp() {
    const backend = storeOf(kind)
    return { backend, ...shop(backend), ...operatorOf(backend) }
  }

  it('lists the newest runs first, without their results', async () => {
    const { order, stop, ask } = setUp()
    for (const id of ['done', 'fail']) {
      await order.start(id, { id })
      await order.outcome(id)
      const { endedAt = 0 } = (await order.status(id)) ?? {}
      await until('the clock has moved', () => Date.now() > endedAt + 2)
    }
    await order.start('wait', { id: 'wait' })
    await untilStepsOf(order, 'wait')
    await stop()
    await order.start('done', { id: 'new' })
    const { runs, hasMore, searched } = await ask('/workflows/order/runs')
    expect([idsOf(runs), hasMore, searched]).toEqual([['new', 'wait', 'fail', 'done'], false, 4])
    expect([runs[2].end, runs[3].end]).toEqual([{ state: 'failed', reason: 'Error: no stock' }, { state: 'done' }])
    expect(await ask('/workflows/order/runs?limit=1')).toMatchObject({ runs: [{ id: 'new' }], hasMore: true })
    expect(idsOf((await ask('/workflows/order/runs?idPrefix=wa')).runs)).toEqual(['wait'])
    expect(await ask('/workflows/order/runs?state=failed')).toMatchObject({ runs: [{ id: 'fail' }], hasMore: false })
    expect((await ask('/workflows/order/run?id=done')).status.end).toEqual({ state: 'done', result: 'done' })
  })

  it('lists a queued run, says why it waits, sends it a value, and cancels the run before it', async () => {
    const { order, ask } = setUp()
    await order.configure({ perKey: { concurrency: 1 } })
    for (const id of ['first', 'r']) await order.start('wait', { id, key: 'acme' })
    await untilStepsOf(order, 'first')
    expect((await ask('/workflows/order/runs?queued=true')).runs).toMatchObject([{ id: 'r', key: 'acme' }])
    expect((await ask('/workflows/order/run?id=r')).status.queued).toEqual({ reason: 'perKey', ahead: 0 })
    expect(await ask('/workflows/order/send', { id: 'r', name: 'approval', value: 1 })).toEqual({ state: 'sent' })
    await ask('/workflows/order/cancel-run', { id: 'first' })
    expect(await order.outcome('r')).toMatchObject({ state: 'done' })
  })

  it('says what a run waits for, and sends it', async () => {
    const { order, ask, call } = setUp()
    await order.start('wait', { id: 'r' })
    await untilStepsOf(order, 'r')
    const findings = async () =>
      (await ask('/workflows')).workflows.find(({ name }: never) => name === 'order').findings
    expect(await findings()).toMatchObject([{ code: 'waiting' }])
    const { waits } = await ask('/workflows/order/run?id=r')
    expect(waits).toEqual([{ step: 'approval', advice: expect.objectContaining({ reason: 'waits for a value.' }) }])
    const rounded = '{"id": "r", "name": "approval", "value": 0.12345678901234567890}'
    expect(await call('/workflows/order/send', rounded)).toMatchObject(refusal(400, 'PAYLOAD'))
    expect(await call('/workflows/order/send', { id: 'r' })).toMatchObject(refusal(400, 'INVALID_OPTION'))
    expect(await ask('/workflows/order/send', { id: 'r', name: 'approval', value: null })).toEqual({ state: 'sent' })
    expect(await findings()).toEqual([])
    expect(await order.outcome('r')).toMatchObject({ state: 'done' })
    expect(await call('/workflows/order/run?id=none')).toMatchObject(refusal(404, 'NOT_FOUND'))
  })

  it('retries the step of a run, and cancels the run', async () => {
    const { order, ship, ask } = setUp()
    await order.start('ship', { id: 'r' })
    const held = await ship.receive()
    expect(await ask('/workflows/order/retry-step', { id: 'r', step: 'ship' })).toMatchObject({ state: 'retried' })
    expect(await held?.ack()).toBe('stale')
    expect(await ask('/workflows/order/cancel-run', { id: 'r' })).toEqual({ state: 'cancelling' })
    expect(await order.outcome('r')).toMatchObject({ state: 'cancelled' })
    expect(await ask('/workflows/order/cancel-run', { id: 'none' })).toEqual({ state: 'unknown' })
  })

  it('lists the schedules, and runs one now', async () => {
    const { backend, ask, call } = setUp()
    const reports = queueOn(backend, {}, 'reports')
    await using schedules = new Schedules('shop', { backend, onWarning: () => {} })
    await schedules.set('daily', reports, 'a', { cron: '@daily', headers: { from: 'shop' } })
    const listed = {
      owner: 'shop',
      name: 'daily',
      queue: 'reports',
      options: { cron: '@daily' },
      nextAt: expect.any(Number),
    }
    expect(await ask('/schedules')).toEqual({ schedules: [listed] })
    expect((await ask('/queues/reports/messages')).messages).toEqual([])
    const { id } = await ask('/schedules/shop/run-now', { name: 'daily' })
    expect(idsOf((await ask('/queues/reports/messages')).messages)).toEqual([id])
    const manual = { queue: 'reports', id, at: expect.closeTo(Date.now(), -5) }
    expect(await ask('/schedules')).toEqual({ schedules: [{ ...listed, manual }] })
    expect(await call('/schedules/shop/run-now', { name: 'none' })).toMatchObject(refusal(404, 'NOT_FOUND'))
    await schedules.set('other', reports, 'a', { cron: '@daily', endAt: 5 })
    await ask('/schedules/shop/pause-schedule', { name: 'daily' })
    expect((await ask('/schedules')).schedules).toMatchObject([{ pausedAt: expect.any(Number) }, { nextAt: null }])
    expect(await schedules.list({ limit: 1 })).toHaveLength(1)
  })

  it('finds an open run without reading the ended ones', async () => {
    const { order, stop, ask } = setUp()
    for (const { id } of await Promise.all(times(60, () => order.start('done')))) await order.outcome(id)
    await order.start('wait', { id: 'open' })
    await untilStepsOf(order, 'open')
    await stop()
    expect(await ask('/workflows/order/runs?state=running')).toMatchObject({
      runs: [{ id: 'open' }],
      hasMore: false,
      searched: 1,
    })
    expect(await ask('/workflows/order/runs')).toMatchObject({ runs: { length: 50 }, hasMore: true })
  })
})

describe('failed runs', () => {
  aroundEach(onFakeClock)

  it('are grouped by error, and the steps of a retry meet each run once, although it fails again', async () => {
    const backend = storeOf('memory')
    const { mail, service } = await outage(backend, { a1: 'HTTP 503 for 1', b: 'no address', a2: 'HTTP 503 for 2' })
    const { ask, call, steps } = operatorOf(backend)
    const found = await ask('/workflows/mail/failed-groups')
    expect(found).toMatchObject({ groups: [{ count: 2 }, { count: 1, id: 'b' }], count: 3, hasMore: false })
    const { error } = found.groups[0]
    expect(idsOf((await ask(`/workflows/mail/runs?${new URLSearchParams({ error })}`)).runs).sort()).toEqual([
      'a1',
      'a2',
    ])
    for (const bad of [{}, { error: '' }, { error, after: '7' }])
      expect(await call('/workflows/mail/retry-runs', bad)).toMatchObject(refusal(400, 'INVALID_OPTION'))

    service.isDown = true
    vi.spyOn(Scan.prototype, 'isSpent', 'get').mockReturnValue(true)
    const untilFailed = async () => void (await Promise.all([mail.outcome('a1'), mail.outcome('a2')]))
    expect((await steps('/workflows/mail/retry-runs', { error }, untilFailed)).length).toBeGreaterThan(1)
    await untilFailed()
    expect(service.calls).toBe(5)
  })

  it('are grouped and chosen by the part of their error that shows', async () => {
    const backend = storeOf('memory')
    await outage(backend, { a: 'SyntaxError: Ann', b: 'SyntaxError: Bob' })
    const { ask } = operatorOf(backend, { hidePayloads: true })
    const { groups } = await ask('/workflows/mail/failed-groups')
    expect(groups).toMatchObject([{ count: 2, error: expect.stringMatching(/SyntaxError: \(hidden\)$/) }])
    const retry = async (error: string) => (await ask('/workflows/mail/retry-runs', { error })).counts.retrying
    expect([await retry(groups[0].error.replace('(hidden)', 'Ann')), await retry(groups[0].error)]).toEqual([0, 2])
  })

  it('are left out of a retry if they have a parent', async () => {
    const backend = storeOf('memory')
    const { order } = shop(backend)
    await using parent = new Workflow('parent', { backend })
    const stop = new AbortController()
    const working = parent.work((run) => run.step('order', order, 'fail'), { signal: stop.signal, onFailure: () => {} })
    await parent.outcome((await parent.start(null)).id)
    stop.abort()
    await working
    const { counts } = await operatorOf(backend).ask('/workflows/order/retry-runs', { error: 'Error: no stock' })
    expect(counts).toMatchObject({ retrying: 0, child: 1 })
  })
})
