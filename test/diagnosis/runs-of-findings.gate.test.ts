/** A finding that counts runs has the filter that lists exactly those, for a program and for the dashboard. */
import { NonRetryableError, Outage } from 'millrace'
import { dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { aroundEach, expect, it } from 'vitest'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { all, DAY, on, range, wait } from '../support/workflow/world.ts'

aroundEach(onFakeClock)

const MINUTE = 60_000
const failWith = (error) => () => Promise.reject(error)
const LATER = { retry: { baseMs: DAY, maxMs: DAY } }

function serving({ task, quiet }, handler, concurrency = 8) {
  const queue = task(undefined, { maxDeliveries: 25, onWarning() {} })
  if (handler) void queue.runWorker(handler, { ...quiet, ...LATER, concurrency, handleSignals: false })
  return (run) => run.step('ship', queue, null)
}

/** Each trouble makes the function of the runs that have it. */
const TROUBLES = {
  'a task without a worker': (world) => serving(world, undefined),
  'a task in an outage': (world) => serving(world, failWith(new Outage('no database'))),
  'a task that fails': (world) => serving(world, failWith(new Error('no stock'))),
  'a task that hangs': (world) => serving(world, () => wait(DAY)),
  'a task whose only slot hangs': (world) => serving(world, () => wait(DAY), 1),
  'a paused task': async ({ task }) => {
    const queue = task()
    await queue.pause()
    return (run) => run.step('ship', queue, null)
  },
  'a blocked child': (world) => {
    const child = world.flow()
    world.deploy(child, failWith(new Error('no code')), { blockWhen: () => true })
    return (run) => run.step('pack', child, null)
  },
  'a closure that fails': () => (run) => run.do('mail', failWith(new Error('no address')), LATER),
  'a closure in an outage': () => (run) => run.do('mail', failWith(new Outage('no server'))),
  'a value': () => (run) => run.waitFor('approval'),
  'a blocked function': () => failWith(new Error('block')),
  'a failure': () => failWith(new Error('declined')),
  'a failed undo': () => (run) => {
    run.undo('refund', failWith(new NonRetryableError('no card')))
    throw new Error('declined')
  },
}

async function idsOnDashboard(backend, workflow, filter) {
  const ops = dashboard({ backend, authorize: () => true })
  const url = `http://localhost/workflows/${workflow}/runs?${new URLSearchParams(filter)}`
  const { runs } = await (await ops.fetch(new Request(url))).json().finally(ops.close)
  return runs.map(({ id }) => id)
}

it.each(Object.keys(TROUBLES))('three runs with %s, behind 110 newer ones', (name) =>
  on(memoryBackend(), async (world) => {
    const troubled = await TROUBLES[name](world)
    const flow = world.flow(undefined, { checkMs: MINUTE, onWarning() {} })
    const work = (run, isTroubled) => (isTroubled ? troubled(run) : run.sleep('nap', 30 * MINUTE))
    const options = { ...world.quiet, handleSignals: false, blockWhen: ({ message }) => message === 'block' }
    void flow.runWorker(work, options)
    for (const n of range(113)) await flow.start(n < 3, { id: `r${n}` }).then(() => pass(1))
    await pass(6 * MINUTE)

    const findings = await diagnoseWorkflow(world.backend, flow.name)
    expect(findings).not.toEqual([])
    for (const { sentence, runs } of findings) {
      expect(sentence).toMatch(/^(At least )?3 runs /)
      expect((await all(flow.list(runs))).map(({ id }) => id)).toEqual(['r2', 'r1', 'r0'])
      expect(await idsOnDashboard(world.backend, flow.name, runs)).toEqual(['r2', 'r1', 'r0'])
    }
  }),
)

it('two queues without a worker give two findings, each with its own runs, and one filter lists all', () =>
  on(memoryBackend(), async (world) => {
    const steps = [serving(world, undefined), serving(world, undefined), (run) => run.waitFor('approval')]
    const flow = world.flow((run, n) => steps[n % 3](run), { checkMs: MINUTE })
    for (const n of range(6)) await flow.start(n, { id: `r${n}` }).then(() => pass(1))
    await pass(MINUTE)
    const idsOf = async (filter) => (await all(flow.list(filter))).map(({ id }) => id).join()
    const findings = await diagnoseWorkflow(world.backend, flow.name)
    expect(await Promise.all(findings.map(({ runs }) => idsOf(runs)))).toEqual(['r3,r0', 'r4,r1', 'r5,r2'])
    expect(await idsOf({ heldBy: 'any' })).toBe('r4,r3,r1,r0')
    const { heldIn } = findings[0].runs
    expect(await idsOf({ heldIn })).toBe('r3,r0')
    expect(await idsOnDashboard(world.backend, flow.name, { heldIn })).toEqual(['r3', 'r0'])
  }))

it('a workflow without a worker lists the runs that wait for one, and no run that only sleeps', () =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow()
    const stop = world.deploy(flow, (run, ms) => (ms ? run.sleep('nap', ms) : run.waitFor('approval')))
    for (const [id, ms] of Object.entries({ asleep: DAY, due: 1_000, approved: 0, unapproved: 0 }))
      await flow.start(ms, { id }).then(() => pass(1))
    await stop()
    await flow.send('approved', 'approval', true)
    await flow.start(0, { id: 'new' })
    await flow.start(0, { id: 'later', delayMs: DAY })
    await flow.start(0, { id: 'tomorrow', runAt: Date.now() + DAY })
    await pass(MINUTE)
    const [{ code, runs }] = await diagnoseWorkflow(world.backend, flow.name)
    expect(code).toBe('no-consumer')
    const waiting = ['approved', 'due', 'new']
    expect((await all(flow.list(runs))).map(({ id }) => id).sort()).toEqual(waiting)
    expect((await idsOnDashboard(world.backend, flow.name, { heldBy: 'any' })).sort()).toEqual(waiting)
  }))

