/** The record of a run shows only that a `run.step` is open. What holds the step up stands in another queue. */
import { BackendUnavailableError, Outage, Queue, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { COPY_MARK } from '../../src/contract/reserved/copy-mark.ts'
import { REPORTS } from '../../src/contract/reserved/names.ts'
import { groupFailedRuns } from '../../src/diagnosis/failed-runs.ts'
import { onRuns } from '../../src/diagnosis/open.ts'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { all, DAY, on, range, wait } from '../support/workflow/world.ts'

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

it('notes handlers that hang, unless they report progress', () =>
  on(memoryBackend(), async (world) => {
    const hung = await stuck(world, () => wait(DAY))
    const slow = await stuck(world, ({ progress }) =>
      wait(1)
        .then(() => progress(1))
        .then(() => wait(DAY)),
    )
    await pass(50_000)
    expect(await hung.findings()).toEqual([])
    await pass(300_000)
    expect(await hung.findings()).toMatchObject([
      { code: 'stuck', severity: 'note', sentence: expect.stringMatching(/"ship" of run "r0" .* without progress/) },
    ])
    expect(await slow.findings()).toEqual([])
  }))

describe('runs behind handlers that hang', () => {
  async function heldAfterTwoMinutes(world, concurrency: number, handler, settings = {}) {
    const task = world.task(undefined, settings)
    void task.work(handler, { ...world.quiet, concurrency })
    const flow = world.flow((run, n) => run.step('ship', task, n), { checkMs: 60_000 })
    for (const n of range(40)) await flow.start(n)
    await pass(120_000)
    return (await all(flow.list({ heldBy: 'long-call' }))).length
  }

  it.each([
    ['30 slots', 30, {}],
    ['a maxClaimed', 8, { limits: { maxClaimed: 2 } }],
  ])('are all held up if those handlers fill %s', (_, concurrency, settings) =>
    on(memoryBackend(), async (world) => {
      expect(await heldAfterTwoMinutes(world, concurrency, () => wait(DAY), settings)).toBe(40)
    }),
  )

  it.each([
    ['another slot still works', ({ payload }) => wait(payload === 0 ? DAY : 20_000), {}],
    ['they wait for a rate', () => wait(DAY), { rate: { limit: 1, perMs: DAY } }],
  ])('are not held up if %s', (_, handler, settings) =>
    on(memoryBackend(), async (world) => {
      expect(await heldAfterTwoMinutes(world, 2, handler, settings)).toBe(1)
    }),
  )
})

describe('closures', () => {
  async function running(world, work, runs = 5) {
    const flow = world.flow()
    world.deploy(flow, work)
    for (const n of range(runs)) await flow.start(null, { id: `r${n}` })
    return () => diagnoseWorkflow(world.backend, flow.name)
  }

  it('that all fail are a warning for as long as they fail', () =>
    on(memoryBackend(), async (world) => {
      const fail = () => wait(3_000).then(() => Promise.reject(new Error('wrong password')))
      const findings = await running(world, (run) => run.do('mail', fail, { maxDeliveries: 100, retry: () => 2_000 }))
      const sentence = expect.stringMatching(/^5 runs wait for a retry\. Step "mail" .*wrong password/)
      await pass(4_000)
      for (const _ of range(12)) {
        await pass(1_300)
        expect(await findings()).toMatchObject([{ code: 'failing', severity: 'warning', sentence }])
      }
    }))

  it('that hang are a note', () =>
    on(memoryBackend(), async (world) => {
      const findings = await running(world, (run) => run.do('mail', () => wait(DAY)))
      await pass(240_000)
      expect(await findings()).toEqual([])
      await pass(70_000)
      expect(await findings()).toMatchObject([{ code: 'stuck', severity: 'note' }])
    }))

  it('are healthy while they are slow, poll with a RetryAfter, or fail only once', () =>
    on(memoryBackend(), async (world) => {
      const once = ({ attempt }) => (attempt === 1 ? Promise.reject(new Error('busy')) : wait(20_000))
      const workflows = [
        await running(world, async (run) => {
          for (const _ of range(30)) await run.do('page', () => wait(20_000))
        }),
        await running(world, (run) => run.do('poll', () => Promise.reject(new RetryAfter(5_000)))),
        await running(world, (run) => run.do('mail', once), 2),
      ]
      for (const _ of range(30)) {
        await pass(13_000)
        for (const findings of workflows) expect(await findings()).toEqual([])
      }
    }))
})

it('finds a stuck step between many runs that sleep', () =>
  on(memoryBackend(), async (world) => {
    const { flow, findings } = await stuck(world, undefined, { runs: 0 })
    for (const n of range(201)) await flow.start(n === 100 ? null : 'sleep').then(() => pass(1))
    expect(await findings()).toEqual([])
    await pass(10_000)
    expect(await findings()).toMatchObject([{ code: 'no-consumer' }])
  }))

describe('a diagnosis says what it has not read:', () => {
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

  it.each([
    ['the reports of workers', `${REPORTS}q`, 'list'],
    ['the mark of a copy', COPY_MARK, 'exportQueue'],
  ])('%s, beside the other findings', async (_, refused, verb) => {
    const backend = memoryBackend()
    const open = backend.open.bind(backend)
    const refusal = { [verb]: () => Promise.reject(new Error('NOPERM')) }
    backend.open = (name, owner) => Object.assign(open(name, owner), name === refused && refusal)
    await using queue = new Queue('q', { backend })
    await queue.enqueue(1, { delayMs: DAY })
    await queue.pause()
    expect(await queue.diagnose()).toMatchObject([
      { code: 'unchecked', severity: 'warning', sentence: expect.stringContaining('NOPERM') },
      { code: 'paused' },
    ])
  })

  it.each([
    ['does not answer', new BackendUnavailableError('no answer')],
    ['refuses to show it', new Error('invalid size')],
  ])('the space of a store that %s', async (_, error) => {
    const space = () => Promise.reject(error)
    const queue = new Queue('q', { backend: Object.assign(memoryBackend(), { space }) })
    expect(await queue.diagnose()).toMatchObject([{ code: 'unchecked', isOfStore: true }])
  })
})

it('a group of failed child runs names the parent of its newest one, because only a parent can be retried', () =>
  on(memoryBackend(), async ({ backend, flow }) => {
    const pack = flow(() => Promise.reject(new Error('no box')))
    const order = flow((run) => run.step('pack', pack, null))
    for (const id of ['a', 'b']) await order.start(null, { id }).then(() => order.outcome(id).then(() => pass(1)))
    const { groups } = await onRuns(backend, pack.name, (reader) => groupFailedRuns(reader, { show: String }))
    expect(groups).toMatchObject([{ count: 2, retryable: 0, parent: { workflow: order.name, id: 'b' } }])
  }))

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
