import { Queue } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { onSqlite } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

it.each(['queue', 'workflow'])('removes a %s, and its content only with force', async (kind) => {
  const { backend, watched } = onSqlite()
  await (kind === 'queue' ? new Queue('acme', { backend }).enqueue(1) : new Workflow('acme', { backend }).start(1))
  const tab = await open(await serve(watched))
  tab.expectFaults(/status of 40[49]/)
  await tab.go(`${kind}s/acme`)
  await tab.press(`Remove ${kind}`)
  await tab.confirm(`Remove ${kind}`)
  await tab.sees('To delete them too, tick the box in the dialog')
  await tab.press(`Remove ${kind}`)
  await tab.page.getByLabel('Force').check()
  await tab.confirm(`Remove ${kind}`)
  await tab.sees('“acme” is removed')
  expect(await backend.queues()).toEqual([])
})
