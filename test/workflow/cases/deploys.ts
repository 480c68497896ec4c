import type { Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { type Case, until, untilStep, type World, wait } from '../../support/workflow/world.ts'

/** Leaves the run `r` blocked: the new code has renamed its first step. */
async function afterRename({ task, noting, flow, deploy }: World) {
  const [gate, idle, note, order] = [task<null, unknown>(), task<null, null>(), noting(), flow<null, string>()]
  const version = (first: string) => async (run: Run) => {
    run.undo('known', note, 'undo known')
    run.undo(`undo ${first}`, note, `undo ${first}`)
    void run.step('idle', idle, null)
    await run.step(first, gate, null)
    return run.step('b', note, 'b')
  }
  const stopOld = deploy(order, version('old'))
  await order.start(null, { id: 'r' })
  const delivery = await gate.receive()
  await stopOld()
  const stopNew = deploy(order, version('new'))
  await delivery?.ack()
  const blocked = await until(async () => (await order.status('r'))?.blocked)
  return { order, gate, idle, blocked, stopNew, version }
}

export const deploys: Record<string, Case> = {
  async 'a version that lacks a step holds the run until the old one is back'(world) {
    const { order, gate, blocked, stopNew, version } = await afterRename(world)
    await until(() => world.failures.length > 1)
    expect(blocked.error).toContain('has begun step "old"')
    expect(world.failures[0]).toMatchObject({
      id: 'r',
      next: 'retry',
      error: { message: expect.stringContaining('"old"') },
    })
    expect([(await gate.stats()).enqueuedTotal, world.log]).toEqual([1, []])
    await stopNew()
    world.deploy(order, version('old'))
    expect(await order.outcome('r')).toEqual({ state: 'done', result: 'b' })
    expect((await order.status('r'))?.blocked).toBeUndefined()
  },

  async 'a run that waits for its old code can be cancelled, and names the undos that it has lost'(world) {
    const { order, idle } = await afterRename(world)
    await order.cancel('r')
    expect((await order.outcome('r')).state).toBe('cancelled')
    expect([world.log, await idle.size()]).toEqual([['undo new', 'undo known'], 0])
    const undoReasons = { 'undo old': expect.stringContaining('does not name it') }
    expect(await order.status('r')).toMatchObject({ undoFailed: ['undo old'], undoReasons })
  },

  async 'changed lets one function serve an old and a new run'({ flow, deploy, note }) {
    const order = flow()
    const stop = deploy(order, (run) => run.waitFor('go'))
    await order.start(null, { id: 'r' })
    await untilStep(order, 'go').then(stop)
    const work = async (run: Run) => {
      const way = run.changed('check') ? await run.do('check', note('new')) : 'old'
      return run.waitFor('go').then(() => way)
    }
    const stopAgain = deploy(order, work)
    await order.start(null, { id: 'later' })
    await until(async () => (await order.status('later'))?.steps[1]).then(stopAgain)
    deploy(order, work)
    const ends = ['r', 'later'].map((id) => order.send(id, 'go').then(() => order.outcome(id)))
    expect(await Promise.all(ends)).toMatchObject([{ result: 'old' }, { result: 'new' }])
  },

  async 'a version that swaps two finished steps is told the first of them'({ flow, deploy, note, log }) {
    const order = flow()
    const version = (names: string) => async (run: Run) => {
      for (const name of names) await run.do(name, note(name))
      await run.waitFor('go')
    }
    const stop = deploy(order, version('abc'))
    await order.start(null, { id: 'r' })
    await untilStep(order, 'go').then(stop)
    deploy(order, version('bac'))
    await order.send('r', 'go')
    expect((await until(async () => (await order.status('r'))?.blocked)).error).toContain('step "a"')
    expect(log).toEqual([...'abc'])
  },

  async 'blockWhen holds the run of a bad deploy, and undoes nothing'({ flow, deploy, note, log }) {
    const order = flow()
    const version = (user?: { name: string }) => async (run: Run) => {
      await run.do('charge', note('charge'))
      run.undo('refund', note('refund'))
      return (user as { name: string }).name
    }
    const stop = deploy(order, version(), { blockWhen: (error) => error instanceof TypeError })
    await order.start(null, { id: 'r' })
    await until(async () => (await order.status('r'))?.blocked).then(stop)
    expect([(await order.status('r'))?.stack, await order.retry('r')]).toEqual([
      expect.stringContaining('deploys.ts'),
      'retrying',
    ])
    deploy(order, version({ name: 'Ada' }))
    expect([await order.outcome('r'), log]).toEqual([{ state: 'done', result: 'Ada' }, ['charge']])
  },

  async 'blockWhen leaves the failure of a step to fail its run'({ flow, deploy }) {
    const order = flow()
    deploy(order, (run) => run.waitFor('never', { timeoutMs: 1 }), { blockWhen: () => true })
    await order.start(null, { id: 'r' })
    expect((await order.outcome('r')).state).toBe('failed')
  },

  async 'a version whose map has another length holds the run'({ task, flow, deploy }) {
    const [idle, order] = [task<number, number>(), flow<null, number[]>()]
    const stop = deploy(order, (run) => run.map('m', idle, [1]))
    await order.start(null, { id: 'r' })
    const delivery = await idle.receive()
    await stop()
    deploy(order, (run) => run.map('m', idle, [1, 2]))
    await delivery?.ack(1)
    expect((await until(async () => (await order.status('r'))?.blocked)).error).toContain('"m"')
  },

  async 'a function that awaits no step is held, and can be cancelled'({ play, failures }) {
    const end = await play(
      () => new Promise(() => {}),
      (flow) => until(() => failures.length).then(() => flow.cancel('r')),
    )
    expect([end.state, String(failures[0]?.error)]).toEqual(['cancelled', expect.stringContaining('is not a step')])
  },

  async 'an ack without a report fails the step'({ task, play, backend }) {
    const old = task<null, null>(undefined, { retention: { maxOutcomes: 10 } })
    const ackAsOldWorker = async () => {
      await until(() => old.size())
      const driver = backend.open(old.name, { close: async () => {} })
      const token = (seq: number) => ({ session: 'old', seq, floor: 1 })
      const { claims } = await driver.claim({ token: token(1), max: 1, leaseMs: 30_000, take: false, consumer: 'old' })
      await driver.settle(
        claims.map(({ id, token }) => ({ id, token, kind: 'ack' })),
        token(2),
      )
      await driver.close()
    }
    expect((await play((run) => run.step('a', old, null), ackAsOldWorker)).reason).toContain('without a report')
  },

  async 'a limit that is lowered under a waiting step holds up no cancel'({ task, play }) {
    const full = task<string, null>(undefined, { limits: { maxLength: 1 } })
    await full.enqueue('')
    const end = await play(
      (run) => run.step('a', full, 'too long by then'),
      async (flow) => {
        await until(async () => (await flow.status('r'))?.steps.length)
        await full.configure({ limits: { maxPayloadBytes: 5 } })
        await wait(100)
        await flow.cancel('r')
      },
    )
    expect(end.state).toBe('cancelled')
  },
}
