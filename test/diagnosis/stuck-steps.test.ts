/** The record of a run shows only that a `run.step` is open. What holds the step up stands in another queue. */
import { BackendUnavailableError, Outage, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { groupFailedRuns } from '../../src/diagnosis/failed-runs.js'
import { onRuns } from '../../src/diagnosis/open.js'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.js'
import { onFakeClock, pass } from '../support/fake-clock.js'
import { all, DAY, on, range, wait } from '../support/workflow/world.js'

aroundEach(onFakeClock)

const bug = () => Promise.reject(new TypeError("Cannot read properties of undefined (reading 'ship')"))
const down = () => Promise.reject(new Outage('no database'))

/** Starts runs that send one message each. `handler` serves those messages. */
async function stuck(world, handler, { runs = 5, isChild = false } = {}) {
  const options = { ...world.quiet, handleSignals: false }
  const task = world.task(undefined, { maxDeliveries: 25, onWarning() {} })
  if (handler) void task.runWorker(handler, options)
  const ship = (run) => run.step('ship', task, null)
  const child = isChild && world.flow(ship)
  const flow = world.flow(undefined, { checkMs: 60_000 })
  world.deploy(flow, (run, input) => {
    run.undo('refund', () => {})
    if (input === 'sleep') return run.sleep('nap', DAY)
    return child ? run.step('pack', child, null) : ship(run)
  })
  for (const n of range(runs)) await flow.start(null, { id: `r${n}` })
  return { flow, task, findings: () => diagnoseWorkflow(world.backend, flow.name) }
}

describe.each([
  ['a message', false],
  ['a child run', true],
])('runs whose step waits for %s', (_, isChild) => {
  it.each([
    ['a bug', bug, /^5 runs wait for a fix\. .*TypeError/, { isBug: true }],
    ['an outage', down, /^5 runs wait out an outage\. .*no database/, {}],
  ])('show %s in the findings, the listing and the status, for as long as it lasts', (_, handler, sentence, outage) =>
    on(memoryBackend(), async (world) => {
      const { flow, findings } = await stuck(world, handler, { isChild })
      for (const _ of range(12)) {
        await pass(7_000)
        expect(await findings()).toMatchObject([{ code: 'failing', sentence: expect.stringMatching(sentence) }])
      }
      expect(await all(flow.list({ outage: true }))).toMatchObject(range(5).map(() => ({ outage })))
      expect(await all(flow.list({ outage: true, limit: 2 }))).toHaveLength(2)
      expect((await flow.status('r0')).outage).toMatchObject({ step: isChild ? 'pack' : 'ship', ...outage })
    }),
  )

  it('show a missing worker, which is no outage', () =>
    on(memoryBackend(), async (world) => {
      const { flow, task, findings } = await stuck(world, undefined, { isChild })
      await pass(61_000)
      const remedy = { text: `Start a worker for queue "${task.name}".` }
      expect(await findings()).toMatchObject([{ code: 'no-consumer', severity: 'alarm', remedy }])
      expect(await all(flow.list({ outage: true }))).toEqual([])
    }))
})

it('lists the runs whose messages no worker has tried, because the outage holds it back', () =>
  on(memoryBackend(), async (world) => {
    const { flow } = await stuck(world, down, { runs: 60 })
    await pass(20_000)
    expect(await all(flow.list({ outage: true }))).toHaveLength(60)
  }))

it('shows steps that keep failing, and steps behind a pause', () =>
  on(memoryBackend(), async (world) => {
    const { task, findings } = await stuck(world, () => Promise.reject(new Error('no stock')))
    await pass(1_000)
    expect(await findings()).toMatchObject([{ sentence: expect.stringMatching(/^5 runs wait for a retry.*no stock/) }])
    await task.pause()
    await pass(60_000)
    expect(await findings()).toContainEqual(expect.objectContaining({ code: 'stuck' }))
  }))

it('finds no trouble in steps that wait behind a slow worker, or after an outage', () =>
  on(memoryBackend(), async (world) => {
    let isDown = true
    const { flow, findings } = await stuck(world, () => (isDown ? down() : wait(20_000)), { runs: 1 })
    await pass(5_000)
    isDown = false
    await flow.outcome('r0')
    for (const _ of range(40)) await flow.start(null)
    await pass(15_000)
    expect(await findings()).toEqual([])
  }))

it('finds a stuck step between many runs that sleep', () =>
  on(memoryBackend(), async (world) => {
    const { flow, findings } = await stuck(world, undefined, { runs: 0 })
    for (const n of range(201)) await flow.start(n === 100 ? null : 'sleep').then(() => pass(1))
    expect(await findings()).toEqual([])
    await pass(10_000)
    expect(await findings()).toMatchObject([{ code: 'no-consumer' }])
  }))

describe('a diagnosis says what it has not read:', () => {
  it('a part of many busy runs', () =>
    on(memoryBackend(), async (world) => {
      const { findings } = await stuck(world, () => wait(DAY), { runs: 150 })
      await pass(1_000)
      expect(await findings()).toMatchObject([{ code: 'unchecked', severity: 'note' }])
    }))

  it('the queue of a step that its user may not read, which fails no status', () =>
    on(memoryBackend(), async (world) => {
      const { flow, task } = await stuck(world, down)
      await pass(1_000)
      const refuse = () => Promise.reject(new Error('NOPERM'))
      const open = (name, owner) =>
        Object.assign(world.backend.open(name, owner), name === task.name && { inspect: refuse })
      const backend = new Proxy(world.backend, {
        get: (store, field) => (field === 'open' ? open : (store[field]?.bind?.(store) ?? store[field])),
      })
      expect(await diagnoseWorkflow(backend, flow.name)).toMatchObject([
        { code: 'unchecked', severity: 'warning', sentence: expect.stringContaining('NOPERM') },
      ])
      expect(await new Workflow(flow.name, { backend }).status('r0')).toMatchObject({ state: 'running' })
    }))

  it('the space of a store that does not answer', async () => {
    const space = () => Promise.reject(new BackendUnavailableError('no answer'))
    const queue = new Queue('q', { backend: Object.assign(memoryBackend(), { space }) })
    expect(await queue.diagnose()).toMatchObject([{ code: 'unchecked', isOfStore: true }])
  })
})

it('failed runs form one group whatever their steps are called, and the error of one step still chooses its runs', () =>
  on(memoryBackend(), async ({ backend, flow }) => {
    const order = flow((run, name) => run.do(name, () => Promise.reject(new Error('no card')), { maxDeliveries: 1 }))
    for (const id of ['charge acme', 'charge bolt']) await order.start(id, { id }).then(() => order.outcome(id))
    const groups = (error?: string) =>
      onRuns(backend, order.name, (reader) => groupFailedRuns(reader, { error, show: String }))
    expect((await groups()).groups).toMatchObject([{ error: 'StepError: step "#" failed: Error: no card', count: 2 }])
    expect((await groups((await order.outcome('charge acme')).reason)).groups).toMatchObject([
      { id: 'charge acme', count: 1 },
    ])
  }))
