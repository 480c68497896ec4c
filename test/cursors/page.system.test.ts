import { it } from 'vitest'
import { fillQueue, onSqlite } from '../page/stores.js'
import { serve, useBrowser } from '../page/tab.system.js'

const { open } = useBrowser()

it('a message shows its cursor', async () => {
  const { backend, watched } = onSqlite()
  await (await fillQueue(backend)).held.release()
  const tab = await open(await serve(watched), 'queues/orders')
  await tab.get('link', 'held-1').click()
  await tab.sees('secret-cursor', tab.get('region', 'Cursor'))
})
