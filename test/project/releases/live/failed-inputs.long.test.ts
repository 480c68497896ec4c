/** The failed inputs and the keys of runs, beside the workers of the last release. */
import * as today from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { all, range, World } from '../../../support/workflow/world.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const old = await importFrom(NEWEST, ['workflow/index', ...WORKFLOW_KINDS.map((kind) => `sources/${kind}/index`)])

const ROWS = range(30)
const BAD_ROWS = ROWS.filter((row) => row % 2 === 1)

function open({ Task, Workflow }, backend, log: string[], options = {}) {
  const save = new Task('save', { backend })
  const imports = new Workflow('imports', { backend, ...options })
  function start(work: (options: object) => Promise<unknown>) {
    const stop = new AbortController()
    const working = work({ signal: stop.signal, onFailure() {} })
    return () => Promise.all([working, stop.abort()])
  }
  const importRows = async (run, rows: number[]) => {
    const ends = await run.mapSettled('rows', save, rows)
    await run.do('report', () => log.push('report'))
    if (ends.some(({ state }) => state !== 'done')) throw new Error('some rows have failed')
  }
  const saveRow = (isRepaired: boolean) => (delivery) =>
    isRepaired || !BAD_ROWS.includes(delivery.payload)
      ? log.push(`row ${delivery.payload}`)
      : delivery.deadLetter('no address')
  return {
    backend,
    imports,
    startImports: () => start((given) => imports.work(importRows, given)),
    startSave: (isRepaired = false) => start((given) => save.work(saveRow(isRepaired), given)),
  }
}

describe.each(WORKFLOW_KINDS)('on %s', (kind) => {
  function both(options?: object) {
    const [store, log] = [empty(kind), [] as string[]]
    const backend = old[`${kind}Backend`](store.url)
    onTestFinished(() => backend.close())
    return { log, before: open(old, backend, log, options), now: open(today, store.backend(), log, options) }
  }

  it.each([
    ['before', 'before'],
    ['before', 'now'],
    ['now', 'before'],
  ] as const)('a run whose workflow ran %s and whose task ran %s can be listed and retried', async (ofRun, ofTask) => {
    const { log, ...releases } = both()
    const { imports, startImports, startSave } = releases.now
    const first = [releases[ofRun].startImports(), releases[ofTask].startSave()]
    await releases.before.imports.start(ROWS, { id: 'r' }).then(() => imports.outcome('r'))
    await Promise.all(first.map((stop) => stop()))
    // Only today's worker of the task stores the value.
    const expected = BAD_ROWS.map((index) => ({ index, ...(ofTask === 'now' && { input: index }) }))
    const failed = { step: 'rows', state: 'failed', reason: 'no address' }
    expect(await all(imports.failures('r'))).toEqual(expected.map((each) => ({ ...failed, ...each })))

    log.length = 0
    const second = [startImports(), startSave(true)]
    await imports.retry('r', { step: 'rows', repeat: [] })
    expect((await imports.outcome('r')).state).toBe('done')
    expect(log).toEqual(BAD_ROWS.map((row) => `row ${row}`))
    await Promise.all(second.map((stop) => stop()))
  })

  it('after a rollback, the last release shows and replays a run with stored inputs', async () => {
    const { now, before } = both()
    const first = [now.startImports(), now.startSave()]
    await now.imports.start(ROWS, { id: 'r', key: 'anna' })
    const end = await now.imports.outcome('r')
    await Promise.all(first.map((stop) => stop()))
    expect((await before.imports.status('r')).steps[0]).toMatchObject({ failures: BAD_ROWS.length })
    expect(await all(before.imports.list())).toMatchObject([{ id: 'r', key: 'anna' }])
    const stop = before.startImports()
    await before.imports.retry('r')
    expect(await before.imports.outcome('r')).toEqual(end)
    await stop()
  })

  it("a worker of the last release runs a start with 'keepOpen', and the key entry that it leaves prevents no removal", async () => {
    const { now, before } = both()
    const stop = before.startImports()
    for (const _ of range(2)) {
      expect((await now.imports.start([], { id: 'r', key: 'anna', ifExists: 'keepOpen' })).status).toBe('enqueued')
      expect((await now.imports.outcome('r')).state).toBe('done')
    }
    expect(await all(now.imports.list({ key: 'anna' }))).toMatchObject([{ id: 'r' }])
    await now.imports.delete('r')
    await until('the run is deleted', async () => (await all(now.imports.list({ key: 'anna' }))).length === 0)
    const countsOf = () => new World(now.backend).statsOf(now.imports)
    await expect.poll(countsOf).toMatchObject({ ready: 0, claimed: 0, delayed: 1 })
    await stop()
    await now.imports.remove()
    expect(await today.Workflow.names(now.backend)).toEqual([])
  })
})
