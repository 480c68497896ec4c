/** Today's options for retries, outages and late values hold for the runs of a release, and that release can end today's runs. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as sqlite from 'millrace/sqlite'
import * as workflow from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { WITH_CLOSURES, WITH_MARKS, WITH_TURNS } from '../../../support/releases/versions.js'
import { freshPath } from '../../../support/sources/sqlite/rig.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { until } from '../../../support/wait.js'
import { all } from '../../../support/workflow/world.js'
import { codeOf } from './process.js'

ignoreStalls()

type Library = typeof workflow & typeof sqlite
type Work = (run: workflow.Run, imports: workflow.Task) => Promise<unknown>

const TODAY: Library = { ...workflow, ...sqlite }
const ONCE = { maxDeliveries: 1 }

async function load(release: string): Promise<Library> {
  const entries = ['workflow/index.js', 'sources/sqlite/index.js']
  const urls = entries.map((entry) => pathToFileURL(join(codeOf(release), entry)).href)
  return Object.assign({}, ...(await Promise.all(urls.map((url) => import(url)))))
}

/** A service on one SQLite file. Each deploy stops the version before it. */
function service(path = freshPath()) {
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

/** Ships three parcels. The second fails once, and the run then waits before the third. */
function shipping(rows: string[], options?: workflow.DoOptions): Work {
  return async (run) => {
    for (const parcel of 'abc') {
      let status = 'failed'
      if (parcel === 'c') await run.waitFor('go')
      try {
        await run.do('ship', () => (parcel === 'b' && !rows.includes('b failed') ? JSON.parse('{') : null), ONCE)
        status = 'shipped'
      } finally {
        await run.do('record', () => rows.push(`${parcel} ${status}`), options)
      }
    }
  }
}

/** The first approval times out. Returns the answer for the second invoice. */
function billing(options?: workflow.WaitForOptions): Work {
  return async (run) => {
    await run.waitFor('approval', { timeoutMs: 0, ...options }).catch(() => {})
    await run.waitFor('go')
    return run.waitFor('approval', options)
  }
}

const ALL_ROWS = ['a shipped', 'b failed', 'b shipped', 'c shipped']

describe.each(WITH_CLOSURES)('a run that has failed under %s', (release) => {
  it.each([
    ['the option of the step', { afterRetry: 'repeat' }, {}],
    ['a name in the retry', {}, { repeat: ['record'] }],
  ] as const)('repeats its finally by %s, and goes on after a rollback', async (_, ofStep, ofRetry) => {
    const [deploy, old, rows] = [service(), await load(release), [] as string[]]
    await (await deploy(old, shipping(rows))).order.outcome('r')
    const today = await deploy(TODAY, shipping(rows, ofStep))
    await today.order.retry('r', ofRetry).then(() => today.reach('go'))
    const { order } = await deploy(old, shipping(rows))
    await order.send('r', 'go')
    expect([await order.outcome('r'), rows]).toEqual([{ state: 'done' }, ALL_ROWS])
  })
})

describe.each(WITH_TURNS)('with %s', (release) => {
  it('a retry that the release has refused goes on with a name', async () => {
    const [deploy, rows] = [service(), [] as string[]]
    const old = (await deploy(await load(release), shipping(rows))).order
    await old.outcome('r').then(() => old.retry('r'))
    expect(await old.outcome('r')).toMatchObject({ reason: expect.stringContaining('cannot go on after its retry') })
    const { order } = await deploy(TODAY, shipping(rows))
    await order.retry('r', { repeat: ['record'] }).then(() => order.send('r', 'go'))
    expect([await order.outcome('r'), rows]).toEqual([{ state: 'done' }, ALL_ROWS])
  })

  it('a late value that the release has stored is refused, and the right one counts after a rollback', async () => {
    const [deploy, library] = [service(), await load(release)]
    const old = await deploy(library, billing())
    await old.reach('go')
    expect(await old.order.send('r', 'approval', 'late')).toBe('sent')
    await until('the run has the value', async () => (await old.order.status('r'))?.unusedValues.length === 1)
    const today = await deploy(TODAY, billing({ whenLate: 'refuse' }))
    await today.order.send('r', 'go').then(() => today.reach('approval#2'))
    const { order } = await deploy(library, billing())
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
    const { order, imports } = await deploy(await load(release), importing)
    const second = await imports.receive()
    await second?.ack(second.cursor)
    expect(await order.outcome('r')).toEqual({ state: 'done', result: 500 })
  })
})

describe(`a worker of version 0.10.0`, () => {
  const [release = ''] = WITH_MARKS
  const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
  const saving =
    (isDown: boolean, options?: workflow.DoOptions): Work =>
    (run) =>
      run.do('save', ({ attempt }) => (isDown ? Promise.reject(refused) : attempt), options)

  /** Leaves a run in an outage, behind a pause. `operator` is today's code without a worker. */
  async function pausedInOutage() {
    const path = freshPath()
    const deploy = service(path)
    const operator = new workflow.Workflow('order', { backend: sqlite.sqliteBackend(path) })
    onTestFinished(async () => void (await operator.close()))
    await deploy(TODAY, saving(true, { outlastOutages: true }))
    await until('the run waits', async () => (await operator.status('r'))?.outage)
    await operator.pause().then(() => operator.retry('r'))
    return { deploy, operator }
  }

  it('obeys a pause, and ends a run that has waited out an outage', async () => {
    const { deploy, operator } = await pausedInOutage()
    const { order } = await deploy(await load(release), saving(false))
    expect(await order.outcome('r', { timeoutMs: 1_200 })).toEqual({ state: 'pending' })
    await operator.resume()
    expect(await order.outcome('r')).toEqual({ state: 'done', result: 1 })
    expect(await all(order.list())).toMatchObject([{ id: 'r' }])
  })

  it('counts an attempt in an outage, and the run then shows as an ordinary retry', async () => {
    const { deploy, operator } = await pausedInOutage()
    const { order } = await deploy(await load(release), saving(true, { retry: () => 3_600_000 }))
    await operator.resume()
    await until('the attempt has counted', async () => !(await operator.status('r'))?.outage)
    expect((await operator.status('r'))?.steps).toMatchObject([{ attempts: 1 }])
    expect([await all(operator.list({ outage: true })), await all(order.list())]).toMatchObject([[], [{ id: 'r' }]])
  })
})
