/** Each view in Chromium: what it shows, and what its buttons do to the store. */
import { Queue, Topic } from 'millrace'
import { Schedules } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { outage } from '../support/diagnosis/shop.ts'
import { addDeadLetters, claim, fillQueue, idsOf, onServer, onSqlite, workOnOrders } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'
import { expectStats } from '../support/queues.ts'

const { open, newTab } = useBrowser()
const numbered = (length: number, prefix: string) => Array.from({ length }, (_, index) => `${prefix}${index}`)

describe('all queues', () => {
  it('puts troubled queues first, with their sentence and their step, and groups under their topic', async () => {
    const { backend, watched } = onSqlite()
    const { queue } = await fillQueue(backend, 'zebra')
    await queue.pause()
    await new Queue('archive', { backend }).enqueue(1, { delayMs: 3_600_000 })
    const news = new Topic('news', { backend })
    await Promise.all([news.group('mail'), news.group('push')])
    const tab = await open(await serve(watched))

    await tab.lists(tab.get('main').getByRole('rowheader'), [
      expect.stringMatching(/^zebra/),
      expect.stringMatching(/^archive/),
      expect.stringMatching(/^news\s+Topic/i),
      expect.stringMatching(/^mail/),
      expect.stringMatching(/^push/),
    ])
    const row = tab.row('zebra')
    const [age, any] = [expect.stringMatching(/\d s$/), expect.any(String)]
    await tab.lists(row.getByRole('cell'), ['1', age, '1', '1', '2', any, expect.stringMatching(/queue is paused/)])

    // The label has the rate of the last round, so messages must keep arriving.
    const showsArrivals = async () => {
      await queue.enqueueAll(numbered(10, '').map((payload) => ({ payload })))
      return await tab.get('img', /^Arriving [1-9].*, leaving 0/, row).isVisible()
    }
    await expect.poll(showsArrivals, { interval: 500 }).toBe(true)
    await tab.press('Resume queue', row)
    await tab.sees('“zebra” is resumed')
    await expectStats(queue, { paused: false })

    await tab.page.getByLabel('Filter by name').fill('ARCH')
    await tab.lists(tab.get('main').getByRole('rowheader').getByRole('link'), ['archive'])
    await tab.page.reload()
    await tab.lists(tab.get('main').getByRole('rowheader').getByRole('link'), ['archive'])
    await tab.follow('archive')
    await tab.get('heading', 'archive').waitFor()
    await tab.page.goBack()
    expect(await tab.page.getByLabel('Filter by name').inputValue()).toBe('ARCH')
  })

  it('stops asking while updates are paused, and catches up when they resume', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend })
    await queue.enqueue(1)
    const tab = await newTab(await serve(watched))
    await tab.page.clock.install()
    await tab.load()
    const ready = tab.row('orders').getByRole('cell').first()
    await tab.lists(ready, ['1'])

    await tab.press(/Pause live updates/)
    await tab.waitForAnswers()
    const before = tab.requests.length
    await queue.enqueue(2)
    await tab.page.clock.runFor(10_000)
    await tab.lists(ready, ['1'])
    expect(tab.requests.slice(before)).toEqual([])

    await tab.press(/Resume live updates/)
    await tab.lists(ready, ['2'])
  })
})

