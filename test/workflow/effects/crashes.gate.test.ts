/** A crash delays a run. The crash fails no healthy run, and costs no undo. */
import { type Run, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { DAY, inVirtualTime, range, until, untilStep, viewOf, type World, wait } from '../../support/workflow/world.ts'

const LEASE_MS = 1_000
const HOUR = 3_600_000

/** Starts a worker that reaches the store no more after `kill`. */
function mortal({ backend: store, deploy }: World, { name }: Workflow, work: (run: Run) => Promise<unknown>) {
  const life = { isOver: false, kill: () => Object.assign(life, { isOver: true }) }
  const backend = viewOf(store, (_, call) => (life.isOver ? new Promise(() => {}) : call()))
  deploy(new Workflow(name, { backend, leaseMs: LEASE_MS, onWarning() {} }), work)
  return life
}

const paying =
  ({ note }: World) =>
  async (run: Run) => {
    await run.do('charge', note('charge'))
    run.undo('refund', note('refund'))
    await run.waitFor('go')
    await run.waitFor('last')
  }

/** Leaves the charged run `r` after so many workers have died in the middle of its replay. */
async function afterKills(world: World, kills: number, options = {}) {
  const order = world.flow()
  const stop = world.deploy(order, paying(world))
  await order.start(null, { id: 'r', ...options })
  await untilStep(order, 'go').then(stop)
  await order.send('r', 'go')
  for (const _ of range(kills)) {
    const worker = mortal(world, order, async () => worker.kill())
    await until(() => worker.isOver)
  }
  return order
}

describe('a healthy run', () => {
  it.each([
    [2, 2],
    [7, 12],
  ])('whose replay meets %i crashes ends within %i leases', (kills, leases) =>
    inVirtualTime(async (world) => {
      const order = await afterKills(world, kills)
      world.deploy(order, paying(world))
      await order.send('r', 'last')
      expect((await order.outcome('r', { timeoutMs: leases * LEASE_MS })).state).toBe('done')
    }),
  )

  it.each([2, 6])('that times out after %i crashes runs its undos', (kills) =>
    inVirtualTime(async (world) => {
      const order = await afterKills(world, kills, { timeoutMs: HOUR })
      await wait(HOUR)
      world.deploy(order, paying(world))
      expect([(await order.outcome('r')).state, world.log]).toEqual(['cancelled', ['charge', 'refund']])
    }),
  )

  it.each([2, 8])('runs its long closure beside fifteen others after %i crashes', (kills) =>
    inVirtualTime(async (world) => {
      const order = world.flow()
      const started = await Promise.all(range(16).map(() => order.start(null)))
      let begun = 0
      const work = (run: Run) => run.do('long', () => wait(20_000 + ++begun))
      for (const life of range(kills)) {
        const worker = mortal(world, order, work)
        await until(() => begun === 16 * (life + 1)).then(worker.kill)
      }
      world.deploy(order, work)
      const ends = await Promise.all(started.map(({ id }) => order.outcome(id, { timeoutMs: 35_000 })))
      expect(ends.map(({ state }) => state)).toEqual(Array(16).fill('done'))
    }),
  )
})

it('a closure that keeps killing its worker blocks its run for ever longer, and a cancel runs the undos', () =>
  inVirtualTime(async (world) => {
    const order = world.flow()
    let deaths = 0
    const supervise = () => {
      const worker = mortal(world, order, (run) => {
        run.undo('refund', world.note('refund'))
        return run.do('kill', () => [worker.kill(), deaths++, supervise()])
      })
    }
    supervise()
    await order.start(null, { id: 'r' })
    await wait(200 * LEASE_MS)
    expect([deaths, (await order.status('r'))?.blocked?.error]).toEqual([12, expect.stringContaining('step "kill"')])
    await order.cancel('r')
    expect([(await order.outcome('r')).state, world.log]).toEqual(['cancelled', ['refund']])
  }))

it('a closure with maxDeliveries fails when it has killed so many workers, and its run is undone', () =>
  inVirtualTime(async (world) => {
    const order = world.flow()
    let deaths = 0
    const supervise = () => {
      const worker = mortal(world, order, (run) => {
        run.undo('refund', world.note('refund'))
        return run.do('kill', () => [worker.kill(), deaths++, supervise()], { maxDeliveries: 5 })
      })
    }
    supervise()
    await order.start(null, { id: 'r' })
    const { state } = await order.outcome('r', { timeoutMs: 200 * LEASE_MS })
    expect([state, deaths, world.log]).toEqual(['failed', 5, ['refund']])
  }))

it('a person can cancel a run whose function keeps killing its worker, and a retry then runs its undos', () =>
  inVirtualTime(async (world) => {
    const order = await afterKills(world, 4)
    world.deploy(order, paying(world))
    await until(async () => (await order.status('r'))?.blocked)
    await order.cancel('r').then(() => order.outcome('r'))
    expect([(await order.status('r'))?.undoFailed, world.log]).toEqual([['refund'], ['charge']])
    await order.retry('r').then(() => order.outcome('r'))
    expect(world.log).toEqual(['charge', 'refund'])
  }))

it('a cancel that follows a lost attempt says that the step may have taken effect', () =>
  inVirtualTime(async (world) => {
    const order = world.flow(undefined, { onWarning: ({ code }) => world.log.push(code) })
    const work = (run: Run) => run.do('charge', () => wait(HOUR))
    const worker = mortal(world, order, work)
    for (const id of 'qr') await order.start(null, { id })
    await wait(100).then(worker.kill)
    for (const id of 'qr') await order.cancel(id)
    world.deploy(order, work)
    await order.outcome('r')
    const { end } = await untilStep(order, 'charge')
    expect([end, world.log]).toMatchObject([
      { reason: expect.stringContaining('may have taken effect') },
      Array(2).fill('MILLRACE_STEP_IN_DOUBT'),
    ])
  }))

describe('a run whose code does not fit', () => {
  it('waits for fitting code after its timeout, and then runs its undos', () =>
    inVirtualTime(async (world) => {
      const order = await afterKills(world, 0, { timeoutMs: 5_000 })
      const stop = world.deploy(order, (run) => run.sleep('other', DAY))
      await wait(10_000).then(stop)
      world.deploy(order, paying(world))
      expect([(await order.outcome('r')).state, world.log]).toEqual(['cancelled', ['charge', 'refund']])
    }))

  it('ends at its timeout if it has nothing to undo', () =>
    inVirtualTime(async ({ flow, deploy, note }) => {
      const order = flow()
      const stop = deploy(order, (run) => run.do('look', note('look')).then(() => run.waitFor('go')))
      await order.start(null, { id: 'r', timeoutMs: 5_000 })
      await untilStep(order, 'go').then(stop)
      deploy(order, (run) => run.sleep('other', DAY))
      expect((await order.outcome('r')).state).toBe('cancelled')
    }))

  it.each([
    ['fails', ['charge', 'refund']],
    ['is cancelled by a person', ['charge']],
  ])('and whose parent %s has the effects %j', (how, log) =>
    inVirtualTime(async (world) => {
      const child = world.flow()
      const stopOld = world.deploy(child, paying(world))
      const parent = world.flow((run) =>
        Promise.all([run.step('child', child, null), run.waitFor('never', { timeoutMs: 5_000 })]),
      )
      await parent.start(null, { id: 'r' })
      await wait(1_000).then(stopOld)
      const stopNew = world.deploy(child, (run) => run.sleep('other', DAY))
      if (how !== 'fails') await parent.cancel('r')
      await wait(10_000).then(stopNew)
      world.deploy(child, paying(world))
      await parent.outcome('r')
      expect(world.log).toEqual(log)
    }),
  )
})
