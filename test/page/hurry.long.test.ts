/** The page forgives the slips of a person in a hurry. */
import { Queue } from 'millrace'
import { Schedules } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { outage } from '../support/diagnosis/shop.ts'
import { addDeadLetters, claim, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, useBrowser } from '../support/page/tab.real-time.ts'

const { open, newTab } = useBrowser()

const asksBeforeReload = (tab: Tab) =>
  tab.page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))")

it('takes a second click on Pause for no Resume, and a double click for no answer to its own question', async () => {
  const { backend, watched } = onSqlite()
  const [queue, schedules] = [new Queue('reports', { backend }), new Schedules('shop', { backend })]
  await schedules.set('sales', queue, 1, { cron: '0 0 29 2 *' })
  const tab = await open(await serve(watched), 'schedules')
  await tab.press('Pause')
  await tab.get('button', 'Resume').click({ trial: true })
  // The second click of a double click, however late it arrives.
  const clickAgain = (name: string) =>
    tab
      .get('button', name)
      .evaluate((button) =>
        button.dispatchEvent(new MouseEvent('click', { detail: 2, bubbles: true, cancelable: true })),
      )
  await clickAgain('Resume')

  await queue.enqueue(1, { id: 'a' })
  const delivery = await claim(queue)
  await tab.go('queues/reports/messages/a')
  await tab.press('Retry')
  await clickAgain('Abort and run again')
  await tab.confirm('Let it run')
  await tab.waitForAnswers()
  expect(tab.requests.filter((url) => /resume-schedule|retry/.test(url))).toEqual([])
  expect(await delivery.ack()).toBe('settled')
})

it('says that nothing has changed when a colleague has removed the queue first', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('acme', { backend })
  await queue.enqueue(1)
  const address = await serve(watched)
  const tabs = await Promise.all([newTab(address), newTab(address)])
  for (const tab of tabs) {
    tab.expectFaults(/status of 404/)
    await tab.load('queues/acme')
    await tab.press('Remove queue')
    await tab.page.getByLabel('Force').check()
  }
  for (const [index, result] of ['“acme” is removed', 'Nothing changed'].entries()) {
    await tabs[index].get('button', 'Remove queue', tabs[index].get('dialog')).dblclick()
    await tabs[index].lists(tabs[index].page.locator('.notice'), [expect.stringContaining(result)])
  }
  expect(await backend.queues()).toEqual([])
})

it('finds a pasted id with blanks, and lists the exact id first', async () => {
  const { backend, watched } = onSqlite()
  await outage(backend, { 'order-1': 'down', 'order-10': 'down' })
  await new Queue('orders', { backend }).enqueueAll(['order-10', 'order-1'].map((id) => ({ id, payload: 0 })))
  const tab = await open(await serve(watched), 'workflows/mail')
  await tab.enter("Start of a run's id", 'order-1 ')
  await tab.lists(tab.namesIn('Runs'), ['order-1', 'order-10'])
  await tab.go('queues/orders')
  await tab.enter('Search payloads and errors', ' order-1')
  await tab.lists(tab.namesIn('Messages'), ['order-1', 'order-10'])
  await tab.enter('Find by id', 'order-1 ')
  await tab.sees('This message is number 2 in line.')
})

it('asks before Escape or a reload discards an edit, or ends a requeue', async () => {
  const { backend, watched } = onSqlite()
  await addDeadLetters(new Queue('orders', { backend }), ['late', 'late', 'late'])
  const tab = await open(await serve(watched), 'queues/orders/messages/dead-0')
  const editor = tab.get('textbox', 'Payload, as JSON')
  await tab.press('Edit payload')
  expect(await asksBeforeReload(tab)).toBe(false)
  await editor.fill('"mine"')
  for (const _ of [1, 2, 3]) await tab.page.keyboard.press('Escape')
  await tab.confirm('Keep editing')
  expect([await editor.inputValue(), await asksBeforeReload(tab)]).toEqual(['"mine"', true])
  await tab.page.keyboard.press('Escape')
  await tab.confirm('Discard')

  await tab.go('queues/orders/dead')
  await tab.press('Requeue all')
  await tab.enter('Rate, in messages a second', '0.01')
  await tab.sees('1 of 3.', tab.get('dialog'))
  expect(await asksBeforeReload(tab)).toBe(true)
  await tab.page.keyboard.press('Escape')
  await tab.sees('Stop here?', tab.get('alert'))
  await tab.confirm('Stop')
  await tab.sees('Stopped. Requeued 1 of 3')
  expect(await asksBeforeReload(tab)).toBe(false)
})

it('keeps its key when an old link is opened, and takes the key of a new link', async () => {
  const { backend, watched } = onSqlite()
  await new Queue('orders', { backend }).enqueue(1)
  const address = await serve(watched)
  const tab = await newTab(address)
  tab.expectFaults(/status of 40[13]/)
  const oldLink = address.replace(/#key=.*/, '#key=of-yesterday')
  await tab.page.goto(oldLink)
  await tab.sees('The server has refused the key.')
  await tab.load()
  await tab.row('orders').waitFor()
  await Promise.all([tab.page.waitForResponse((response) => !response.ok()), tab.page.goto(oldLink)])
  await tab.page.reload()
  await tab.row('orders').waitFor()
})

it('shows each tab, and the whole cause of a failed run, on a phone', async () => {
  const { backend, watched } = onSqlite()
  await outage(backend, { a: 'the mail server has refused the sender' })
  const tab = await newTab(await serve(watched))
  await tab.page.setViewportSize({ width: NARROW, height: 844 })
  await tab.load('workflows/mail')
  const reason = tab.get('table', 'Runs').getByTitle('refused the sender')
  await reason.waitFor()
  const isCut = (box) => box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight
  for (const box of [tab.get('navigation', 'States'), reason, reason.locator('..')])
    expect(await box.evaluate(isCut)).toBe(false)
})
