/** The keys of a queue in Chromium. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { range } from '../../src/testing/conformance/wait.js'
import { onSqlite } from './stores.js'
import { serve, useBrowser } from './tab.system.js'

const { open } = useBrowser()

it('a queue names its keys with the largest backlogs, as text, and their limit', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend, perKey: { maxLength: 50 } })
  await queue.enqueueAll(range(8).map((payload) => ({ payload, key: payload < 2 ? 'ben' : '<b>anna</b>' })))
  const tab = await open(await serve(watched))
  await tab.follow('orders')
  await tab.lists(tab.get('region', 'Largest backlogs').last().getByRole('row').filter({ hasText: '%' }), [
    expect.stringMatching(/^<b>anna<\/b>\s+6\s+75 %$/),
    expect.stringMatching(/^ben\s+2\s+25 %$/),
  ])
  await tab.sees('50 messages', tab.get('region', 'Settings'))
})