describe('one queue', () => {
  it('shows charts, claims and settings, and pauses and resumes', async () => {
    const { backend, watched } = onSqlite()
    const { queue } = await fillQueue(backend)
    await queue.configure({ maxDeliveries: 7, limits: { maxLength: 500 } })
    const tab = await open(await serve(watched), 'queues/orders')

    await tab.sees(/Ready 1 Delayed 1 Dead 2/, tab.get('region', 'Depth'))
    await tab.sees(/Oldest ready message (< )?\d+ s/, tab.get('region', 'Age'))
    await tab.sees(/Finishes 0.* Arrivals 0.* For later 0/, tab.get('region', 'Rates'))
    expect(await tab.get('img', /^Chart/).count()).toBe(3)
    await tab.sees(/held-1 packer-1 {"step":"secret-progress"} 1 (.* ago|.*now)/, tab.get('table', 'Claims'))
    await tab.sees(
      /Max attempts 7, unless a worker allows fewer Max backlog 500 messages/,
      tab.get('region', 'Settings'),
    )

    await tab.press('Pause queue')
    await tab.sees('queue is paused', tab.get('list', 'Findings'))
    await expectStats(queue, { paused: true })
    await tab.press('Resume queue')
    await tab.get('button', 'Pause queue').waitFor()
    await expectStats(queue, { paused: false })
  })

  it('lists messages by state and by page, searches them, and keeps all that in the address', async () => {
    const { backend, watched } = onSqlite()
    const { queue } = await fillQueue(backend)
    const more = numbered(25, 'more-')
    await queue.enqueueAll(more.map((id) => ({ id, payload: 0 })))
    const tab = await open(await serve(watched), 'queues/orders')
    const [ids, states] = [tab.namesIn('Messages'), tab.get('navigation', 'States')]

    await tab.lists(ids, ['ready-1', ...more.slice(0, 19)])
    await tab.follow('Next page')
    await tab.lists(ids, more.slice(19))
    await tab.page.reload()
    await tab.lists(ids, more.slice(19))
    for (const [state, expected] of Object.entries({ 'Claimed 1': ['held-1'], 'Delayed 1': ['later-1'] })) {
      await tab.follow(state, states)
      await tab.lists(ids, expected)
    }

    await tab.enter('Search payloads and errors', 'SECRET-LATER')
    await tab.sees('Searched all 30 messages, and found 1.')
    await tab.lists(ids, ['later-1'])
    await tab.enter('Search payloads and errors', 'item 8')
    await tab.lists(ids, ['dead-1'])
    await tab.page.goBack()
    await tab.lists(ids, ['later-1'])

    await tab.enter('Find by id', 'more-3')
    await tab.sees('This message is number 5 in line.')
    await tab.page.goBack()
    await tab.enter('Find by id', 'no-such-id')
    await tab.sees('This message is unknown')
  })

  it('says how far a search of a deep queue has read, and goes on until it finds a message', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('orders', { backend })
    for (const prefix of ['w', 'x', 'y', 'z'])
      await queue.enqueueAll(numbered(6_000, prefix).map((payload) => ({ payload })))
    const tab = await open(await serve(watched), 'queues/orders?search=z5999')
    await tab.sees(/Searched [\d,]+ of 24,000 messages, and found none/)
    await tab.press('Search further')
    await tab.sees('Searched all 24,000 messages, and found 1.')
  })

  it('names a handler that hangs, and frees its message with one press', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('invoices', { backend, consumer: 'billing-1' })
    await queue.enqueue(1, { id: 'hung' })
    await claim(queue)
    const tab = await open(await serve(watched))
    await expect
      .poll(
        async () => {
          await queue.enqueue(2)
          await (await claim(queue)).ack()
          return await tab.text()
        },
        { interval: 500 },
      )
      .toMatch('Message "hung" has been held by "billing-1"')
    await tab.press('Retry message')
    await tab.confirm('Abort and run again')
    await tab.sees('was taken from its handler')
    expect(await claim(queue)).toMatchObject({ id: 'hung', attempt: 1 })
  })
})

