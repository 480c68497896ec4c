/** A fan-out stops when it is told, and says so at once. */
import { type Run, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, all, inVirtualTime, range, until, untilStep, viewOf, wait } from '../../support/workflow/world.ts'
import { deskIn } from './desk.ts'

it('a bounded map lets no more inputs begin after a cancel than its concurrency, also if an activation is under way', () =>
  inVirtualTime(async (world) => {
    let isSlow = false
    const backend = viewOf(world.backend, (verb, call) => (isSlow && verb === 'read' ? wait(500).then(call) : call()))
    const desk = deskIn(world, undefined, { backend }, { concurrency: 1 })
    const order = world.flow((run) => run.mapSettled('m', desk.queue, range(100), { concurrency: 16 }), { backend })
    await order.start(null, { id: 'r' })
    await until(() => desk.begun.length)
    isSlow = true
    await wait(25)
    await new Workflow(order.name, { backend: world.backend }).cancel('r')
    await order.outcome('r')
    expect((await desk.queue.stats()).enqueuedTotal).toBe(16)
  }))

describe('once `cancel` has resolved, and before a worker has seen it', () => {
  const waiting = (run: Run) => run.waitFor('go')
  const ids = async (order: Workflow, state: 'running' | 'stopping') =>
    (await all(order.list({ state }))).map(({ id }) => id)

  it.each([false, true])('the status and the lists say that the run is stopping (with `expect`: %s)', (isExpected) =>
    inVirtualTime(async ({ flow, deploy }) => {
      const order = flow()
      await order.start(null, { id: 'r' })
      await untilStep(order, 'go').finally(deploy(order, waiting))
      const { instance } = await order.status('r')
      await order.cancel('r', isExpected ? { expect: { instance } } : {})
      expect((await order.status('r'))?.state).toBe('stopping')
      expect(await all(order.list())).toMatchObject([{ state: 'stopping' }])
      expect([await ids(order, 'running'), await ids(order, 'stopping')]).toEqual([[], ['r']])
    }),
  )

  it('a run with a second start is stopping', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const order = flow()
      await order.start(null, { id: 'r' })
      await untilStep(order, 'go').finally(deploy(order, waiting))
      await order.start(null, { id: 'r', ifExists: 'again' })
      await order.cancel('r')
      expect((await order.status('r'))?.state).toBe('stopping')
    }))

  it('a start that replaces the cancelled run is running', () =>
    inVirtualTime(async ({ flow }) => {
      const order = flow()
      await order.start(1, { id: 'r' })
      for (const input of [2, 3]) {
        await order.cancel('r')
        expect((await order.status('r'))?.state).toBe('stopping')
        await order.start(input, { id: 'r', ifExists: 'again' })
        expect(await order.status('r')).toMatchObject({ state: 'running', input })
      }
    }))
})

describe('after a cancel, the warning of skipped steps', () => {
  const next = (run: Run, name = 'next') => run.do(name, () => {})
  const settle = (run: Run, queue) => run.mapSettled('m', queue, [1, 2])
  const cleanUp = (run: Run) => () => next(run, 'clean up')

  it.each<[string, (run: Run, queue: never) => Promise<unknown>, unknown[]]>([
    ['spares the step after a `mapSettled`', (run, queue) => settle(run, queue).then(() => next(run)), []],
    [
      'spares parallel steps there',
      (run, queue) => settle(run, queue).then(() => Promise.all([next(run), next(run)])),
      [],
    ],
    [
      'names a step in the `finally` of a `map`',
      (run, queue) => run.map('m', queue, [1, 2]).finally(cleanUp(run)),
      [expect.stringContaining('could begin: "clean up".')],
    ],
    [
      'names a step in a `finally` that a refused step has reached',
      (run, queue) =>
        settle(run, queue)
          .then(() => next(run))
          .finally(cleanUp(run)),
      [expect.stringContaining('could begin: "clean up".')],
    ],
  ])('%s', (_, work, expected) =>
    inVirtualTime(async (world) => {
      const desk = deskIn(world, ({ signal }) => aborted(signal))
      const warnings: string[] = []
      const order = world.flow((run) => work(run, desk.queue as never), {
        onWarning: ({ message }) => warnings.push(message),
      })
      await order.start(null, { id: 'r' })
      await until(() => desk.running).then(() => order.cancel('r'))
      await order.outcome('r').then(() => wait(1))
      expect(warnings).toEqual(expected)
    }),
  )
})
