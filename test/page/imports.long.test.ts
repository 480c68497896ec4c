/** The runs of one key, and the failed inputs of a map, in Chromium. */

import type { Backend } from 'millrace'
import { NonRetryableError, Task, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { onServer, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, useBrowser, WIDE } from '../support/page/tab.real-time.ts'
import { range } from '../support/workflow/world.ts'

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

/** Of 200 rows, the first ten have no name, and 60 later rows have no address. The run `r` reports, and then throws or returns. */
async function importRows(backend: Backend, { throws = true } = {}) {
  const world = { isRepaired: false, saved: [] as number[], reports: 0, mails: 0 }
  const save = new Task<{ n: number; note: string }, void>('save', { backend })
  const stop = new AbortController()
  const working = save.work(
    ({ payload: { n } }) => {
      if (n < 10 && !world.isRepaired) throw new NonRetryableError(`row ${n} has no name`)
      if (n >= 100 && n < 160 && !world.isRepaired) throw new NonRetryableError(`row ${n} has no <b>address</b>`)
      world.saved.push(n)
    },
    { signal: stop.signal, concurrency: 16, onFailure() {} },
  )
  onTestFinished(async () => void (await Promise.all([working, stop.abort()])))
  const imports = workOn(new Workflow('imports', { backend }), async (run) => {
    const rows = range(200).map((n) => ({ n, note: '<i>secret</i>' }))
    const ends = await run.mapSettled('rows', save, rows)
    await run.do('report', () => void world.reports++)
    await run.do('mail', () => void world.mails++)
    if (throws && ends.some(({ state }) => state !== 'done')) throw new Error('some rows have failed')
  })
  await imports.start(null, { id: 'r' }).then(() => imports.outcome('r'))
  return { imports, world }
}

it.each(['Redis', 'PostgreSQL'] as const)(
  'groups, pages and retries the failed inputs of a map, on %s',
  async (store) => {
    const { backend, watched } = await onServer(store)
    const { imports, world } = await importRows(backend)
    const tab = await open(await serve(watched), 'workflows/imports/runs/r')
    await tab.sees('retry the failed inputs of step "rows"')
    await tab.sees('70 failed inputs for example: ')
    await tab.page.locator('summary', { hasText: '70 failed inputs' }).click()
    const [errors, inputs] = [tab.get('table', 'Errors'), tab.get('table', 'Failed inputs')]
    const showsIndexes = (indexes: number[]) => tab.lists(inputs.getByRole('rowheader'), indexes.map(String))
    await tab.sees(/60 .*row # has no <b>address<\/b>.* 10 .*row # has no name/, errors)
    await tab.sees('{"n":0,"note":"<i>secret</i>"}', inputs)
    await showsIndexes([...range(10), ...range(40).map((n) => 100 + n)])
    expect([...(await tab.flaws(WIDE, 'light')), ...(await tab.flaws(NARROW, 'dark'))]).toEqual([])
    await tab.press('Next page')
    await showsIndexes(range(20).map((n) => 140 + n))
    await tab.press('Previous page')
    await tab.sees('row 0 has no name', inputs)

    world.isRepaired = true
    await tab.press('Retry failed inputs')
    await tab.page.getByLabel(/Run .report. again/).check()
    await tab.confirm('Retry 70 inputs')
    await tab.sees('200 of 200 done')
    expect((await imports.outcome('r')).state).toBe('done')
    expect(world.saved.toSorted((a, b) => a - b)).toEqual(range(200))
    expect(world).toMatchObject({ reports: 2, mails: 1 })
  },
)

it('says before and after the confirmation that a retry of the run leaves the failed inputs alone', async () => {
  const { backend, watched } = onSqlite()
  await importRows(backend)
  const warning = /failed inputs .* do not run again .*“Retry failed inputs”/
  const tab = await open(await serve(watched), 'workflows/imports')
  await tab.press('Retry')
  await tab.sees(warning, tab.get('dialog'))
  await tab.page.keyboard.press('Escape')
  await tab.page.getByRole('link', { name: 'r', exact: true }).last().click()
  await tab.press('Retry run')
  await tab.sees(warning, tab.get('dialog'))
  await tab.confirm('Retry run')
  await tab.sees('its failed inputs do not run again')
})

it('lists the failed inputs of a done run without a retry button, and hides their values with hidePayloads', async () => {
  const { backend, watched } = onSqlite()
  await importRows(backend, { throws: false })
  const tab = await open(await serve(watched, { hidePayloads: true }), 'workflows/imports/runs/r')
  await tab.page.locator('summary', { hasText: '70 failed inputs' }).click()
  await tab.sees('row 3 has no name', tab.get('table', 'Failed inputs'))
  const text = await tab.text()
  expect(text).toContain('start a new run with them')
  expect(text).not.toMatch(/secret|Retry failed inputs/)
})