describe('one message', () => {
  it('says why it is where it is, and cancels, runs, frees or requeues it', async () => {
    const { backend, watched } = onSqlite()
    const { queue, held } = await fillQueue(backend)
    const tab = await open(await serve(watched), 'queues/orders/messages/ready-1')
    const stateOf = async (id: string) => (await queue.explain(id)).state

    await tab.sees('is the next one to be delivered')
    await tab.sees('Key ada', tab.get('region', 'Details'))
    await tab.sees('"card": "secret-ready"', tab.get('region', 'Payload'))
    await tab.sees(/token secret-header/, tab.get('region', 'Headers'))
    await tab.press('Cancel')
    await tab.confirm('Keep it')
    expect(await stateOf('ready-1')).toBe('ready')
    await tab.press('Cancel')
    await tab.confirm('Cancel message')
    await tab.sees('This message was cancelled')
    expect(await stateOf('ready-1')).toBe('cancelled')

    await tab.go('queues/orders/messages/later-1')
    await tab.sees('is delayed and due in')
    await tab.press('Run now')
    await tab.sees('is the next one to be delivered')
    expect(await stateOf('later-1')).toBe('ready')

    await tab.go('queues/orders/messages/held-1')
    await tab.sees('has been held by packer-1')
    await tab.press('Retry')
    await tab.confirm('Abort and run again')
    await tab.sees('was taken from its handler')
    expect(await stateOf('held-1')).toBe('ready')
    expect(await held.ack()).toBe('stale')

    await tab.go('queues/orders/messages/dead-0')
    await tab.sees(/no stock for item 7 at /, tab.get('region', 'Errors'))
    await tab.press('Requeue')
    await tab.sees('is requeued')
    expect(await stateOf('dead-0')).toBe('ready')
    await expectStats(queue, { ready: 3, dead: 1, cancelledTotal: 1 })
  })
})

describe('dead letters', () => {
  it('groups them by error, and counts before it requeues or purges those that match', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('payouts', { backend })
    await addDeadLetters(queue, [...numbered(3, 'no rate for payout '), ...numbered(2, 'timeout after '), 'closed'])
    const tab = await open(await serve(watched))
    await tab.follow('Dead letters')
    await tab.follow('payouts', tab.get('table', 'Queues with dead letters'))
    const groups = tab.get('main').getByRole('listitem')
    await tab.lists(groups, [
      expect.stringMatching(/^3\s+letters\s+Error: no rate for payout #\s+First died .*(ago|now)/),
      expect.stringMatching(/^2\s+letters\s+Error: timeout after #/),
      expect.stringMatching(/^1\s+letter\s+Error: closed/),
    ])

    await tab.press('Requeue', groups.first())
    await tab.get('dialog', 'Requeue 3 dead letters?').waitFor()
    await expectStats(queue, { dead: 6 })
    await tab.confirm('Requeue 3 dead letters')
    await tab.sees('Requeued 3 dead letters.')
    expect((await idsOf(queue.peek())).sort()).toEqual(numbered(3, 'dead-'))
    await queue.purge()

    await tab.enter('Filter by error', 'TIMEOUT')
    await tab.press('Purge all that match')
    await tab.get('dialog', 'Purge 2 dead letters?').waitFor()
    // The user has not agreed to lose a letter that dies after the count.
    await addDeadLetters(queue, ['timeout after 9'], { id: 'late' })
    await tab.confirm('Purge 2 dead letters')
    await tab.sees('Purged 2 dead letters.')
    expect((await idsOf(queue.deadLetters)).sort()).toEqual(['dead-5', 'late'])
  })

  it('requeues at a rate, shows its progress, stops when the user says so, and loses none', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('payouts', { backend })
    await addDeadLetters(queue, numbered(250, 'no rate for payout '))
    const tab = await newTab(await serve(watched))
    await tab.page.clock.install()
    await tab.load('queues/payouts/dead')
    await tab.press('Requeue all')
    await tab.page.getByLabel('Rate, in messages a second').fill('0.01')
    await tab.confirm('Requeue 250 dead letters')

    for (const moved of [1, 2, 3]) {
      if (moved > 1) await tab.page.clock.fastForward(100_000)
      await tab.sees(`${moved} of 250.`, tab.get('dialog'))
      await expectStats(queue, { ready: moved, dead: 250 - moved })
    }
    expect(await tab.get('progressbar').getAttribute('value')).toBe('3')
    await tab.confirm('Stop')
    await tab.sees('Stopped. Requeued 3 of 250 dead letters.')
    await tab.page.clock.fastForward(100_000)

    await tab.press('Requeue all')
    await tab.confirm('Requeue 247 dead letters')
    await tab.sees('No dead letters')
    expect((await idsOf(queue.peek())).sort()).toEqual(numbered(250, 'dead-').sort())
    await expectStats(queue, { ready: 250, dead: 0 })
  })
})

