/** Fifty queues route their dead letters to one queue, and the letters of each stand behind those of the others. */
import { deadLetter, mergeMap, Queue, run } from 'millrace'
import { expect, it } from 'vitest'
import { headersOfOrigin } from '../../src/contract/reserved/origin.ts'
import { fail, untilEnd } from '../support/page/scenes/scene.ts'
import { onServer } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'

const { newTab } = useBrowser()
const HOMES = Array.from({ length: 50 }, (_, at) => `shop-${String(at).padStart(2, '0')}`)

it.each(['Redis', 'PostgreSQL'] as const)('on %s, each of them shows its part of 100,000 letters', async (store) => {
  const { backend, watched } = await onServer(store)
  const refused = new Queue('refused', { backend })
  for (const queue of HOMES) {
    const lettersOf = (_: unknown, at: number) => {
      const origin = { queue, id: `order-${at}`, reason: `Error: no zip in order ${at}`, attempts: 3 }
      return { payload: { at }, headers: headersOfOrigin(origin) }
    }
    await new Queue(queue, { backend }).stats()
    await refused.enqueueAll(Array.from({ length: 2_000 }, lettersOf))
  }
  const late = new Queue('late', { backend, onWarning() {} })
  const route = deadLetter({ to: refused, when: () => true })
  untilEnd((signal) => run(late.source().pipe(route, mergeMap(fail, 4)), { signal }))
  await late.enqueueAll(Array.from({ length: 40 }, () => ({ payload: 0 })))
  await late.idle()

  const tab = await newTab(await serve(watched))
  const states = new Set<string>()
  tab.page.on('response', async (response) => {
    if (!response.url().endsWith('/queues')) return
    // The browser drops the body of a poll that a navigation overtakes.
    const { queues } = await response.json().catch(() => ({ queues: [] }))
    for (const { findings } of queues) states.add(findings[0]?.code ?? 'healthy')
  })
  await tab.load('dead')
  await tab.sees(/40 messages died/, tab.row('late'))
  for (const home of HOMES) await tab.sees(/2,000 messages died/, tab.row(home))
  expect([...states].sort()).toEqual(expect.toBeOneOf([['failing'], ['failing', 'unchecked']]))

  await tab.follow('late')
  await tab.sees(/40 dead letters.*Error: declined/, tab.get('region', 'In “refused”'))
  await tab.page.locator('.groups .quote a').first().click()
  await tab.sees('Error: declined')
  expect(await tab.text()).not.toContain('attempts left')
  await tab.load('queues/refused')
  await tab.press(/^Remove/)
  await tab.sees(/“shop-00”.*“shop-49” and “late”/, tab.get('dialog'))
})