it('a task whose last calls have all failed is not healthy, although it keeps no dead letter', () =>
  on(memoryBackend(), async (world) => {
    const task = world.task(undefined, { maxDeliveries: 5, onWarning() {} })
    void task.runWorker(({ payload }) => payload.total, { ...world.quiet, handleSignals: false })
    const flow = world.flow((run, order) => run.step('bill', task, order))
    await flow.start(null).then(() => pass(5 * MINUTE))
    expect(await task.diagnose()).toMatchObject([
      { code: 'failing', severity: 'note', sentence: expect.stringMatching(/last 5 attempts.*TypeError/) },
    ])
    await flow.start({ total: 1 }).then(() => pass(MINUTE))
    expect(await task.diagnose()).toEqual([])
  }))

it('the list of the runs that have failed lately leaves out older ones', () =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow(failWith(new Error('declined')))
    await flow.start(null, { id: 'old' }).then(() => pass(20 * MINUTE))
    for (const id of ['a', 'b']) await flow.start(null, { id }).then(() => pass(1))
    const [{ runs }] = await diagnoseWorkflow(world.backend, flow.name)
    expect(await all(flow.list(runs))).toMatchObject([{ id: 'b' }, { id: 'a' }])
  }))

it('the list of the runs that wait for their turn leaves out those that wait for their delay', () =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow((run) => run.sleep('nap', DAY), { limits: { maxRunning: 1 } })
    for (const id of ['placed', 'a', 'b']) await flow.start(null, { id }).then(() => pass(10))
    await flow.start(null, { id: 'later', delayMs: DAY }).then(() => pass(MINUTE))
    const [{ sentence, runs }] = await diagnoseWorkflow(world.backend, flow.name)
    expect(sentence).toMatch(/^Queued runs: 2,/)
    expect(await all(flow.list(runs))).toMatchObject([{ id: 'b' }, { id: 'a' }])
  }))

it.each([
  ['sleep', () => (run) => run.sleep('nap', 30 * MINUTE)],
  ['are at work in a task', (world) => serving(world, () => wait(DAY))],
])('a workflow with 150 runs that %s has no note', (_, workOf) =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow(workOf(world), { checkMs: MINUTE })
    for (const _ of range(150)) await flow.start(null)
    await pass(10_000)
    expect(await diagnoseWorkflow(world.backend, flow.name)).toEqual([])
  }),
)

it('a workflow with more runs than a diagnosis reads has a note that leads to the list of its troubles', () =>
  on(memoryBackend(), async (world) => {
    const flow = world.flow((run) => run.sleep('nap', 30 * MINUTE))
    for (const _ of range(1_100)) await flow.start(null)
    await pass(1_000)
    expect(await diagnoseWorkflow(world.backend, flow.name)).toMatchObject([
      { code: 'unchecked', severity: 'note', runs: { heldBy: 'any' } },
    ])
  }))
