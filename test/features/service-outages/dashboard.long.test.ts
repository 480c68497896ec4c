/** The dashboard in Chromium, while a real worker waits out an outage. */
import { mapPayload, mergeMap, Outage, outlastOutages, pipe, Queue, run } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { onSqlite } from '../../support/page/stores.ts'
import { NARROW, serve, useBrowser, WIDE } from '../../support/page/tab.real-time.ts'

const { open } = useBrowser()
const MARKUP = '<img src=x onerror=alert(1)>'

it('shows one banner whose error is text, hides what the error quotes, and lets the operator act', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue<number>('orders', { backend, onWarning: () => {} })
  await queue.enqueue(1, { id: 'a' })
  const [kill, counts] = [new AbortController(), { embedded: 0 }]
  const flow = pipe(
    queue.source(),
    outlastOutages(),
    mapPayload(async () => ++counts.embedded, { concurrency: 1 }),
    mergeMap(() => Promise.reject(new Outage(MARKUP, { cause: new SyntaxError('secret') })), 2, { name: 'charge' }),
  )
  const running = run(flow, { killSignal: kill.signal, publishReports: true, reportEveryMs: 1_000 })
  onTestFinished(async () => {
    kill.abort()
    await running
  })

  const tab = await open(await serve(watched, { hidePayloads: true }), 'queues/orders')
  const banners = tab.get('list', 'Findings').getByRole('listitem')
  await tab.sees(/Step "charge" has waited out an outage .* Message "a" waits in a concurrency slot/, banners)
  await tab.sees(`Outage: ${MARKUP}, because of SyntaxError: (hidden)`, banners)
  await tab.sees(/charge .* outage/, tab.get('figure', 'Steps of Pipeline'))
  expect(await banners.count()).toBe(1)
  expect(await tab.page.content()).not.toContain('secret')
  expect([...(await tab.flaws(WIDE, 'light')), ...(await tab.flaws(NARROW, 'dark'))]).toEqual([])

  await tab.go('queues/orders/messages/a')
  await tab.sees(/This message waits in a concurrency slot.*SyntaxError: \(hidden\)/)
  expect(await tab.page.content()).not.toContain('secret')

  await tab.go('queues/orders')
  await tab.press('Retry message')
  await tab.confirm('Abort and run again')
  await expect.poll(() => counts.embedded).toBe(2)

  await tab.go('queues/orders/messages/a')
  await tab.press('Cancel')
  await tab.confirm('Cancel message')
  await tab.sees('This message was cancelled')
})
