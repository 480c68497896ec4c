/** `run.changed` binds a run to one version of its function. */
import type { Run } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, untilStep, type World, wait } from '../../support/workflow/world.ts'

const VERSIONS = {
  old: () => 'old',
  both: (run: Run) => (run.changed('provider') ? 'new' : 'old'),
  retired: (run: Run) => run.retire('provider') ?? 'new',
  new: () => 'new',
}

function paying({ note }: World, version: keyof typeof VERSIONS) {
  return async (run: Run) => {
    await run.do('reserve', note(`reserve ${VERSIONS[version](run)}`))
    run.undo('release', note(`release ${VERSIONS[version](run)}`))
    await run.waitFor('go')
    await run.do('capture', note(`capture ${VERSIONS[version](run)}`))
  }
}

async function begunBy(world: World, version: keyof typeof VERSIONS) {
  const order = world.flow()
  const stop = world.deploy(order, paying(world, version))
  await order.start(null, { id: 'r' })
  await untilStep(order, 'go').then(stop)
  return order
}

it.each([
  ['old', 'both', 'old'],
  ['both', 'retired', 'new'],
  ['retired', 'both', 'new'],
  ['retired', 'new', 'new'],
  ['new', 'retired', 'new'],
] as const)('a run that goes from the version "%s" to "%s" stays with the %s provider', (first, second, provider) =>
  inVirtualTime(async (world) => {
    const order = await begunBy(world, first)
    world.deploy(order, paying(world, second))
    await order.send('r', 'go').then(() => order.outcome('r', { timeoutMs: 1_000 }))
    expect(world.log).toEqual([`reserve ${provider}`, `capture ${provider}`])
  }),
)

it.each([
  ['send', 'capture new'],
  ['cancel', 'release new'],
] as const)('code that lacks a recorded change leaves a %s to another worker', (verb, effect) =>
  inVirtualTime(async (world) => {
    const order = await begunBy(world, 'both')
    const stop = world.deploy(order, paying(world, 'old'))
    await (verb === 'cancel' ? order.cancel('r') : order.send('r', 'go'))
    await wait(1_000).then(stop)
    expect((await order.status('r'))?.blocked?.error).toContain('run.retire("provider")')
    world.deploy(order, paying(world, 'both'))
    await order.outcome('r')
    expect(world.log).toEqual(['reserve new', effect])
  }),
)

it('only a second cancel ends a run that is blocked by a change, and a retry then runs the right undo', () =>
  inVirtualTime(async (world) => {
    const order = await begunBy(world, 'both')
    const stop = world.deploy(order, paying(world, 'old'))
    await order.send('r', 'go').then(() => wait(1_000))
    await order.cancel('r')
    expect((await order.outcome('r', { timeoutMs: 1_000 })).state).toBe('pending')
    await order.cancel('r').then(() => order.outcome('r'))
    expect((await order.status('r'))?.undoFailed).toEqual(['release'])
    await order.retry('r')
    await wait(1_000).then(stop)
    world.deploy(order, paying(world, 'both'))
    await order.outcome('r')
    expect(world.log).toEqual(['reserve new', 'release new'])
  }))

it('a change that is retired too early blocks a run of the old branch', () =>
  inVirtualTime(async ({ flow, deploy }) => {
    const order = flow()
    await order.start(null, { id: 'r' })
    for (const version of ['old', 'both', 'retired'] as const) {
      const stop = deploy(order, async (run) => {
        for (;;) await run.sleep('tick', VERSIONS[version](run).length * 100)
      })
      await wait(1_000).then(stop)
    }
    expect((await order.status('r'))?.blocked?.error).toContain('has retired')
  }))

const PRICES = {
  old: () => 10,
  'one change': (run: Run) => (run.changed('price') ? 12 : 10),
  'a change of each round': (run: Run, month: number) =>
    run.changed('price') || run.changed(`price in ${month}`) ? 12 : 10,
}

it.each([
  [['old', 'one change', 'one change'], '10,10,10'],
  [['old', 'a change of each round', 'a change of each round'], '10,12,12'],
  [['old', 'one change', 'a change of each round'], '10,10,12'],
  [['one change', 'a change of each round', 'a change of each round'], '12,12,12'],
] as const)('a loop whose months run the versions %j bills %s', (versions, bills) =>
  inVirtualTime(async ({ flow, deploy, note, log }) => {
    const subscription = flow()
    await subscription.start(null, { id: 'r' })
    for (const version of versions) {
      const stop = deploy(subscription, async (run) => {
        for (const month of [1, 2, 3]) {
          await run.do('bill', note(`${PRICES[version](run, month)}`))
          await run.sleep('month', 1_000)
        }
      })
      await wait(100).then(stop)
      await wait(1_000)
    }
    expect(log.join()).toBe(bills)
  }),
)

it('a retry goes on although only the catch has asked for a change', () =>
  inVirtualTime(async ({ play }) => {
    const end = await play(
      (run) => run.waitFor('go', { timeoutMs: 100 }).catch((error) => Promise.reject(run.changed('alarm') && error)),
      (flow) =>
        flow
          .outcome('r')
          .then(() => flow.retry('r'))
          .then(() => flow.send('r', 'go', 1)),
    )
    expect(end).toEqual({ state: 'done', result: 1 })
  }))

it('a run keeps the old branch that old code has begun after a retry', () =>
  inVirtualTime(async ({ flow, deploy }) => {
    const version = (hasChange: boolean) => (run: Run) =>
      Promise.all([
        run.changed('approval') && run.waitFor('approval', { timeoutMs: 100 }),
        run.do('slow', () => wait(500)).then(() => (hasChange && run.changed('no fax') ? 'none' : run.waitFor('fax'))),
      ])
    const order = flow()
    const stop = deploy(order, version(false))
    await order.start(null, { id: 'r' })
    await order.outcome('r')
    await order.retry('r')
    await order.send('r', 'approval', 'yes')
    await wait(1_000)
    await stop()

    deploy(order, version(true))
    await order.send('r', 'fax', 'faxed')
    expect(await order.outcome('r', { timeoutMs: 5_000 })).toEqual({ state: 'done', result: ['yes', 'faxed'] })
  }))
