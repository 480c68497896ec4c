/** The promises of the page in Chromium: the key, other sites, users' text, load, phones, keyboards and screen readers. */
import express from 'express'
import { bytes, Queue, Topic } from 'millrace'
import { dashboard } from 'millrace/http'
import { faultyBackend } from 'millrace/testing'
import { Schedules } from 'millrace/workflow'
import type { Locator } from 'playwright-core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listening } from '../support/http/mounted/mounts.ts'
import { addDeadLetters, claim, fillQueue, onSqlite, workOnOrders } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, textOf, useBrowser, WIDE } from '../support/page/tab.real-time.ts'
import { expectStats } from '../support/queues.ts'
import { pause } from '../support/real-time.ts'

const { open, newTab } = useBrowser()

/** A store with data for each view. `VIEWS` has their addresses, and a text that shows that each is complete. */
async function fillShop() {
  const { backend, watched } = onSqlite()
  const { queue } = await fillQueue(backend)
  await queue.pause()
  await new Schedules('shop', { backend }).set('sales', queue, 'secret-schedule', { cron: '0 0 29 2 *' })
  const { orders, payments } = workOnOrders(backend)
  for (const id of ['done', 'waiting']) {
    await orders.start('secret-input', { id })
    await (await claim(payments)).ack('secret-step')
  }
  await orders.send('done', 'approval', 'secret-result')
  await orders.outcome('done')
  await orders.start('secret-input', { id: 'working' })
  await (await claim(payments)).progress('secret-progress')
  return { watched, queue }
}

const VIEWS = Object.entries({
  '': 'queue is paused',
  'queues/orders': 'ready-1',
  'queues/orders?search=stock': 'dead-1',
  'queues/orders/messages/ready-1': 'its queue is paused',
  'queues/orders/messages/held-1': 'has been held by packer-1',
  'queues/orders/messages/dead-0': 'no stock for item 7',
  dead: 'Show dead letters',
  'queues/orders/dead': 'no stock for item #',
  'queues/orders/dead?error=Error%3A+no+stock+for+item+%23': 'dead-0',
  schedules: 'sales',
  workflows: 'Last run',
  'workflows/order': 'working',
  'workflows/order/runs/working': 'charge',
  'workflows/order/runs/waiting': 'approval',
  'workflows/order/runs/done': '3 of 3 have ended',
})

