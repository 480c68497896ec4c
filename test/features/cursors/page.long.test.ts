import { expect, it } from 'vitest'
import { fillQueue, onSqlite } from '../../support/page/stores.ts'
import { serve, useBrowser } from '../../support/page/tab.real-time.ts'
import { HOW_FAR, importHalf, STATES } from './half-done.ts'

const { open } = useBrowser()

it('a message shows its cursor', async () => {
  const { backend, watched } = onSqlite()
  await (await fillQueue(backend)).held.release()
  const tab = await open(await serve(watched), 'queues/orders')
  await tab.get('link', 'held-1').click()
  await tab.sees('secret-cursor', tab.get('region', 'Cursor'))
})

it('a file shows how far it is, in each state', async () => {
  const { backend, watched } = onSqlite()
  await importHalf(backend)
  const tab = await open(await serve(watched), 'queues/files')
  await tab.sees(HOW_FAR, tab.get('table', 'Claims'))
  await tab.sees('waits for a RetryAfter in a concurrency slot')
  for (const state of STATES) {
    await tab.go(`queues/files?state=${state}`)
    await tab.sees(HOW_FAR, tab.get('table', 'Messages'))
    await tab.follow(state, tab.get('table', 'Messages'))
    await tab.sees(`It has ${HOW_FAR}.`)
    expect(await tab.text()).not.toMatch(/Cursor|partsDone/)
  }
})
