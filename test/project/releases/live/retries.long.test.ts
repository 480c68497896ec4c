/** Today's options for retries and late values hold for the runs of the last release, and that release can end today's runs. */
import * as sqlite from 'millrace/sqlite'
import * as workflow from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { NEWEST } from '../../../support/releases/versions.ts'
import { freshPath } from '../../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { ALL_ROWS, billing, shipping } from './children/retries.js'
import { importFrom } from './process.ts'

ignoreStalls()

type Library = typeof workflow & typeof sqlite
type Work = (run: workflow.Run, imports: workflow.Task) => Promise<unknown>

const TODAY: Library = { ...workflow, ...sqlite }
const LAST: Library = await importFrom(NEWEST, ['workflow/index', 'sources/sqlite/index'])
const ONCE = { maxDeliveries: 1 }

/** A service on one SQLite file. Each deploy stops the version before it. */
function service() {
  const path = freshPath()
  let stop = async () => {}
  onTestFinished(() => stop())
  return async function deploy(library: Library, work: Work) {
    await stop()
    const backend = library.sqliteBackend(path)
    const quiet = { backend, onWarning() {} }
    const imports = new library.Task('imports', { ...quiet, ...ONCE })
    const order = new library.Workflow('order', quiet)
    const shutdown = new AbortController()
    const options = { signal: shutdown.signal, onFailure() {} }
    const working = order.work((run) => work(run, imports), options)
    stop = async () => {
      shutdown.abort()
      await working.then(() => backend.close())
    }
    await order.start(null, { id: 'r' })
    const reach = (step: string) =>
      until(`${step} is open`, async () => (await order.status('r'))?.steps.some(({ name }) => name === step))
    return { order, imports, reach }
  }
}

describe('a run that has failed under the last release', () => {
  it.each([
    ['the option of the step', { afterRetry: 'repeat' }, {}],
    ['a name in the retry', {}, { repeat: ['record'] }],
  ] as const)('repeats its finally by %s, and goes on after a rollback', async (_, ofStep, ofRetry) => {
    const [deploy, rows] = [service(), [] as string[]]
    await (await deploy(LAST, shipping(rows))).order.outcome('r')
    const today = await deploy(TODAY, shipping(rows, ofStep))
    await today.order.retry('r', ofRetry).then(() => today.reach('go'))
    const { order } = await deploy(LAST, shipping(rows))
    await order.send('r', 'go')
    expect([await order.outcome('r'), rows]).toEqual([{ state: 'done' }, ALL_ROWS])
  })
})

describe('with the last release', () => {
  it('a retry that the release has refused goes on with a name', async () => {
    const [deploy, rows] = [service(), [] as string[]]
    const old = (await deploy(LAST, shipping(rows))).order
    await old.outcome('r').then(() => old.retry('r'))
    expect(await old.outcome('r')).toMatchObject({ reason: expect.stringContaining('cannot go on after its retry') })
    const { order } = await deploy(TODAY, shipping(rows))
    await order.retry('r', { repeat: ['record'] }).then(() => order.send('r', 'go'))
    expect([await order.outcome('r'), rows]).toEqual([{ state: 'done' }, ALL_ROWS])
  })

  it('a late value that the release has stored is refused, and the right one counts after a rollback', async () => {
    const deploy = service()
    const old = await deploy(LAST, billing())
    await old.reach('go')
    expect(await old.order.send('r', 'approval', 'late')).toBe('sent')
    await until('the run has the value', async () => (await old.order.status('r'))?.unusedValues.length === 1)
    const today = await deploy(TODAY, billing({ whenLate: 'refuse' }))
    await today.order.send('r', 'go').then(() => today.reach('approval#2'))
    const { order } = await deploy(LAST, billing())
    await order.send('r', 'approval', 'in time')
    expect(await order.outcome('r')).toEqual({ state: 'done', result: 'in time' })
    expect((await order.status('r'))?.unusedValues).toContain('approval')
  })

  it("the release's worker goes on at the cursor that today's retry has kept", async () => {
    const deploy = service()
    const importing: Work = (run, imports) => run.step('import', imports, null)
    const today = await deploy(TODAY, importing)
    const first = await today.imports.receive()
    first?.advance(500)
    await first?.fail(new Error('down'))
    await today.order.outcome('r').then(() => today.order.retry('r'))
    await until('the job is back', async () => (await today.imports.stats()).ready === 1)
    const { order, imports } = await deploy(LAST, importing)
    const second = await imports.receive()
    await second?.ack(second.cursor)
    expect(await order.outcome('r')).toEqual({ state: 'done', result: 500 })
  })
})