describe('access', () => {
  it('shows nothing without the key, and takes the key out of the address', async () => {
    const { backend, watched } = onSqlite()
    await fillQueue(backend)
    const address = await serve(watched)
    const [base = '', key = ''] = address.split('#key=')
    const tab = await open(base, 'queues/orders')
    tab.expectFaults(/status of 403|ERR_INTERNET_DISCONNECTED/)
    await tab.get('heading', 'Enter the key').waitFor()
    await tab.enter('Key', 'a-wrong-key')
    await tab.sees('refused the key', tab.get('alert'))
    expect(await tab.page.content()).not.toMatch(/ready-1|secret|SQLite/)

    await tab.enter('Key', key)
    await tab.follow('ready-1')
    await tab.press('Cancel')
    await tab.confirm('Cancel message')
    await tab.sees('“ready-1” is cancelled')
    // A live page tries again by itself, and could take the button "Try again" away before the press.
    await tab.press(/Pause live updates/)
    // The page must hide its data and its notices by itself, because the server may be out of reach.
    await tab.page.context().setOffline(true)
    onTestFinished(() => tab.page.context().setOffline(false))
    await tab.press('Forget the key')
    await tab.confirm('Forget the key')
    await tab.sees('The server cannot be reached')
    expect(await tab.page.content()).not.toMatch(/ready-1|secret|SQLite/)
    await tab.page.context().setOffline(false)
    await tab.press('Try again')
    await tab.get('heading', 'Enter the key').waitFor()
    expect(await tab.page.content()).not.toMatch(/ready-1|secret|SQLite/)

    await tab.page.goto(address)
    await tab.row('orders').waitFor()
    expect(tab.fragment).toBe('#/')
    await tab.page.goBack()
    await tab.page.goForward()
    await tab.page.reload()
    await tab.row('orders').waitFor()
    expect([tab.page.url(), await tab.page.content(), ...tab.requests].join()).not.toContain(key)
  })

  it('offers no change when it is read-only, and gets no payload when it hides them', async () => {
    const { watched } = await fillShop()
    const tab = await newTab(await serve(watched, { readOnly: true, hidePayloads: true }))
    const bodies: Promise<string>[] = []
    tab.page.on('response', (response) => bodies.push(response.text().catch(() => '')))
    await tab.load()
    await tab.sees('Read-only')
    for (const [view, text] of VIEWS) {
      await tab.go(view)
      await tab.sees(text)
      const buttons = await tab.get('main').getByRole('button').allInnerTexts()
      expect(buttons.filter((name) => !/^(Find|Find by key|Search|Filter|Refresh)$/.test(name))).toEqual([])
    }
    await tab.go('queues/orders?search=card')
    await tab.sees('and found none')
    const received = (await Promise.all(bodies)).join('\n')
    expect(received).toContain('ready-1')
    expect(received.match(/secret-\w+/g)).toBeNull()
  })

  it('works under a path of Express with a cookie, which a page of another origin cannot use', async () => {
    const { backend, watched } = onSqlite()
    const { queue } = await fillQueue(backend)
    const ops = dashboard({
      backend: watched,
      authorize: ({ request }) => request.headers.get('cookie') === 'user=ada',
    })
    onTestFinished(ops.close)
    const answered: string[] = []
    const app = express()
      .get('/login', (_, response) => response.cookie('user', 'ada').redirect('/admin/ops'))
      .use((request, response, next) => {
        response.on('finish', () => answered.push(`${request.headers.cookie} ${response.statusCode}`))
        next()
      })
      .use('/admin/ops', ops.listener)
    const site = await listening(app)
    const tab = await newTab(`${site}/login`)
    await tab.load()
    await tab.follow('orders')
    await tab.press('Pause queue')
    await tab.sees('“orders” is paused')
    await expectStats(queue, { paused: true })
    expect(tab.requests.filter((url) => !url.startsWith(`${site}/admin/ops`))).toEqual([`${site}/login`])

    // Two ports of one host share their cookies, so each of these requests has the user's.
    const orders = `${site}/admin/ops/queues/orders`
    const html = `<link rel="icon" href="data:,">
      <iframe name="sink"></iframe>
      <form method="post" action="${orders}/resume" enctype="text/plain" target="sink"></form>
      <script>
        const post = { method: 'POST', credentials: 'include' }
        fetch('${orders}/purge-dead', { ...post, mode: 'no-cors', body: '{"all":true}' }).catch(() => {})
        fetch('${orders}/cancel', { ...post, body: '{"id":"ready-1"}' }).catch(() => {})
        navigator.sendBeacon('${orders}/retry', '{"id":"later-1"}')
        document.forms[0].submit()
      </script>`
    const other = await listening((_, response) => response.setHeader('content-type', 'text/html').end(html))
    tab.expectFaults(new RegExp(`${other}|status of 403|Failed to load resource|frame-ancestors`))
    await tab.page.goto(other)
    await expect.poll(() => answered.filter((answer) => answer === 'user=ada 403')).toHaveLength(4)
    await expectStats(queue, { paused: true, ready: 1, delayed: 1, dead: 2 })
  })

  it('leaves the store alone when its tab has closed', async () => {
    const { backend, watched } = onSqlite()
    await fillQueue(backend)
    const counted = faultyBackend(watched)
    const tab = await newTab(await serve(counted))
    await tab.load()
    await tab.follow('orders')
    await tab.sees('ready-1')
    expect(counted.calls).toContain('stats')
    await tab.page.close()
    // The server may still answer the last request. After that, three of its rounds must pass without a call.
    await expect
      .poll(async () => {
        const before = counted.calls.length
        await pause(6_000)
        return counted.calls.slice(before)
      })
      .toEqual([])
  })
})