describe('schedules and workflows', () => {
  it('shows the next and the last run of a schedule, and runs it now', async () => {
    const { backend, watched } = onSqlite()
    const [reports, schedules] = [new Queue('reports', { backend }), new Schedules('shop', { backend })]
    await schedules.set('sales', reports, 'all sales', { cron: '0 0 29 2 *' })
    const [beats, stop] = [new Queue('beats', { backend }), new AbortController()]
    await schedules.set('tick', beats, 1, { everyMs: 1_000 })
    const working = schedules.work({ signal: stop.signal })
    await beats.take()
    stop.abort()
    await working
    const listed = await schedules.list()
    const [sales, tick] = ['sales', 'tick'].map((name) => listed.find((each) => each.name === name))
    const tab = await open(await serve(watched), 'schedules')
    const row = tab.row('reports')

    await tab.sees(/^sales shop 0 0 29 2 \* UTC reports Queue Never in \d/, row)
    const times = await tab.row('beats').locator('time').all()
    const instants = await Promise.all(times.map(async (time) => Date.parse(`${await time.getAttribute('datetime')}`)))
    expect(instants).toEqual([tick?.lastAt, tick?.nextAt])
    await tab.press('Run now', row)
    await tab.sees('has sent its message')
    await tab.sees(/Queue (just now|\d+ s ago) Manual run in \d/, row)
    await tab.follow('Manual run', row)
    await tab.sees('"all sales"', tab.get('region', 'Payload'))
    expect(await reports.tryTake()).toBe('all sales')
    expect(await schedules.list()).toContainEqual({ ...sales, manual: expect.anything() })
  })

  it('pauses and resumes a schedule, and shows one that has ended', async () => {
    const { backend, watched } = onSqlite()
    const schedules = new Schedules('shop', { backend, onWarning: () => {} })
    await schedules.set('sales', new Queue('reports', { backend }), 1, { cron: '0 0 29 2 *' })
    await schedules.set('trial', new Queue('mails', { backend }), 1, { everyMs: 1_000, startAt: 1e12, endAt: 1.1e12 })
    const tab = await open(await serve(watched), 'schedules')
    const row = tab.row('reports')

    await tab.sees(/From .* Until .* Never Ended Run now$/, tab.row('mails'))
    await tab.press('Pause', row)
    await tab.sees('Never Paused', row)
    expect((await schedules.list())[0]).toHaveProperty('pausedAt')
    await tab.press('Resume', row)
    await tab.sees(/Never in \d/, row)
  })

  it('groups the failed runs, retries a group, and finds runs by the start of their id', async () => {
    const { backend, watched } = onSqlite()
    const { mail } = await outage(backend, { a1: 'HTTP 503 for 1', a2: 'HTTP 503 for 2', b: '<b>no address</b>' })
    const tab = await open(await serve(watched), 'workflows/mail')
    await tab.sees(/2 runs .*HTTP 503 for #.*1 run .*<b>no address<\/b>/, tab.get('region', 'Failures'))
    await tab.press('Retry', tab.get('region', 'Failures').getByRole('listitem').first())
    await tab.confirm('Retry 2 runs')
    await tab.sees('Retrying 2 runs.')
    expect([await mail.outcome('a1'), await mail.outcome('b')]).toMatchObject([{ state: 'done' }, { state: 'failed' }])
    await tab.page.getByLabel("Start of a run's id").fill('b')
    await tab.press('Find')
    await tab.lists(tab.get('table', 'Runs').getByRole('link'), ['b'])
  })

  it('draws the steps of a run, retries a step, sends a value and cancels a run', async () => {
    const { backend, watched } = onSqlite()
    const { orders, payments } = workOnOrders(backend)
    await orders.start(100, { id: 'order-1' })
    const hung = await claim(payments)
    const tab = await open(await serve(watched), 'workflows')
    const steps = tab.get('region', 'Steps')
    await tab.follow('order')
    await tab.follow('order-1', tab.get('table', 'Runs'))
    await tab.sees(/Started.*charge Open/, steps)

    await tab.press('Retry step')
    await tab.confirm('Abort and run again')
    const again = await claim(payments)
    expect([again.id, await hung.ack()]).toEqual([hung.id, 'stale'])
    await again.ack()
    await tab.sees(/charge Done.*approval Waiting/, steps)
    const topOf = async (step: string) => (await steps.getByText(step, { exact: true }).boundingBox())?.y ?? Number.NaN
    expect(await topOf('settle')).toBe(await topOf('charge'))
    expect(await topOf('approval')).toBeGreaterThan(await topOf('charge'))
    await tab.press('Send value')
    await tab.sees(
      /Run order › order-1 Waits for approval Times out in [23] h.*empty field sends null/,
      tab.get('dialog'),
    )
    await tab.page.getByLabel('Value, as JSON').fill('{"by": "Ada"}')
    await tab.confirm('Close')
    await tab.press('Send value')
    expect(await tab.page.getByLabel('Value, as JSON').inputValue()).toBe('{"by": "Ada"}')
    await tab.confirm('Send value')
    expect(await orders.outcome('order-1')).toMatchObject({ state: 'done', result: { by: 'Ada' } })
    await tab.sees('"by": "Ada"', tab.get('region', 'Result'))

    await orders.start(200, { id: 'order-2' })
    await tab.go('workflows/order/runs/order-2')
    await tab.press('Cancel run')
    await tab.confirm('Cancel run')
    expect(await orders.outcome('order-2')).toMatchObject({ state: 'cancelled' })
    await tab.sees('Cancelled', steps)
  })
})

const OTHER_VIEWS = [
  'dead',
  'workflows',
  'schedules',
  'queues/orders',
  'queues/orders/dead',
  'queues/orders/messages/x',
]

// A view gets the same status 503 from each store. So only Redis shows all views in its outage.
describe.each([
  ['Redis', OTHER_VIEWS],
  ['PostgreSQL', []],
  ['etcd', []],
] as const)('on %s', (store, otherViews) => {
  it('finds a queue, mends it, and never shows an outage as an empty store', async () => {
    const { backend, watched, network } = await onServer(store)
    const { queue } = await fillQueue(backend)
    await queue.pause()
    const tab = await open(await serve(watched))
    await tab.press('Resume queue')
    await tab.follow('2', tab.row('orders'))
    await tab.press('Requeue all')
    await tab.confirm('Requeue 2 dead letters')
    await tab.sees('Requeued 2 dead letters.')
    await tab.go('queues/orders/messages/held-1')
    await tab.press('Retry')
    await tab.confirm('Abort and run again')
    await tab.sees('was taken from its handler')
    await expectStats(queue, { paused: false, ready: 4, claimed: 0, dead: 0 })

    await tab.go('')
    const ready = tab.row('orders').getByRole('cell').first()
    await tab.lists(ready, ['4'])
    tab.expectFaults(/status of 503/)
    await network.refuse()
    network.resetAll()
    await tab.sees(/The store cannot be reached. The numbers below are old/, tab.get('alert'))
    await tab.lists(ready, ['4'])
    for (const view of [...otherViews, '']) {
      await tab.go(view)
      await tab.page.reload()
      await tab.sees('The store cannot be reached', tab.get('alert'))
      expect(await tab.text()).not.toMatch(
        /empty|No (queues|dead letters|workflows|schedules)|nothing is wrong|\b0 0\b/,
      )
    }

    await queue.enqueue(5)
    await network.accept()
    await tab.lists(ready, ['5'])
    await tab.lists(tab.get('alert'), [])
  })
})
