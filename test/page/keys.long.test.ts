/** The keys of a queue in Chromium. */

import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { failKeys } from '../support/diagnosis/failing-keys.ts'
import { onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

it('a queue names its keys with the largest backlogs, as text, and their limit', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend, perKey: { maxLength: 50 } })
  await queue.enqueueAll(range(8).map((payload) => ({ payload, key: payload < 2 ? 'ben' : '<b>anna</b>' })))
  const tab = await open(await serve(watched))
  await tab.follow('orders')
  await tab.lists(tab.get('region', 'Keys').last().getByRole('row').filter({ hasText: '%' }), [
    expect.stringMatching(/^<b>anna<\/b>\s+6\s+75 %/),
    expect.stringMatching(/^ben\s+2\s+25 %/),
  ])
  await tab.sees('50 messages', tab.get('region', 'Settings'))
})

it('a queue lists its failing keys as text, and an operator purges one and probes the other', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend, perKey: {} })
  await failKeys(queue, ['<b>anna</b>', 'ben'], 'Error: <i>no route</i>')
  // The count of these takes two requests.
  const nextMonth = range(1_000).map((n) => ({ payload: n, key: n < 50 ? '<b>anna</b>' : 'cleo', delayMs: 2 ** 31 }))
  for (const _ of range(11)) await queue.enqueueAll(nextMonth)
  const tab = await open(await serve(watched), 'queues/orders')
  const rowOf = (hasText: string) => tab.get('table', 'Failing keys').getByRole('row').filter({ hasText })
  await tab.sees(/<b>anna<\/b>\s+Error: <i>no route<\/i>\s+3 h ago\s+3/, rowOf('anna'))
  expect([...(await tab.flaws(NARROW, 'dark')), ...(await tab.flaws(WIDE, 'light'))]).toEqual([])
  await rowOf('anna').getByRole('button', { name: 'Purge' }).click()
  await tab.sees('2 ready and 551 delayed', tab.get('dialog', 'Purge 553 messages?'))
  await tab.confirm('Purge key')
  await expect.poll(() => queue.stats()).toMatchObject({ purgedTotal: 553, ready: 2, limited: 2 })
  await rowOf('ben').getByRole('button', { name: 'Probe now' }).click()
  await expect.poll(() => queue.stats()).toMatchObject({ ready: 3, limited: 0 })
})

it('a queue lists the first keys with limits of their own, as text, and finds any other', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend, perKey: { concurrency: 2 } })
  await queue.setKeyLimits('<b>anna</b>', { concurrency: 20, rateLimits: { '<i>api</i>': 100 } })
  for (const n of range(12, 10)) await queue.setKeyLimits(`tenant ${n}`, { concurrency: 5 })
  const tab = await open(await serve(watched))
  await tab.follow('orders')
  const rows = tab.get('region', 'Limits of single keys').last().getByRole('row')
  await tab.lists(rows.filter({ hasText: 'anna' }), [expect.stringMatching(/^<b>anna<\/b>\s+20\s.*<i>api<\/i>: 100$/s)])
  await tab.sees('The first 10 keys')
  await tab.get('searchbox', 'Limits of key').fill('tenant 21')
  await tab.get('searchbox', 'Limits of key').press('Enter')
  await tab.lists(rows.filter({ hasText: 'tenant' }), [expect.stringMatching(/^tenant 21\s+5\s/)])
})

it('a queue lists a paused key without messages, and an operator resumes it', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend, perKey: {} })
  for (const key of ['acme', '<b>zoo</b>']) await queue.pause({ key })
  const tab = await open(await serve(watched))
  await tab.sees('Key paused', tab.row('orders'))
  await tab.follow('orders')
  const rows = tab.get('table', 'Keys').getByRole('row').filter({ hasText: 'Paused' })
  await tab.press('Resume', rows.filter({ hasText: 'acme' }))
  await tab.lists(rows, [expect.stringMatching(/^<b>zoo<\/b>\s+Paused/)])
  await queue.enqueue(1, { key: 'acme' })
  expect(await queue.tryTake()).toBe(1)
})
