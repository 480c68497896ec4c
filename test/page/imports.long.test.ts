/** The runs of one key, and the failed inputs of a map, in Chromium. */
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

it('finds the runs of a key, and keeps the key when the user chooses a state', async () => {
  const { backend, watched } = onSqlite()
  const imports = workOn(new Workflow<string>('imports', { backend }), async (_, id) => {
    if (id.includes('bad')) throw new Error('no header')
  })
  const keys = { 'a-bad': 'anna & <co>', 'b-bad': 'ben', 'a-good': 'anna & <co>' }
  for (const [id, key] of Object.entries(keys)) await imports.start(id, { id, key }).then(() => imports.outcome(id))
  const tab = await open(await serve(watched), 'workflows/imports')
  await tab.enter('Key of the runs', 'anna & <co>')
  await tab.lists(tab.namesIn('Runs'), ['a-good', 'a-bad'])
  await tab.sees(/Only the runs with the key .anna & <co>./)
  expect([...(await tab.flaws(WIDE, 'light')), ...(await tab.flaws(NARROW, 'dark'))]).toEqual([])
  await tab.follow('Failed')
  await tab.lists(tab.namesIn('Runs'), ['a-bad'])
  await tab.enter('Key of the runs', 'eve')
  await tab.sees(/No runs with the key .eve./)
})
