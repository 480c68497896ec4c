/** The numbers of runs on the first screen, and what they cost the store. */
import { type Backend, BackendError } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { entryDueAtOf, entryId } from '../../../src/workflow/listing/run-index.ts'
import type { RunRecord } from '../../../src/workflow/stored/record.ts'
import { watchMemory } from '../../support/http/monitor/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { until } from '../../support/wait.ts'

const NONE = { queued: 0, running: 0, done: 0, failed: 0, cancelled: 0 }

/** Starts a run for each id, and works until none can go on. The id says what the run does. */
async function play(backend: Backend, ids: readonly string[]): Promise<Workflow> {
  const workflow = new Workflow('order', { backend, onWarning: () => {} })
  for (const id of ids) await workflow.start(id, { id })
  const stop = new AbortController()
  const working = workflow.work(
    async (run) => {
      if (run.id.startsWith('fail')) throw new Error('no stock')
      if (run.id.startsWith('wait')) await run.waitFor('approval')
    },
    { signal: stop.signal },
  )
  const driver = backend.open('@workflow/order', { close: async () => {} })
  await until('the runs rest', async () => {
    const { ready, claimed } = await driver.stats()
    return ready + claimed === 0
  })
  stop.abort()
  await working
  return workflow
}

function watchRuns() {
  const rig = watchMemory()
  const tallyOf = async () => (await rig.monitor.overview()).workflows[0]?.runs
  /** The tally reads only the index. So its entries stand for runs that have ended, which would take long to play. */
  const addDone = async (name: string, count: number) => {
    const worker = await rig.make(`@workflow/${name}`)
    const now = rig.scheduler.now()
    const delayMs = entryDueAtOf({ state: 'done', endedAt: now, steps: [] } as RunRecord) - now
    const entries = Array.from({ length: count }, () => message({ id: entryId(crypto.randomUUID()), delayMs }))
    await worker.driver.enqueue(entries, worker.token())
  }
  return { ...rig, tallyOf, addDone }
}

describe('the runs in the overview', () => {
  it('are counted by their states, also one that no worker has begun', async () => {
    const { store, tallyOf, scheduler, pass } = watchRuns()
    const workflow = await play(store, ['done-1', 'done-2', 'fail', 'wait-1', 'wait-2'])
    await workflow.cancel('wait-2')
    await play(store, [])
    await workflow.start(0, { id: 'new' })
    const counts = { ...NONE, running: 2, done: 2, failed: 1, cancelled: 1 }
    expect(await tallyOf()).toEqual({ counts, atLeast: [], lastAt: scheduler.now() })

    pass(2_000)
    await play(store, [])
    expect(await tallyOf()).toEqual({
      counts: { ...counts, running: 1, done: 3 },
      atLeast: [],
      lastAt: scheduler.now(),
    })
  })

  it('count as queued while they wait for their turn', async () => {
    const { store, tallyOf } = watchRuns()
    await new Workflow('order', { backend: store }).configure({ limits: { maxRunning: 1 } })
    await play(store, ['wait-1', 'wait-2', 'wait-3'])
    expect(await tallyOf()).toMatchObject({ counts: { ...NONE, running: 1, queued: 2 } })
  })

  it('cost the same reads with 2,000 runs as with 4,000', async () => {
    const readsWith = async (count: number) => {
      const { addDone, tallyOf, backend } = watchRuns()
      await addDone('order', count)
      expect(await tallyOf()).toMatchObject({ counts: { ...NONE, done: 1_000 }, atLeast: ['done'] })
      return backend.calls.length
    }
    expect(await readsWith(4_000)).toBe(await readsWith(2_000))
  })

  it('are not listed again while no run changes, nor at each poll in a large workflow', async () => {
    const { addDone, tallyOf, countOf, pass } = watchRuns()
    await addDone('order', 900)
    await tallyOf()
    const lists = countOf('list')
    pass(4_000)
    await tallyOf()
    await addDone('order', 1)
    pass(2_000)
    expect([(await tallyOf())?.counts.done, countOf('list')]).toEqual([900, lists])
    pass(2_000)
    expect((await tallyOf())?.counts.done).toBe(901)
  })

  it('are absent while they cannot be read, because old numbers would look live', async () => {
    const { addDone, tallyOf, backend, pass } = watchRuns()
    await addDone('order', 1)
    await tallyOf()
    backend.inject({ verb: 'stats', kind: 'fail-request', error: new BackendError('damaged') })
    pass(2_000)
    expect(await tallyOf()).toBeUndefined()
    pass(2_000)
    expect((await tallyOf())?.counts.done).toBe(1)
  })
})
