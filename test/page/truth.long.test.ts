/** The views follow the store, and say only what is so. */
import { bytes, consume, Outage, Queue } from 'millrace'
import { Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { outage, shop, workOn } from '../support/diagnosis/shop.ts'
import { addDeadLetters, claim, onSqlite } from '../support/page/stores.ts'
import { serve, textOf, useBrowser } from '../support/page/tab.real-time.ts'
import { gate } from '../support/wait.ts'

const { open } = useBrowser()
const numbered = (length: number, prefix: string) => Array.from({ length }, (_, index) => `${prefix}${index}`)

describe('under "Live"', () => {
  it('the dead letters come back when the requeued ones have died again', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend })
    await addDeadLetters(queue, numbered(20, 'no stock for '))
    const tab = await open(await serve(watched), 'queues/orders/dead')
    await tab.press('Requeue all')
    await tab.confirm('Requeue 20 dead letters')
    await tab.sees('No dead letters')
    await consume(queue.source({ until: 'empty' }), (delivery) => delivery.deadLetter('still no stock'))
    await tab.sees('20 letters still no stock')
  })

  it('the failures and the runs of a workflow follow a retry of another process', async () => {
    const { backend, watched } = onSqlite()
    const { mail, service } = await outage(backend, { a: 'HTTP 503' })
    const tab = await open(await serve(watched), 'workflows/mail')
    await tab.sees('HTTP 503', tab.get('region', 'Failures'))
    await mail.retry('a')
    await tab.sees('a Done', tab.get('table', 'Runs'))
    await tab.get('region', 'Failures').waitFor({ state: 'detached' })
    service.isDown = true
    await mail.start('no address', { id: 'b' })
    await tab.sees('no address', tab.get('region', 'Failures'))
  })

  it('a schedule and a search follow another process, and a time names its zone', async () => {
    const { backend, watched } = onSqlite()
    const [queue, schedules] = [new Queue('reports', { backend }), new Schedules('shop', { backend })]
    await schedules.set('sales', queue, 'needle', { cron: '0 9 29 2 *', timeZone: 'Asia/Tokyo' })
    const tab = await open(await serve(watched), 'schedules')
    await tab.sees(/Asia\/Tokyo .* \d\d:00:00 [A-Z]{3}/, tab.row('reports'))
    await schedules.pause('sales')
    await tab.sees('Paused', tab.row('reports'))
    await queue.enqueue('hay')
    await tab.go('queues/reports?search=needle')
    await tab.sees('and found none')
    await schedules.runNow('sales')
    await tab.sees('and found 1')
  })

  it('a search of several requests says that it is out of date', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend })
    for (const prefix of 'yz') await queue.enqueueAll(numbered(6_000, prefix).map((payload) => ({ payload })))
    const tab = await open(await serve(watched), 'queues/orders?search=z5999')
    await tab.press('Search further')
    await tab.sees('Searched all 12,000 messages, and found 1.')
    await tab.waitForAnswers()
    await queue.purge()
    await tab.sees('Out of date: the queue has changed.')
    await tab.get('button', /^Out of date/).waitFor()
    await tab.press('Search again')
    await tab.sees('Searched all 0 messages')
    await tab.get('button', /^Live/).waitFor()
  })

  it('a costly view says that it is out of date when the server does', async () => {
    const { backend, watched } = onSqlite()
    await addDeadLetters(new Queue('orders', { backend }), ['no stock'])
    const tab = await open(await serve(watched), 'queues/orders/dead')
    onTestFinished(() => tab.page.unrouteAll({ behavior: 'ignoreErrors' }))
    await tab.page.route('**/dead-groups', async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), staleFrom: Date.now() } }),
    )
    await tab.sees(/Out of date: the store has changed since \d\d:/)
    await tab.get('button', /^Out of date/).waitFor()
  })
})

