/** Long errors, stacks, names and results in Chromium. Each stays readable, and pushes nothing else out of sight. */
import { Queue } from 'millrace'
import { Workflow } from 'millrace/workflow'
import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { addDeadLetters, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, textOf, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { newTab } = useBrowser()

const HEIGHT = 844
const REASON = `the bank has refused the payment, ${'and has given a long reason, '.repeat(5)}\nwhich has a second line`
const OWN_FRAME = 'at charge (file:///srv/shop/dist/payments.js:12:11)'
const OTHER_FRAMES = [
  'at Replay.callFunction (file:///srv/shop/node_modules/millrace/dist/joined/workflow.js:2311:24)',
  'at AsyncLocalStorage.run (node:async_hooks:346:14)',
  'at async advance (file:///srv/shop/node_modules/millrace/dist/joined/workflow.js:4410:17)',
  'at async handleMessage (file:///srv/shop/node_modules/millrace/dist/joined/workflow.js:5120:5)',
]

/** The tests load Millrace from `src`, so this error has the stack that an installed package gives. */
function errorOfShop(message: string): Error {
  const stack = [`Error: ${message}`, OWN_FRAME, ...OTHER_FRAMES].join('\n    ')
  return Object.assign(new Error(message), { stack })
}

async function open(watched: Parameters<typeof serve>[0], view: string, width: number): Promise<Tab> {
  const tab = await newTab(await serve(watched))
  await tab.page.setViewportSize({ width, height: HEIGHT })
  await tab.load(view)
  return tab
}

async function expectFoldedStack(tab: Tab, within: Locator): Promise<void> {
  await tab.sees(OWN_FRAME, within)
  expect(await textOf(within)).not.toMatch(/node_modules|node:/)
  await within.getByText('Whole stack').click()
  await tab.sees([OWN_FRAME, ...OTHER_FRAMES].join(' '), within)
}

it('the last error of a message is red in all its lines, and its stack folds the frames of libraries', async () => {
  const { backend, watched } = onSqlite()
  const payments = new Queue('payments', { backend })
  await payments.enqueue(1, { id: 'p' })
  await (await payments.receive()).deadLetter(errorOfShop(REASON))
  const tab = await open(watched, 'queues/payments/messages/p', NARROW)
  const errors = tab.get('region', 'Errors')
  const colourOf = (text: string) =>
    errors
      .getByText(text)
      .first()
      .evaluate((element) => getComputedStyle(element).color)
  const [red, green] = (await colourOf('a second line')).match(/\d+/g).map(Number)
  expect(red).toBeGreaterThan(2 * green)
  expect(await colourOf(OWN_FRAME)).not.toBe(await colourOf('a second line'))
  await expectFoldedStack(tab, errors)
  expect(await tab.flaws(NARROW, 'dark')).toEqual([])

  await tab.go('queues/payments/dead')
  await tab.follow(/the bank has refused/)
  await expectFoldedStack(tab, tab.get('main'))
})

it('the steps of a failed run begin on the first screen of a phone', async () => {
  const { backend, watched } = onSqlite()
  const order = workOn(new Workflow('order', { backend }), async (run) => {
    await run.do('reserve', () => 1)
    throw errorOfShop('no card')
  })
  await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
  const tab = await open(watched, 'workflows/order/runs/r', NARROW)
  const { y, height } = await tab.get('region', 'Steps').getByText('reserve').boundingBox()
  expect(y + height).toBeLessThan(HEIGHT)
  await expectFoldedStack(tab, tab.get('region', 'Stack'))
})

it('a dialog names the whole queue or message that it deletes', async () => {
  const { backend, watched } = onSqlite()
  const [name, id] = ['queue', 'id'].map((word) => `${`a-long-${word}-`.repeat(12)}production`)
  const queue = new Queue(name, { backend })
  await addDeadLetters(queue, ['broken'], { id })
  const tab = await open(watched, `queues/${name}/dead`, NARROW)
  await tab.press('Purge all')
  await tab.sees(new RegExp(`Purge 1 dead letter\\?.*“${name}”`), tab.get('dialog'))
  expect(await tab.get('dialog').evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0)
  await tab.confirm('Close')
  await tab.go(`queues/${name}/messages/${id}`)
  await tab.press('Purge')
  await tab.sees(`“${id}”`, tab.get('dialog'))
})

it('the lists of runs and of messages give a key its share of the free room', async () => {
  const { backend, watched } = onSqlite()
  const key = 'customer/eu-central/000421'
  await new Workflow('order', { backend }).start(null, { id: 'r', key })
  await new Queue('mails', { backend }).enqueue(1, { key })
  const tab = await open(watched, '', WIDE)
  for (const view of ['workflows/order', 'queues/mails']) {
    await tab.go(view)
    const cell = tab.get('table', view.startsWith('queues') ? 'Messages' : 'Runs').getByRole('cell', { name: key })
    expect(await cell.evaluate((element) => element.scrollWidth - element.clientWidth), view).toBe(0)
  }
})

it('a large input and a large result scroll in their boxes, also by the keyboard', async () => {
  const { backend, watched } = onSqlite()
  const rows = Array.from({ length: 20_000 }, (_, row) => ({ row }))
  const report = workOn(new Workflow('report', { backend }), () => rows)
  await report.start(rows.slice(0, 1_000), { id: 'r' }).then(() => report.outcome('r'))
  const tab = await open(watched, 'workflows/report/runs/r', WIDE)
  const result = tab.get('region', 'Result').locator('pre')
  expect(JSON.parse(await result.textContent())).toHaveLength(20_000)
  expect(await tab.page.evaluate('document.documentElement.scrollHeight')).toBeLessThan(3 * HEIGHT)
  await result.press('End')
  await expect.poll(() => result.evaluate((box) => box.scrollHeight - box.scrollTop)).toBeLessThan(HEIGHT)
})