describe("users' text", () => {
  const MIXED = `<img src=x onerror=alert(1)>"'../a//b/..?c=d&e#f%2F%+ \\שלום`
  const LONG = `#key=x</script>&amp;${'W'.repeat(60)}`
  /** These are odd only as a whole name. The other odd parts share two texts. */
  const WHOLE_NAMES = ['18446744073709551615', 'null', '__proto__', '..', '%2E%2E']
  /** The page writes each `text` as `shown`. */
  const TEXTS = [
    { text: `${MIXED}\u001b[2J\u202e\n!`, shown: `${MIXED}\\u001b[2J\\u202e\\n!` },
    { text: `${LONG}\u0000b`, shown: `${LONG}\\u0000b` },
    ...WHOLE_NAMES.map((text) => ({ text, shown: text })),
  ]

  it.each(TEXTS)('stays text as a name, id, key, header, error and payload: $shown', async ({ text, shown }) => {
    const { backend, watched } = onSqlite()
    const queue = new Queue(text, { backend, consumer: text })
    await queue.enqueue(text, { id: text, key: text, headers: { [text]: text } })
    await (await claim(queue)).deadLetter(new Error(text))
    const tab = await open(await serve(watched))

    await tab.follow(shown)
    await tab.get('heading', shown).waitFor()
    await tab.follow('Dead 1', tab.get('navigation', 'States'))
    await tab.follow(shown, tab.get('table', 'Messages'))
    await tab.page.reload()
    await tab.lists(tab.page.getByRole('heading', { level: 1 }), [shown])
    await tab.sees(shown, tab.get('region', 'Details'))
    await tab.lists(tab.get('region', 'Headers').locator('dt, dd'), [shown, shown])
    await tab.sees(shown.split('\\n')[0] ?? '', tab.get('region', 'Errors'))
    expect(JSON.parse(await textOf(tab.get('region', 'Payload').locator('pre')))).toBe(text)
    expect(await tab.text()).not.toMatch(/[\p{Cc}\u202e]/u)
    // A short name cannot break the layout.
    if (!WHOLE_NAMES.includes(text)) expect(await tab.flaws(NARROW, 'dark')).toEqual([])
    await tab.press('Requeue')
    await tab.sees('is requeued')

    await (await claim(queue)).deadLetter(new Error(text))
    await tab.follow('Dead letters', tab.get('navigation', 'Sections'))
    await tab.follow(shown)
    await tab.follow(/^Error: /)
    await tab.lists(tab.namesIn('Messages'), [shown])
    await tab.press('Requeue')
    await tab.confirm('Requeue 1 dead letter')
    await tab.sees('Requeued 1 dead letter.')
    await expectStats(queue, { ready: 1, dead: 0 })
  })

  it.each(TEXTS)(
    'stays text as the name of a group, schedule, workflow, run and step: $shown',
    async ({ text, shown }) => {
      const { backend, watched } = onSqlite()
      const topic = new Topic(text, { backend })
      const group = await topic.group(text)
      await new Schedules(text, { backend }).set(text, topic, 1, { cron: '0 0 29 2 *' })
      const { orders, payments } = workOnOrders(backend, { name: text, value: text })
      const tab = await open(await serve(watched), 'schedules')

      await tab.press('Run now', tab.row(shown))
      await tab.sees('has sent its message')
      await tab.follow(shown)
      await tab.follow(shown, tab.get('table', /^Queues/))
      await tab.press('Pause queue')
      await tab.sees('queue is paused')
      await expectStats(group, { ready: 1, paused: true })

      await orders.start(1, { id: text, key: text })
      await (await claim(payments)).ack()
      await tab.follow('Workflows')
      await tab.follow(shown, tab.get('table', 'Workflows'))
      await tab.follow(shown, tab.get('table', 'Runs'))
      await tab.sees(shown, tab.get('region', 'Steps'))
      await tab.sees(shown, tab.get('region', 'Details'))
      await tab.press('Send value')
      await tab.page.getByLabel('Value, as JSON').fill(JSON.stringify(text))
      await tab.confirm('Send value')
      expect(await orders.outcome(text)).toMatchObject({ result: text })
    },
  )

  it('keeps each digit of a 64-bit number, shows bytes as Base64, and takes .. as an id and a name', async () => {
    const { backend, watched } = onSqlite()
    await new Queue('blobs', { backend, codec: bytes() }).enqueue(Uint8Array.of(0, 255, 60, 128), { id: '..' })
    await new Queue('numbers', { backend }).enqueue(0)
    const dots = new Queue('..', { backend })
    await dots.enqueue(0)
    const address = await serve(watched)
    const [base, key] = address.split('#key=')
    const pushed = await fetch(`${base}queues/numbers/push`, {
      method: 'POST',
      headers: { authorization: `Bearer ${key}` },
      body: '{"id":"9007199254740993","payload":{"n":18446744073709551615}}',
    })
    expect(pushed.ok).toBe(true)
    const tab = await open(address, 'queues/numbers')
    await tab.sees('{"n":18446744073709551615}')
    await tab.follow('9007199254740993')
    await tab.sees('"n": 18446744073709551615', tab.get('region', 'Payload'))

    await tab.go('queues/blobs')
    await tab.follow('..')
    await tab.sees(/Base64.*AP88gA==/, tab.get('region', 'Payload'))

    await tab.go('')
    await tab.follow('..')
    await tab.press('Pause queue')
    await tab.sees('“..” is paused')
    await expectStats(dots, { paused: true })
  })
})