describe('a workflow', () => {
  it('is not healthy after the undo of a cancelled run has failed, and a retry promises only the undo', async () => {
    const { backend, watched } = onSqlite()
    const order = workOn(new Workflow('order', { backend }), async (run) => {
      run.undo('refund', () => Promise.reject(new Error('no such card')), { maxDeliveries: 1 })
      if (run.id === 'failed') throw new Error('broken')
      await run.waitFor('go')
    })
    await order.start(null, { id: 'cancelled' })
    await expect.poll(async () => (await order.status('cancelled'))?.steps.length).toBe(1)
    await order.cancel('cancelled')
    await order.outcome('cancelled')
    const tab = await open(await serve(watched), 'workflows')
    await tab.sees(/Failing .*Undo "refund" of run "cancelled" failed .*no such card/, tab.row('order'))
    await order.start(null, { id: 'failed' })
    await tab.follow('order')
    await tab.sees('cancelled Cancelled undo failed')
    await tab.press('Retry')
    await tab.sees(
      'Retry 1 run? A worker repeats only the failed undos of 1 run, which will stay failed.',
      tab.get('dialog'),
    )
  })

  it('shows a blocked run, and a run under a pause, as what they are', async () => {
    const { backend, watched } = onSqlite()
    const { order } = shop(backend)
    for (const id of ['block', 'wait']) await order.start(id, { id })
    const tab = await open(await serve(watched), 'workflows/order')
    await tab.sees(/block Blocked/, tab.get('table', 'Runs'))
    await tab.follow('wait', tab.get('table', 'Runs'))
    await tab.sees('wait Running')
    await order.pause()
    await tab.sees('wait Paused')
  })

  it('asks again before a second cancel gives up the undos of a blocked run', async () => {
    const { backend, watched } = onSqlite()
    const [order, stop] = [new Workflow('order', { backend, onWarning() {} }), new AbortController()]
    const pay = async (run) => {
      run.undo('refund', () => {})
      await run.waitFor('go')
    }
    const newer = order.work((run) => run.changed('provider') && pay(run), { signal: stop.signal })
    await order.start(null, { id: 'a' })
    await expect.poll(async () => (await order.status('a'))?.steps.length).toBe(1)
    await Promise.all([stop.abort(), newer])
    workOn(order, pay)
    const tab = await open(await serve(watched), 'workflows/order/runs/a')
    await tab.press('Cancel run')
    await order.cancel('a')
    await expect.poll(async () => (await order.status('a'))?.blocked).toBeDefined()
    await tab.confirm('Cancel run')
    await tab.get('dialog', 'Give up its undos?').waitFor()
    expect((await order.status('a'))?.end).toBeUndefined()
    await tab.confirm('End without undos')
    await tab.sees('Undo refund failed')
  })

  it('refuses a value for a run whose cancel is stored', async () => {
    const { backend, watched } = onSqlite()
    const { order, stop } = shop(backend)
    await order.start('wait', { id: 'a' })
    const tab = await open(await serve(watched), 'workflows/order/runs/a')
    await tab.press('Send value')
    await stop()
    await order.cancel('a')
    await tab.confirm('Send value')
    await tab.sees('does not wait for this value any more. Nothing changed.')
    await tab.confirm('Close')
    await tab.lists(tab.get('button', 'Send value'), [])
  })

  it('lets a person choose among the names of a receive, and shows which has arrived', async () => {
    const { backend, watched } = onSqlite()
    const order = workOn(new Workflow('order', { backend }), (run) => run.receive(['approve', 'reject']))
    await order.start(null, { id: 'a' })
    const tab = await open(await serve(watched), 'workflows/order')
    await tab.sees('for one of the values "approve", "reject"')
    await tab.press('Send value')
    await tab.page.getByLabel('Value, as JSON').fill('"reject"')
    await tab.confirm('Send value')
    await tab.get('radio', 'reject').check()
    await tab.confirm('Send “reject”')
    expect(await order.outcome('a')).toEqual({ state: 'done', result: { name: 'reject', value: 'reject' } })
    await tab.follow('a', tab.get('table', 'Runs'))
    await tab.sees('Received “reject”', tab.get('region', 'Steps'))
  })

  it("keeps a colleague's pause when an old view ends all waits", async () => {
    const { backend, watched } = onSqlite()
    const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) =>
      run.do('save', () => Promise.reject(new Outage('no database')), { outlastOutages: true }),
    )
    await order.start(null, { id: 'a' })
    await expect.poll(async () => (await order.status('a'))?.outage).toBeDefined()
    const tab = await open(await serve(watched), 'workflows/order')
    await tab.get('button', 'End all waits').waitFor()
    await tab.press(/Pause live updates/)
    await order.pause()
    await tab.press('End all waits')
    await tab.sees('The workflow is paused.')
    expect(await order.isPaused()).toBe(true)
  })

  it('retries only the failed runs that its question has counted', async () => {
    const { backend, watched } = onSqlite()
    const { mail, service } = await outage(backend, { a: 'HTTP 503' })
    const tab = await open(await serve(watched), 'workflows/mail')
    await tab.press('Retry')
    service.isDown = true
    await mail.start('HTTP 503', { id: 'later' })
    await mail.outcome('later')
    service.isDown = false
    await tab.confirm('Retry 1 run')
    await tab.sees('Retrying 1 run. Skipped 1 run')
    expect([await mail.outcome('a'), await mail.outcome('later')]).toMatchObject([
      { state: 'done' },
      { state: 'failed' },
    ])
  })
})

