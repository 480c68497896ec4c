/** A button acts on what its view has shown, although a colleague has changed the store before its dialog opens. */
import { type Backend, Queue } from 'millrace'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { fail, letClockMove, queueOf, worker } from '../support/page/scenes/scene.ts'
import { addDeadLetters, onSqlite } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'

const { newTab } = useBrowser()

/** Opens the view, and keeps it as it is. */
async function oldView(watched: Backend, view: string, button: string) {
  const tab = await newTab(await serve(watched))
  await tab.load(view)
  await tab.get('button', button).first().waitFor()
  await tab.press(/Pause live updates/)
  await tab.waitForAnswers()
  await letClockMove()
  return tab
}

const PAUSES = {
  async 'a queue'(backend: Backend) {
    const queue = queueOf(backend)
    const isPaused = async () => (await queue.stats()).paused
    return { view: 'queues/pay', button: 'Resume queue', set: (verb) => queue[verb](), isPaused }
  },
  async 'a key'(backend: Backend) {
    const queue = queueOf(backend, { perKey: {} })
    await queue.enqueue(1, { id: 'a', key: 'acme' })
    const isPaused = async () => (await queue.explain('a')).state === 'paused'
    return { view: 'queues/pay', button: 'Resume', set: (verb) => queue[verb]({ key: 'acme' }), isPaused }
  },
  async 'a workflow'(backend: Backend) {
    const order = new Workflow('order', { backend })
    await order.start(null)
    const set = (verb) => order[verb]()
    return { view: 'workflows/order', button: 'Resume workflow', set, isPaused: () => order.isPaused() }
  },
  async 'a schedule'(backend: Backend) {
    const schedules = new Schedules('shop', { backend })
    await schedules.set('sales', queueOf(backend), 1, { cron: '0 0 29 2 *' })
    const isPaused = async () => (await schedules.list())[0].pausedAt !== undefined
    return { view: 'schedules', button: 'Resume', set: (verb) => schedules[verb]('sales'), isPaused }
  },
}

it.each(Object.entries(PAUSES))("Resume leaves a colleague's newer pause of %s", async (_, setUp) => {
  const { backend, watched } = onSqlite()
  const { view, button, set, isPaused } = await setUp(backend)
  await set('pause')
  const tab = await oldView(watched, view, button)
  await set('resume')
  await set('pause')
  await tab.press(button)
  await tab.sees('A newer pause has begun since this page was read. Nothing changed.')
  expect(await isPaused()).toBe(true)
  await tab.press(/Resume live updates/)
  // The button waits for a moment after a change, and the view follows the store meanwhile.
  await expect.poll(() => tab.get('button', button).click({ timeout: 500 }).then(isPaused, isPaused)).toBe(false)
})

it.each([
  ['a finding', '', 'Run now'],
  ['the tab', 'queues/pay?state=retries', 'Run all'],
])('the button of %s runs no retry that a colleague has run', async (_, view, button) => {
  const { backend, watched } = onSqlite()
  const queue = queueOf(backend)
  await queue.enqueueAll([1, 2, 3].map((payload) => ({ payload })))
  const { starts, reach } = worker(queue, fail)
  await reach(3)
  const tab = await oldView(watched, view, button)
  await queue.retries.runAll()
  await reach(6)
  await tab.press(button)
  await tab.sees('were run or given up since this page was read. Nothing changed.')
  expect(await starts()).toBe(6)
})

it.each([
  ['Requeue', 'queues/orders/dead'],
  ['Purge all', 'queues/orders/dead'],
  ['Purge group', 'queues/orders/dead?error=Error%3A%20late'],
])('%s leaves the dead letters that are newer than the view', async (button, view) => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend })
  await addDeadLetters(queue, ['late', 'late'])
  const tab = await oldView(watched, view, button)
  await queue.deadLetters.purgeAll()
  await addDeadLetters(queue, ['late', 'late', 'late'])
  await tab.press(button)
  await tab.sees('Nothing changed.', tab.get('dialog', 'No dead letter matches'))
})

it('"Purge all" counts only the routed letters of the view', async () => {
  const { backend, watched } = onSqlite()
  const { refused } = await refuseOrders(backend, ['late', 'late'])
  const tab = await oldView(watched, 'queues/refused/dead', 'Purge all')
  const [{ headers }] = (await refused.peekPage({ state: 'ready' })).items
  await refused.enqueue(1, { headers })
  await tab.press('Purge all')
  await tab.confirm('Purge 2 dead letters')
  await tab.sees('Purged 2 dead letters.')
  expect(await refused.size()).toBe(1)
})