describe('accessibility', () => {
  async function tabTo({ page }: Tab, target: Locator): Promise<void> {
    const element = await target.elementHandle()
    for (let presses = 0; !(await element?.evaluate((each) => each.matches(':focus-visible'))); presses += 1) {
      expect(presses, `presses of Tab on the way to ${target}`).toBeLessThan(40)
      await page.keyboard.press('Tab')
    }
  }

  it('leads from all queues to a requeue with only the keyboard', async () => {
    const { backend, watched } = onSqlite()
    const queue = new Queue('payouts', { backend })
    await addDeadLetters(queue, ['no rate for payout 1', 'no rate for payout 2'])
    const tab = await open(await serve(watched))
    const { keyboard } = tab.page
    const focused = tab.page.locator(':focus')

    await tabTo(tab, tab.get('link', '2'))
    await keyboard.press('Enter')
    await tab.lists(focused.and(tab.get('heading')), ['Dead letters'])
    await tabTo(tab, tab.get('button', 'Purge all'))
    await keyboard.press('Enter')
    await tab.get('dialog', 'Purge 2 dead letters?').waitFor()
    await tab.lists(focused, ['Close'])
    await keyboard.press('Escape')
    await tab.lists(focused, ['Purge all'])
    // Chromium tells the page of the close only with its next frame. That would close a dialog that has opened meanwhile.
    await tab.page.locator('dialog').waitFor({ state: 'detached' })

    await tabTo(tab, tab.get('button', 'Requeue all'))
    await keyboard.press('Space')
    await tabTo(tab, tab.get('button', 'Requeue 2 dead letters'))
    await keyboard.press('Enter')
    await tab.get('status').filter({ hasText: 'Requeued 2 dead letters.' }).waitFor()
    await expectStats(queue, { ready: 2, dead: 0, purgedTotal: 0 })
  })

  /** The width changes the layout, and the theme changes the colours. So two looks have each of both. */
  const LOOKS = [
    [WIDE, 'light'],
    [NARROW, 'dark'],
  ] as const

  it('gives axe-core nothing serious, and never scrolls sideways', { timeout: 600_000 }, async () => {
    const { watched } = await fillShop()
    const tab = await open(await serve(watched))
    const flaws: string[] = []
    for (const [view, text] of VIEWS) {
      await tab.go(view)
      await tab.sees(text)
      for (const [width, theme] of LOOKS) flaws.push(...(await tab.flaws(width, theme)))
    }
    const dialogs = { 'queues/orders/dead': 'Requeue all', 'workflows/order/runs/waiting': 'Send value' }
    for (const [view, button] of Object.entries(dialogs)) {
      await tab.go(view)
      await tab.press(button)
      await tab.get('dialog').getByRole('button').nth(1).waitFor()
      for (const [width, theme] of LOOKS) flaws.push(...(await tab.flaws(width, theme)))
      await tab.confirm('Close')
    }
    expect(flaws).toEqual([])
  })
})
