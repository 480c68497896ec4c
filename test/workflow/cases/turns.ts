/** Limits, keys and priorities of runs. */
import { type Run, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case, DAY, range, until, untilQueued, untilStep, wait } from '../../support/workflow/world.ts'

const NO_TICKETS = { queued: 0, placed: 0 }
const ONE_FOR_EACH_KEY = { perKey: { concurrency: 1 } }

/** Starts one run for each id, with the first letter as its key. */
async function startAll(flow: Workflow<null, unknown>, ...ids: string[]): Promise<void> {
  for (const id of ids) await flow.start(null, { id, key: id.charAt(0) })
}

async function statesOf(flow: Pick<Workflow, 'outcome'>, ...ids: string[]): Promise<string[]> {
  return Promise.all(ids.map(async (id) => (await flow.outcome(id)).state))
}

export const turns: Record<string, Case> = {
  async 'keys take turns, after the runs of a better priority'({ flow, deploy, note, log }) {
    const order = flow<null, unknown>()
    await order.start(null, { id: 'late', key: 'c', priority: 1 })
    await startAll(order, 'a1', 'a2', 'a3', 'b1')
    await order.configure({ limits: { maxRunning: 1 } })
    deploy(order, (run) => run.do('work', note(run.id)))
    await order.outcome('late')
    expect(log).toEqual(['a1', 'b1', 'a2', 'a3', 'late'])
  },

  async 'a run that waits keeps its place, and a queued run says why it waits'({ flow, ticketsOf, forgetRuns }) {
    const order = flow<null, unknown>((run) => run.waitFor('go'), { ...ONE_FOR_EACH_KEY, limits: { maxRunning: 2 } })
    await startAll(order, 'r', 'r2', 'r3')
    await untilStep(order, 'go')
    const status = await untilQueued(order, 'r3', 'perKey')
    expect(status).toMatchObject({ state: 'running', key: 'r', startedAt: undefined, queued: { ahead: 1 }, steps: [] })
    await startAll(order, 'b', 'c')
    await untilQueued(order, 'c', 'maxRunning')
    await until(async () => (await all(order.list({ queued: true }))).length === 3)
    expect(await all(order.list({ state: 'running' }))).toHaveLength(5)
    expect(await ticketsOf(order)).toEqual({ queued: 3, placed: 2 })
    for (const id of ['r3', 'r2', 'c', 'r', 'b']) expect(await order.send(id, 'go', id)).toBe('sent')
    for (const id of ['r3', 'r2', 'c', 'r', 'b']) expect(await order.outcome(id)).toEqual({ state: 'done', result: id })
    expect(await ticketsOf(order)).toEqual(NO_TICKETS)
    await forgetRuns(order)
  },

  async 'a queued run takes posts, watchers and a cancel'({ flow, ticketsOf, forgetRuns }) {
    const order = flow<null, unknown>(async (run) => [await run.receive('v'), await run.receive('v')], ONE_FOR_EACH_KEY)
    await startAll(order, 'r', 'r2', 'r3')
    await untilQueued(order, 'r3', 'perKey')
    const watched = all(order.watch('r3'))
    for (const value of [1, 2]) await order.post('r3', 'v', value)
    await order.cancel('r2')
    expect(await statesOf(order, 'r2')).toEqual(['cancelled'])
    expect((await order.status('r3'))?.queued).toMatchObject({ ahead: 0 })
    await order.cancel('r')
    expect(await order.outcome('r3')).toEqual({ state: 'done', result: [1, 2] })
    expect((await watched).at(-1)).toMatchObject({ type: 'run-ended', state: 'done' })
    expect(await ticketsOf(order)).toEqual(NO_TICKETS)
    await forgetRuns(order)
  },

  async "with whenWaiting: 'free' a waiting run lets others work, and then goes on before new runs"(world) {
    const { flow, task, note, log, ticketsOf } = world
    const held = task<null, null>()
    const work = async (run: Run) => {
      if (run.id === 'r') await run.waitFor('go')
      if (run.id === 'r2') await run.step('held', held, null)
      await run.do('work', note(run.id))
    }
    const order = flow<null, unknown>(work, { ...ONE_FOR_EACH_KEY, whenWaiting: 'free' })
    await startAll(order, 'r', 'r2', 'r3')
    await until(async () => (await held.stats()).ready)
    await order.send('r', 'go')
    expect((await untilQueued(order, 'r', 'perKey')).startedAt).toBeDefined()
    void held.work(() => null, world.quiet)
    await statesOf(order, 'r', 'r2', 'r3')
    expect(log).toEqual(['r2', 'r', 'r3'])
    expect(await ticketsOf(order)).toEqual(NO_TICKETS)
  },

  async 'a restart and a retry each wait for a new turn'({ flow, note, log, ticketsOf }) {
    const work = async (run: Run, input: string | null) => {
      await run.do('work', note(`${run.id} ${input}`))
      if (run.id !== 'r') return run.waitFor('go')
      if (input === null) return run.waitFor('go').then(() => run.restart('anew'))
      return run.do('flaky', () => (log.length < 4 ? Promise.reject(new Error('down')) : 1), { maxDeliveries: 1 })
    }
    const order = flow<string | null, unknown>(work, ONE_FOR_EACH_KEY)
    await startAll(order, 'r', 'r2')
    await order.send('r', 'go')
    await untilQueued(order, 'r', 'perKey')
    await order.send('r2', 'go')
    expect(await statesOf(order, 'r')).toEqual(['failed'])
    await startAll(order, 'r3')
    await until(() => log.length === 4)
    await order.retry('r')
    await untilQueued(order, 'r', 'perKey')
    await order.send('r3', 'go')
    expect(await statesOf(order, 'r', 'r3')).toEqual(['done', 'done'])
    expect(log).toEqual(['r null', 'r2 null', 'r anew', 'r3 null'])
    expect(await ticketsOf(order)).toEqual(NO_TICKETS)
  },

  async 'a parent frees its place for the children of its own workflow, which inherit its key'({ flow, ticketsOf }) {
    let [busy, most] = [0, 0]
    const count = async () => {
      most = Math.max(most, ++busy)
      await wait(1).then(() => busy--)
    }
    const tree: Workflow<number, number> = flow<number, number>(async (run, depth) => {
      await run.do('count', count)
      const sizes = depth === 0 ? [] : await run.map('children', tree, [depth - 1, depth - 1])
      await run.do('count', count)
      return sizes.reduce((sum, size) => sum + size, 1)
    }, ONE_FOR_EACH_KEY)
    await tree.start(2, { id: 'r', key: 'a' })
    expect(await tree.outcome('r')).toEqual({ state: 'done', result: 7 })
    expect((await all(tree.list())).map(({ key }) => key)).toEqual(Array(7).fill('a'))
    expect([most, await ticketsOf(tree)]).toEqual([1, NO_TICKETS])
  },

  async 'two workflows whose runs wait for children in each other go on'({ flow, statsOf, ticketsOf }) {
    const callerOf = (other: () => Workflow<boolean, unknown>) => async (run: Run, isParent: boolean) =>
      isParent && run.waitFor('go').then(() => run.step('child', other(), false))
    const limits = { maxRunning: 1 }
    const left: Workflow<boolean, unknown> = flow(
      callerOf(() => right),
      { limits },
    )
    const right: Workflow<boolean, unknown> = flow(
      callerOf(() => left),
      { limits },
    )
    for (const each of [left, right]) await each.start(true, { id: 'r' }).then(() => untilStep(each, 'go'))
    for (const each of [left, right]) await each.send('r', 'go')
    for (const each of [left, right]) expect(await statesOf(each, 'r')).toEqual(['done'])
    // A further activation frees the place of a run that has ended.
    for (const each of [left, right])
      await until(() => statsOf(each).then(({ ready, claimed }) => ready + claimed === 0))
    expect([await ticketsOf(left), await ticketsOf(right)]).toEqual([NO_TICKETS, NO_TICKETS])
  },

  async 'a rate holds runs back, and configure lifts it from another object'({ flow, backend }) {
    const order = flow<null, unknown>(async () => null, { rate: { limit: 2, perMs: DAY, perKey: true } })
    await startAll(order, 'a1', 'a2', 'a3', 'b1')
    await statesOf(order, 'a1', 'a2', 'b1')
    const { queued } = await untilQueued(order, 'a3', 'rate')
    expect(Number(queued?.until) - Number((await order.status('a1'))?.endedAt)).toBeGreaterThan(DAY / 2)
    await new Workflow(order.name, { backend }).configure({ rate: null })
    expect(await statesOf(order, 'a3')).toEqual(['done'])
  },

  async 'the first limit reaches a worker that is at work, and a producer that does not know it'(world) {
    const { flow, deploy, backend, statsOf, ticketsOf } = world
    const order = flow<null, unknown>()
    const stop = deploy(order, (run) => run.waitFor('go'))
    const producer = new Workflow(order.name, { backend })
    await producer.start(null, { id: 'r' })
    await untilStep(order, 'go')
    const { forwardedTotal } = await statsOf(order)
    await new Workflow(order.name, { backend }).configure({ limits: { maxRunning: 1 } })
    await until(async () => (await statsOf(order)).forwardedTotal > forwardedTotal)
    for (const n of range(2)) await producer.start(null, { id: `r${n}` })
    await untilQueued(producer, 'r1', 'maxRunning')
    expect(await ticketsOf(order)).toEqual({ queued: 1, placed: 1 })
    await stop()
    await order.remove({ force: true })
    expect((await backend.queues()).filter((name) => name.endsWith(order.name))).toEqual([])
  },
}
