/** A worker of the last release shares bounded maps with today's workers. */
import * as today from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { range } from '../../../support/workflow/world.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const old = await importFrom(NEWEST, ['workflow/index', ...WORKFLOW_KINDS.map((kind) => `sources/${kind}/index`)])

/** They fill several batches of a bounded map. */
const ROWS = range(30).map((n) => `${n}`.padEnd(1_000))

function open({ Task, Workflow }, backend, queueOptions = {}) {
  const rows = new Task('rows', { backend, retention: { maxOutcomes: 0 }, ...queueOptions })
  const imports = new Workflow('imports', { backend, checkMs: 200 })
  /** Starts a worker, and returns the function that stops it. */
  function deploy(options?: object) {
    const stop = new AbortController()
    const working = imports.work((run) => run.map('rows', rows, ROWS, options), { signal: stop.signal })
    return () => Promise.all([working, stop.abort()])
  }
  return { rows, imports, deploy }
}

/** Handles so many rows, and resolves to their keys. */
async function save(rows, count: number): Promise<unknown[]> {
  const keys: unknown[] = []
  while (keys.length < count) {
    const delivery = await rows.receive()
    keys.push(delivery.key)
    await delivery.ack(Number(delivery.payload))
  }
  return keys
}

describe.each(WORKFLOW_KINDS)('on %s', (kind) => {
  function both(queueOptions?: object) {
    const store = empty(kind)
    const backend = old[`${kind}Backend`](store.url)
    onTestFinished(() => backend.close())
    return { before: open(old, backend, queueOptions), now: open(today, store.backend(), queueOptions) }
  }

  async function expectEachOnce({ rows, imports }): Promise<void> {
    expect(await imports.outcome('r')).toEqual({ state: 'done', result: range(ROWS.length) })
    expect(await rows.stats()).toMatchObject({ enqueuedTotal: ROWS.length, ready: 0 })
  }

  it('after a rollback in the middle of a batch, the last release sends the rest of a bounded map', async () => {
    const { before, now } = both()
    const stop = now.deploy({ concurrency: 3 })
    await now.imports.start(null, { id: 'r', key: 'anna' })
    await save(now.rows, 2)
    await until('two more are sent', async () => (await now.rows.size()) === 3).then(stop)
    const stopOld = before.deploy({ concurrency: 3 })
    expect(new Set(await save(now.rows, ROWS.length - 2))).toEqual(new Set(['anna']))
    await expectEachOnce(now).finally(stopOld)
  })

  it('after a second deploy, a cancel also reaches the inputs that the last release has sent', async () => {
    const { before, now } = both()
    const stop = now.deploy({ concurrency: 3 })
    await now.imports.start(null, { id: 'r' })
    await until('the first are sent', async () => (await now.rows.size()) === 3).then(stop)
    const stopOld = before.deploy({ concurrency: 3 })
    await save(now.rows, 2)
    await until('two more are sent', async () => (await now.rows.size()) === 3).then(stopOld)
    await now.imports.cancel('r')
    const stopAgain = now.deploy({ concurrency: 3 })
    expect((await now.imports.outcome('r').finally(stopAgain)).state).toBe('cancelled')
    expect(await now.rows.size()).toBe(0)
  })

  it('a map that the last release has begun keeps its messages, also those that wait for room', async () => {
    const { before, now } = both({ limits: { maxLength: 10 } })
    const stopOld = before.deploy()
    await before.imports.start(null, { id: 'r', key: 'anna' })
    await until('the first are sent', async () => (await now.rows.size()) > 0).then(stopOld)
    const stop = now.deploy({ concurrency: 3 })
    expect(new Set(await save(now.rows, ROWS.length))).toEqual(new Set(['anna']))
    await expectEachOnce(now).finally(stop)
  })
})
