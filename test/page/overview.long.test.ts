/** The workflows and the schedules on the first screen, in Chromium. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { untilEnd } from '../support/page/scenes/scene.ts'
import { claim, onSqlite, workOnOrders } from '../support/page/stores.ts'
import { NARROW, serve, useBrowser } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()
const LEAP_DAY = { cron: '0 0 29 2 *' }

it('shows the findings of one cause as one banner, with the badge and the button of that cause', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('mails', { backend, limits: { maxLength: 1 } })
  await queue.pause()
  await queue.enqueue(1)
  const tab = await open(await serve(watched))
  await tab.sees(/Paused.*The queue is paused.*The queue uses 100 %.*Resume queue/)
  await tab.go('queues/mails')
  const banners = tab.get('list', 'Findings').getByRole('listitem')
  await tab.sees(/alarm: The queue is paused.*The queue uses 100 %.*Resume queue/, banners)
  expect(await banners.count()).toBe(1)
})

it('shows the runs and the schedules of a healthy service, and follows them', async () => {
  const { backend, watched } = onSqlite()
  const { orders, payments } = workOnOrders(backend)
  await new Schedules('shop', { backend }).set('nightly', orders, 1, LEAP_DAY)
  for (const id of ['a', 'b', 'c']) {
    await orders.start(1, { id })
    await (await claim(payments)).ack()
  }
  const tab = await open(await serve(watched))
  const row = tab.get('table', 'Workflows').getByRole('row').last()

  await tab.sees('1 queue, 1 workflow and 1 schedule, and nothing is wrong.')
  await tab.sees(/^order .*0 3 0 0 0 (just now|.* ago)/, row)
  await tab.sees(/nightly shop .* order Workflow Never in \d/, tab.get('region', 'Schedules'))
  expect(await tab.flaws(NARROW, 'dark')).toEqual([])

  await orders.send('b', 'approval', true)
  await tab.sees('0 2 1 0 0', row)
  await tab.follow('1', row)
  await tab.lists(tab.namesIn('Runs'), ['b'])

  await tab.go('?filter=NIGHT')
  await tab.lists(tab.get('main').getByRole('heading', { level: 2 }), ['Schedules'])
})

it('puts a failing schedule before the others, and leads to those that it leaves out', async () => {
  const { backend, watched } = onSqlite()
  const [reports, schedules] = [new Queue('reports', { backend }), new Schedules('shop', { backend })]
  for (const name of 'abcdef') await schedules.set(name, reports, 1, LEAP_DAY)
  await schedules.set('tick', new Queue('full', { backend, limits: { maxLength: 1 } }), 1, { everyMs: 100 })
  untilEnd((signal) => schedules.work({ signal, onFailure() {} }))
  const tab = await open(await serve(watched))
  const card = tab.get('region', 'Schedules')

  await tab.sees('1 of 7 schedules need')
  await tab.sees(/Next run tick Failing/, card)
  expect(await card.getByRole('rowheader').count()).toBe(5)
  await tab.follow('Show all schedules')
  await expect.poll(() => tab.get('rowheader').count()).toBe(7)
})

it('shows the queues to a user who may not see the schedules', async () => {
  const { backend, watched } = onSqlite()
  await new Schedules('shop', { backend }).set('secret', new Queue('reports', { backend }), 1, LEAP_DAY)
  const ops = dashboard({ backend: watched, authorize: ({ action }) => action !== 'schedules' })
  const server = createServer((request, response) => void ops.listener(request, response)).listen(0, '127.0.0.1')
  onTestFinished(() => ops.close().then(() => void server.close()))
  await once(server, 'listening')
  const tab = await open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  tab.expectFaults(/status of 403/)

  await tab.sees('1 queue, and nothing is wrong.')
  expect(await tab.text()).not.toMatch(/secret|may not/)
})

it('shows the open runs of a paused workflow as paused', async () => {
  const { backend, watched } = onSqlite()
  const workflow = new Workflow('order', { backend })
  await workflow.pause()
  for (const id of ['a', 'b']) await workflow.start(0, { id })
  const tab = await open(await serve(watched))
  await tab.follow('2 paused', tab.get('table', 'Workflows'))
  await tab.sees('a Paused', tab.row('a'))
  await tab.press('Resume workflow')
  await tab.sees('a Not started', tab.row('a'))
})
