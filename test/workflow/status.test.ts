import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { all, counted, inVirtualTime, range, until, wait } from '../support/workflow/world.ts'

describe('status', () => {
  it('says what each step waits for', () =>
    inVirtualTime(async ({ task, flow }) => {
      const [manual, child] = [task<number, number>(), flow<null, null>()]
      const parent = flow((run) =>
        Promise.all([
          run.map('map', manual, range(3)),
          run.step('child', child, null),
          run.sleep('sleep', 5_000),
          run.waitFor('approval'),
        ]),
      )
      await parent.start(null, { id: 'r' })
      await (await manual.receive())?.ack(0)
      const second = await manual.receive()
      await wait(1)
      const { state, steps = [] } = (await parent.status('r')) ?? {}
      expect([state, ...steps]).toMatchObject([
        'running',
        {
          name: 'map',
          kind: 'queue',
          queue: manual.name,
          total: 3,
          sent: 3,
          ended: 1,
          isOver: false,
          openId: second?.id,
        },
        { name: 'child', kind: 'workflow', queue: child.name },
        { name: 'sleep', kind: 'sleep', queue: undefined, until: 5_000 },
        { name: 'approval', kind: 'wait', until: undefined },
      ])
      expect((await child.status(steps[1]?.openId as string))?.parent).toEqual({
        workflow: parent.name,
        id: 'r',
        step: 'child',
      })
    }))

  it('shows the result of a map of one, the failure of a large map, and the stack of a closure', () =>
    inVirtualTime(async ({ task, flow }) => {
      const check = task<number, number>(({ payload }) => payload || Promise.reject(new Error('zero')))
      const order = flow(async (run) => {
        await run.map('one', check, [1])
        await run.map('many', check, range(101)).catch(() => {})
        await run.do('last', () => Promise.reject(new Error('broken')))
      })
      await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
      const steps = [{ result: [1] }, { reason: 'Error: zero' }, { reason: 'Error: broken' }].map((end) => ({ end }))
      expect(await order.status('r')).toMatchObject({ steps, stack: expect.stringContaining('status.test.ts') })
    }))

  it('shows a cancel and a value that no worker has seen, and values that no wait has taken', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const order = flow()
      const stop = deploy(order, (run) => Promise.all(['a', 'b', 'c'].map((name) => run.waitFor(name))))
      await order.start(null, { id: 'r' })
      for (const name of ['a', 'typo']) await order.send('r', name)
      await wait(1)
      await stop()
      expect(await order.status('r')).toMatchObject({ isCancelPending: false, unusedValues: ['typo'] })
      await order.send('r', 'b')
      await order.cancel('r')
      const steps = [false, true, false].map((isValuePending) => ({ isValuePending }))
      expect(await order.status('r')).toMatchObject({ isCancelPending: true, steps })
    }))
})

describe('list', () => {
  it('shows each run once, by state', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const runs = flow<number, void>()
      const stop = deploy(runs, async (run, n) => {
        if (n % 3 === 1) throw new Error('broken')
        if (n % 3 === 2) await run.waitFor('never')
      })
      for (const n of range(150)) await runs.start(n, { id: `r${n}` })
      await runs.outcome('r148')
      await wait(1)
      await stop()
      await runs.start(0, { id: 'not begun' })
      await runs.outcome('not begun', { timeoutMs: 1 })
      const idsOf = async (options = {}) => (await all(runs.list(options))).map(({ id }) => id).sort()
      const every = (first: number) =>
        range(50)
          .map((n) => `r${3 * n + first}`)
          .sort()
      expect(await idsOf({ state: 'failed' })).toEqual(every(1))
      expect(await idsOf({ state: 'running' })).toEqual(['not begun', ...every(2)])
      expect([(await idsOf()).length, (await idsOf({ state: 'done', limit: 7 })).length]).toEqual([151, 7])
    }))

  it('finds a run whose record moves, and does not read through results', () =>
    inVirtualTime(async ({ backend: store, twice, flow }) => {
      const double = twice()
      const runs = flow<number, void>(async (run, width) => {
        await run.map('m', double, range(width))
        await run.waitFor('go')
        await run.sleep('short', 1_000)
      })
      for (const n of range(120)) await runs.start(n === 0 ? 1_000 : 0, { id: `r${n}` })
      await until(async () => (await runs.status('r0'))?.steps.length === 2)
      const { backend, calls } = counted(store)
      const ids = new Set<string>()
      for await (const _ of new Workflow(runs.name, { backend }).list()) {
        if (ids.size === 0) await runs.send('r119', 'go').then(() => wait(1))
        ids.add(_.id)
      }
      expect([ids.size, calls.filter((verb) => verb !== 'read').length]).toEqual([120, 17])
    }))
})

describe('a process without the code', () => {
  it('reads names, runs and steps, and stores nothing', () =>
    inVirtualTime(async ({ backend: store, task, flow }) => {
      const idle = task<null, null>()
      const order = flow((run) => run.step('a', idle, null))
      await order.start(null, { id: 'r' })
      await until(() => idle.size())
      const { backend, calls } = counted(store)
      const [known, unknown] = [new Workflow(order.name, { backend }), new Workflow('unknown', { backend })]
      expect([(await known.status('r'))?.state, (await all(known.list())).length]).toEqual(['running', 1])
      const answers = [unknown.status('r'), all(unknown.list()), unknown.cancel('r'), unknown.send('r', 'a')]
      expect(await Promise.all(answers)).toEqual([undefined, [], 'unknown', 'unknown'])
      expect([await known.status('@run/open/r'), await Workflow.names(backend)]).toEqual([undefined, [order.name]])
      expect(new Set(calls)).toEqual(new Set(['read', 'list', 'findHeads', 'inspect', 'stats']))
      await known.cancel('r')
      expect([(await order.outcome('r')).state, calls.includes('configure')]).toEqual(['cancelled', false])
    }))
})
