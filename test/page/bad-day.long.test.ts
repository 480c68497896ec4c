/** What the view of a queue says in Chromium about progress, order and failures. */
import { Outage, Queue } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { addDeadLetters, claim, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, textOf, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

it('shows a progress whole, with its bar, in both tables and in the view of the message', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('videos', { backend })
  const progress = { step: 'render', file: '<b>uploads/2027/a-talk-about-queues.mov</b>', done: 45, total: 180 }
  await queue.enqueue('talk', { id: 'talk', key: 'ada' })
  await (await claim(queue)).progress(progress)
  const tab = await open(await serve(watched), 'queues/videos?state=claimed')

  for (const table of [tab.get('table', 'Claims'), tab.get('table', 'Messages')]) {
    await tab.sees(JSON.stringify(progress), table)
    const cell = table.locator('[data-title=Progress]')
    expect(await cell.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    expect(await tab.get('progressbar', 'Progress', cell).getAttribute('value')).toBe('0.25')
  }
  expect([...(await tab.flaws(WIDE, 'light')), ...(await tab.flaws(NARROW, 'dark'))]).toEqual([])

  await tab.follow('talk')
  expect(await tab.get('progressbar', 'Progress', tab.get('region', 'Progress')).getAttribute('value')).toBe('0.25')
})

it('lists the priorities of ready messages once one has a priority', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('mails', { backend })
  await queue.enqueue('reset', { id: 'reset' })
  const tab = await open(await serve(watched), 'queues/mails')
  await tab.lists(tab.namesIn('Messages'), ['reset'])
  expect(await tab.get('columnheader', 'Priority').count()).toBe(0)

  await queue.enqueue('news', { id: 'news', priority: 5 })
  await tab.lists(tab.namesIn('Messages'), ['reset', 'news'])
  await tab.lists(tab.page.locator('[data-title=Priority]'), ['0', '5'])
})

it.each([
  ['Failing', new Error('no such file')],
  ['Outage', new Outage('the API is down')],
])('marks an idle step whose calls all throw as %s, and not as a bottleneck', async (mark, error) => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('videos', { backend, onWarning() {} })
  await queue.enqueueAll([1, 2, 3, 4].map((payload) => ({ payload })))
  const stop = new AbortController()
  const options = { killSignal: stop.signal, outlastOutages: true, publishReports: true, reportEveryMs: 500 }
  const working = queue.work(() => Promise.reject(error), options)
  onTestFinished(async () => {
    stop.abort()
    await working
  })
  const tab = await open(await serve(watched), 'queues/videos')
  await tab.lists(tab.page.locator('.box-mark'), [mark])
})

it('counts a message that dies as a death, and not as a finish', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('videos', { backend, onWarning() {} })
  await addDeadLetters(queue, ['no such file'])
  const tab = await open(await serve(watched), 'queues/videos')
  const ratesAfterDeath = async () => {
    await queue.enqueue('talk')
    await (await claim(queue)).deadLetter('no such file')
    return await textOf(tab.get('region', 'Rates'))
  }
  await expect.poll(ratesAfterDeath, { interval: 500 }).toMatch(/Finishes 0\/s .* Deaths (0\.\d*)?[1-9]/)
})
