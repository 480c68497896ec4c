/** The diagram of a pipeline in Chromium, from the reports of real workers. */
import { setTimeout as sleep } from 'node:timers/promises'
import { broadcast, bulkhead, mapPayload, mergeMap, pipe, Queue, rateLimit, run } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { readPipelines } from '../../src/diagnosis/pipelines.ts'
import { onServer, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()
const MARKUP = '<img src=x onerror=alert(1)>'

/** Returns the function that stops the worker. */
function start(flow: Parameters<typeof run>[0], reportEveryMs = 1_000) {
  const stopping = new AbortController()
  const running = run(flow, { killSignal: stopping.signal, publishReports: true, reportEveryMs })
  const stop = async () => {
    stopping.abort()
    await running
  }
  onTestFinished(stop)
  return stop
}

it('draws the steps of all workers, keeps two versions apart, and shows names as text', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue<number>('orders', { backend, perKey: {}, onWarning: () => {} })
  await queue.enqueueAll(range(3_000).map((payload) => ({ payload, key: payload % 3 ? '<b>anna</b>' : 'ben' })))
  await new Queue('@flow-reports/orders', { backend }).enqueue({ steps: [null] }, { delayMs: 3_600_000 })
  let mails = 0
  const mail = () => (++mails % 3 ? sleep(30) : Promise.reject(new Error(MARKUP)))
  for (const _ of range(2))
    start(
      pipe(
        queue.source(),
        rateLimit({ name: 'quota', limit: 5, perMs: 1_000 }),
        mapPayload(() => sleep(300), { name: 'enrich', concurrency: 4 }),
        broadcast([mergeMap(() => sleep(100), 2, { name: 'save' }), mergeMap(mail, 1, { name: MARKUP })]),
      ),
    )
  const tab = await open(await serve(watched))
  await tab.sees('orders')
  expect(await tab.text()).not.toContain('flow-reports')
  await tab.follow('orders')
  const card = tab.get('region', 'Pipeline')
  await tab.sees(/2 workers.*enrich.*8 lanes/, card)
  for (const text of ['Failing', /\d failed/, `Error: ${MARKUP}`, `Feeds save, ${MARKUP}`, 'wait <b>anna</b>'])
    await tab.sees(text, card)
  await tab.sees(/Key.*<b>anna<\/b>/i, tab.get('region', 'Claimed'))

  const stopNew = start(
    pipe(
      queue.source(),
      bulkhead({ concurrency: 1, lookAhead: 10 }),
      mergeMap(() => sleep(500), 4, { name: 'ship' }),
    ),
  )
  await tab.sees(/1 worker .*bulkhead.*keys that wait.*<b>anna<\/b> \d.*ship/, tab.get('region', 'Pipeline 2 of 2'))
  await tab.sees('Bottleneck', tab.get('region', 'Pipeline 2 of 2'))
  expect([...(await tab.flaws(WIDE, 'light')), ...(await tab.flaws(NARROW, 'dark'))]).toEqual([])
  await stopNew()
  await tab.sees('2 workers', card)
})

it.each(['Redis', 'PostgreSQL', 'etcd'] as const)('%s replaces a report, and lets it expire', async (store) => {
  const { backend, watched } = await onServer(store)
  expect(await readPipelines(backend, 'q')).toEqual([])
  expect(await backend.queues()).toEqual([])
  const queue = new Queue('q', { backend: watched })
  const stopping = new AbortController()
  const options = { publishReports: true, reportEveryMs: 200, graceMs: 0 }
  const hang = () => new Promise(() => {})
  const ended = Promise.allSettled([
    queue.work(hang, options),
    queue.work(hang, { ...options, signal: stopping.signal }),
  ])
  const pipelines = () => expect.poll(() => readPipelines(backend, 'q'), { interval: 200 })
  await pipelines().toMatchObject([{ workers: 2 }])
  stopping.abort()
  await queue.enqueue(1)
  await pipelines().toMatchObject([{ workers: 1, steps: [{}, { working: expect.closeTo(1) }] }])
  // The backend closes the driver of the reports at once, so the record stays behind.
  await watched.close()
  await ended
  await pipelines().toEqual([])
})