describe('a queue', () => {
  it.each([
    ['holds its claim', {}, /its cancel was requested\. A live consumer waits for its handler for up to five minutes/],
    [
      'has lost its claim after graceMs',
      { graceMs: 100 },
      /was cancelled .* If its handler had already started and ignores its abort signal, the handler may still be running/,
    ],
  ])('says that a cancelled job may still run when its handler %s', async (_, options, text) => {
    const { backend, watched } = onSqlite()
    const [queue, end, stop] = [new Queue('orders', { backend }), gate(), new AbortController()]
    await queue.enqueue(1, { id: 'a' })
    const working = queue.work(() => end.promise, { ...options, signal: stop.signal })
    onTestFinished(async () => void (await Promise.all([end.open(), stop.abort(), working])))
    const tab = await open(await serve(watched), 'queues/orders/messages/a')
    await tab.sees('has been held by')
    await tab.press('Cancel')
    await tab.confirm('Cancel message')
    await tab.sees(text)
  })

  it('counts its routed letters in the tab too, and says when one is purged', async () => {
    const { backend, watched } = onSqlite()
    await refuseOrders(backend, ['late', 'late', 'no zip', 'no zip'])
    const tab = await open(await serve(watched), 'queues/orders')
    await tab.follow('Dead 4', tab.get('navigation', 'States'))
    await tab.lists(tab.namesIn('Messages'), numbered(4, 'order-'))
    await tab.go('queues/orders/dead')
    await tab.press('Purge group', tab.get('listitem').filter({ hasText: 'late' }))
    await tab.confirm('Purge 2 dead letters')
    await tab.sees('Purged 2 dead letters.')
    await tab.go('queues/orders/messages/order-0')
    await tab.sees(/Dead, letter gone .* Its dead letter is no longer in refused/)
  })

  it('lets an operator pause, purge and resume a healthy key, and is not paused itself', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend, perKey: {} })
    await queue.enqueueAll([
      { payload: 1, key: 'acme' },
      { payload: 2, key: 'acme', delayMs: 1e7 },
    ])
    const tab = await open(await serve(watched), 'queues/orders')
    await tab.enter('Any key', ' acme ')
    await tab.press('Pause')
    await tab.sees('orders Key paused')
    await queue.enqueue(3, { key: 'other' })
    expect([await queue.tryTake(), await queue.tryTake()]).toEqual([3, undefined])
    await tab.press('Purge')
    await tab.confirm('Purge key')
    await tab.sees('Purged 2 messages of key “acme”.')
    await tab.press('Resume')
    await tab.sees('is resumed')
    await queue.enqueue(4, { key: 'acme' })
    expect(await queue.tryTake()).toBe(4)
  })

  it('takes a message from the page, digit for digit, and names its limits in plain words', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend, limits: { maxPayloadBytes: 100 } })
    await queue.enqueue(0).then(() => queue.take())
    const tab = await open(await serve(watched), 'queues/orders')
    tab.expectFaults(/status of 413/)
    await tab.press('Send message')
    for (const [payload, problem] of [
      ['{', 'This is not valid JSON.'],
      [`"${'x'.repeat(200)}"`, 'This has 202 bytes, but the limit is 100 bytes. Nothing changed.'],
    ]) {
      await tab.page.getByLabel('Payload, as JSON').fill(payload)
      await tab.confirm('Send message')
      await tab.sees(problem, tab.get('alert'))
    }
    await tab.page.getByLabel('Payload, as JSON').fill('12345678901234567891')
    await tab.get('textbox', 'Key').fill('acme')
    await tab.confirm('Send message')
    await tab.sees('12345678901234567891', tab.get('region', 'Payload'))
    expect(await claim(queue)).toMatchObject({ key: 'acme' })
  })

  it('offers no edit and no message in a codec that the server cannot write', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('raw', { backend, codec: bytes() })
    await queue.enqueue(Buffer.from('{"a":1}'), { id: 'a' })
    await (await claim(queue)).deadLetter('bad')
    const tab = await open(await serve(watched), 'queues/raw/messages/a')
    await tab.lists(tab.get('main').getByRole('button'), ['Purge', 'Requeue'])
    await tab.follow('raw')
    await tab.get('button', 'Pause queue').waitFor()
    expect(await textOf(tab.get('main'))).not.toContain('Send message')
  })
})
