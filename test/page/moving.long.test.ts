/** The workers run and the retries have their default backoff, so the store changes while a dialog is open. */
import express from 'express'
import { Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { NonRetryableError, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { listening } from '../support/http/mounted/mounts.ts'
import { queueOf, untilEnd } from '../support/page/scenes/scene.ts'
import { addDeadLetters, onServer, onSqlite } from '../support/page/stores.ts'
import { serve, type Tab, useBrowser } from '../support/page/tab.real-time.ts'
import { pause } from '../support/real-time.ts'
import { until } from '../support/wait.ts'
import { all } from '../support/workflow/world.ts'

const { newTab } = useBrowser()

const refuses = () => Promise.reject(new NonRetryableError('no'))
const noticeOf = (tab: Tab, tone: string) => tab.page.locator(`.notice.${tone}`)
const untilSteps = (flow: Pick<Workflow, 'status'>, id: string) =>
  until('the run waits', async () => (await flow.status(id))?.steps.length)

async function open(store, view: string): Promise<Tab> {
  const tab = await newTab(await serve(store))
  await tab.load(view)
  return tab
}

/** Each message fails with its payload as the error. */
async function failAll(queue: Queue, errors: Record<string, number>): Promise<void> {
  const payloads = Object.entries(errors).flatMap(([error, count]) => Array(count).fill(error))
  await queue.enqueueAll(payloads.map((payload) => ({ payload })))
  const fail = ({ payload }) => Promise.reject(new Error(payload))
  untilEnd((signal) => queue.work(fail, { signal, concurrency: 16, onFailure() {} }))
  await until('each has failed', async () => (await queue.stats()).failedTotal >= payloads.length)
}

it.each([
  ['SQLite', onSqlite],
  ['Redis', () => onServer('Redis')],
  ['PostgreSQL', () => onServer('PostgreSQL')],
])('on %s, "Give up" reaches each counted message, and says what maxDead deletes', async (_, openStore) => {
  const { backend, watched } = await openStore()
  const queue = queueOf(backend, { retention: { maxDead: 50 } })
  await failAll(queue, { declined: 200, timeout: 5 })
  const tab = await open(watched, 'queues/pay?state=retries')
  await tab.press(
    'Give up',
    tab.get('listitem').filter({ has: tab.page.locator('.group-error', { hasText: 'declined' }) }),
  )
  await tab.sees(/“pay” with this error.*Error: declined.*keeps only 50 dead letters/, tab.get('dialog'))
  const counted = Number((await tab.get('heading', /^Give up/).textContent()).match(/\d+/))
  const { failedTotal } = await queue.stats()
  await until('many have failed again', async () => (await queue.stats()).failedTotal > failedTotal + 50)
  await tab.confirm(`Give up ${counted} messages`)
  await tab.sees(
    `Gave up ${counted} messages. The limit on dead letters has deleted the oldest ${counted - 50}.`,
    noticeOf(tab, 'warning'),
  )
  expect(await queue.stats()).toMatchObject({ dead: 50, trimmedTotal: counted - 50 })
})

it('a finding leads to the groups of retries, and no click runs a group without a question', async () => {
  const { backend, watched } = onSqlite()
  const queue = queueOf(backend)
  await failAll(queue, { timeout: 60, declined: 140 })
  const tab = await open(watched, '')
  await tab.sees('Error: declined')
  await tab.follow('Show retries')
  const retries = tab.get('link', /^Retries \d{3}$/)
  await expect.poll(async () => (await retries.boundingBox()).y).toBeLessThan(844)
  const first = tab.get('button', 'Run now', tab.get('region', 'Messages').getByRole('listitem')).first()
  await first.click()
  await tab.sees('Error: declined', tab.get('dialog'))
  await tab.press(/^Run \d+ messages now$/)
  await tab.sees(/Made \d+ messages ready/)
  const { endedRetriesTotal } = await queue.stats()
  await first.click()
  await tab.get('dialog').waitFor()
  expect(await queue.stats()).toMatchObject({ endedRetriesTotal })
})

it('a value for a run that has restarted stays in its dialog, and the next dialog does not offer it', async () => {
  const { backend, watched } = onSqlite()
  const invoices = workOn(new Workflow('invoices', { backend }), (run) =>
    run.waitFor('approval').then(() => run.restart(99_999)),
  )
  await invoices.start(90, { id: 'a' })
  const tab = await open(watched, 'workflows/invoices/runs/a')
  await tab.press('Send value')
  const field = tab.get('textbox', 'Value, as JSON')
  await field.fill('"Ok for 90"')
  await invoices.send('a', 'approval', 'a colleague')
  await tab.sees('does not wait for this value any more', tab.get('dialog'))
  await tab.confirm('Send value')
  await tab.sees('Nothing changed', tab.get('alert'))
  expect(await field.inputValue()).toBe('"Ok for 90"')
  await tab.confirm('Close')
  await tab.sees('99999')
  await tab.press('Send value')
  expect(await field.inputValue()).toBe('')
  expect((await invoices.status('a')).steps).toMatchObject([{ isOver: false, isValuePending: false }])
})

it('an operator finds a run by its id and by its failed undo, and sees its delete wait for a worker', async () => {
  const { backend, watched } = onSqlite()
  const order = workOn(new Workflow('order', { backend }), async (run) => {
    run.undo('refund', refuses)
    await run.waitFor('go')
  })
  for (const id of ['order-1', 'order-2']) {
    await order.start(null, { id }).then(() => untilSteps(order, id))
    await order.cancel(id).then(() => order.outcome(id))
  }
  const tab = await open(watched, 'workflows')
  await tab.enter("Start of a run's id", 'order-2')
  await tab.lists(tab.namesIn('Runs'), ['order-2'])
  await tab.follow('List all')
  await tab.lists(tab.namesIn('Runs'), ['order-2', 'order-1'])
  await order.pause()
  await tab.follow('order-1')
  await tab.press('Delete run')
  await tab.sees('These undos have failed, and can then never run: “refund”', tab.get('dialog'))
  await tab.confirm('Delete run')
  await tab.sees('Deleting', tab.row('order-1'))
  await tab.follow('order-1')
  await tab.sees('has a delete request')
  expect(await tab.get('button', /Retry run|Delete run/).count()).toBe(0)
})

it('"Send message" takes a priority and a delay, and says what a full queue deletes', async () => {
  const { backend, watched } = onSqlite()
  const queue = queueOf(backend, { limits: { maxLength: 2, whenFull: 'dropOldest', maxPayloadBytes: 10_240 } })
  await queue.enqueueAll([1, 2].map((payload) => ({ payload })))
  const tab = await open(watched, 'queues/pay')
  tab.expectFaults(/status of 4/)
  await tab.press('Send message')
  await tab.sees('This queue is full, so it deletes its oldest ready message', tab.get('dialog'))
  const fill = async (fields: Record<string, string>) => {
    for (const [label, text] of Object.entries(fields)) await tab.get('dialog').getByLabel(label).fill(text)
    await tab.confirm('Send message')
  }
  await fill({ Payload: JSON.stringify('x'.repeat(10_240)) })
  await tab.sees('This has 10,242 bytes, but the limit is 10,240 bytes.', tab.get('alert'))
  await fill({ Payload: '3', Key: 'k'.repeat(600) })
  await tab.sees(/^The key must/, tab.get('alert'))
  await fill({ Key: '', Id: 'new', Priority: '7', Delay: '3600' })
  await tab.sees('has deleted 1 older message', noticeOf(tab, 'warning'))
  expect(await all(queue.peek({ state: 'delayed' }))).toMatchObject([{ id: 'new', priority: 7 }])
})

it('an edited payload outlasts a refusal, and may be null', async () => {
  const { backend, watched } = onSqlite()
  const queue = queueOf(backend)
  await addDeadLetters(queue, ['declined'])
  let mayPush = false
  const ops = dashboard({ backend: watched, authorize: ({ action }) => mayPush || action !== 'push' })
  onTestFinished(ops.close)
  const tab = await newTab(`${await listening(express().use('/ops', ops.listener))}/ops/`)
  tab.expectFaults(/status of 403/)
  await tab.load('queues/pay/messages/dead-0')
  await tab.press('Edit payload')
  await tab.get('textbox', 'Payload, as JSON').fill('null')
  await tab.confirm('Save and requeue')
  await tab.sees('Nothing changed', tab.get('alert'))
  mayPush = true
  await tab.confirm('Close')
  await tab.press('Edit payload')
  await tab.confirm('Save and requeue')
  await tab.sees('is back in')
  expect((await queue.get('dead-0')).payload).toBeNull()
})

it('any key shows its backlog, and the resume of a mistyped key is no success', async () => {
  const { backend, watched } = onSqlite()
  const queue = queueOf(backend, { perKey: {} })
  const keys = [...'abcdefghijk'].flatMap((key) => Array(key === 'k' ? 3 : 5).fill(key))
  await queue.enqueueAll(keys.map((key) => ({ key, payload: 0 })))
  const tab = await open(watched, 'queues/pay')
  await tab.enter('Any key', 'k')
  await tab.sees(/k 3 /, tab.get('table', 'Keys'))
  await tab.press('Resume')
  await tab.sees('was not paused', noticeOf(tab, 'warning'))
})

it('a queue with a backlog is not healthy once its workers have left the page', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('pay', { backend })
  await queue.enqueueAll(Array.from({ length: 3_500 }, () => ({ payload: 0 })))
  const stop = new AbortController()
  const working = queue.runWorker(() => pause(50), { signal: stop.signal, reportEveryMs: 500 })
  onTestFinished(() => stop.abort())
  const tab = await open(watched, 'queues/pay')
  await tab.sees('is the slowest step')
  await Promise.all([stop.abort(), working])
  await tab.page.getByText('is the slowest step').last().waitFor({ state: 'detached' })
  expect(await tab.text()).not.toContain('This queue is healthy')
  await tab.sees('No worker takes messages')
})
