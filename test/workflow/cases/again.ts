/** Starts with `delayMs`, and with `ifExists: 'again'`. */
import type { Run, RunLimits } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case, DAY, until, untilQueued, untilStep, wait } from '../../support/workflow/world.ts'

const AGAIN = { id: 'r', ifExists: 'again' } as const

function aroundStarts(options: RunLimits, { hasBegun = false, isLastCancelled = false }): Case {
  return async ({ flow, deploy, note, log, forgetRuns }) => {
    const work = async (run: Run, input: string) => run.do('remind', note(`${input} ${await run.receive('go')}`))
    const order = flow<string, unknown>(undefined, options)
    await order.start('first', AGAIN)
    if (hasBegun) await untilStep(order, 'go').finally(deploy(order, work))
    for (const input of ['second', 'third']) {
      await order.post('r', 'go', `before ${input}`)
      await order.cancel('r')
      await order.start(input, AGAIN)
    }
    await order.post('r', 'go', 'last')
    if (isLastCancelled) await order.cancel('r')
    deploy(order, work)
    const end = await order.outcome('r', { timeoutMs: 10_000 })
    expect([end.state, log]).toEqual(isLastCancelled ? ['cancelled', []] : ['done', ['third last']])
    await forgetRuns(order)
  }
}

function casesWith(suffix: string, options: RunLimits) {
  const cases: Record<string, Case> = {
    async 'a delayed run is listed, takes a value without beginning, and a later start replaces it'(world) {
      const { flow, statsOf, ticketsOf, forgetRuns } = world
      const order = flow<number, unknown>(async (run, input) => [input, await run.waitFor('go')], options)
      expect(await order.start(1, { ...AGAIN, delayMs: DAY })).toEqual({ id: 'r', status: 'enqueued' })
      expect(await all(order.list({ queued: true }))).toMatchObject([{ id: 'r', queued: { reason: 'delay' } }])
      const first = await untilQueued(order, 'r', 'delay')
      await order.send('r', 'go', 'early')
      await until(async () => (await order.status('r'))?.unusedValues.length)
      expect((await order.start(2, { ...AGAIN, delayMs: 2 * DAY })).status).toBe('replaced')
      await until(async () => Number((await order.status('r'))?.queued?.until) >= Number(first.queued?.until) + DAY / 2)
      expect(await order.status('r')).toMatchObject({ input: 2, startedAt: undefined, steps: [] })
      await order.start(3, AGAIN)
      expect(await order.outcome('r')).toEqual({ state: 'done', result: [3, 'early'] })
      await until(async () => (await statsOf(order)).ready === 0)
      await forgetRuns(order)
      expect(await ticketsOf(order)).toEqual({ queued: 0, placed: 0 })
    },

    async 'the last start follows an open run, and a further one replaces the ended run'(world) {
      const { flow, note, log, forgetRuns } = world
      const order = flow<string, unknown>(async (run, input) => {
        if (input === 'first') await run.waitFor('go')
        return run.do('work', note(input))
      }, options)
      await order.start('first', AGAIN)
      await untilStep(order, 'go')
      for (const input of ['second', 'third']) await order.start(input, AGAIN)
      await order.send('r', 'go')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'third' })
      expect((await order.start('fourth', AGAIN)).status).toBe('enqueued')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: 'fourth' })
      expect(log).toEqual(['first', 'third', 'fourth'])
      await forgetRuns(order)
    },

    async 'a run that replaces an ended one takes the same values again, before a worker has seen it'(world) {
      const { flow, deploy, forgetRuns } = world
      const order = flow<null, unknown>(undefined, options)
      for (const value of [1, 2]) {
        await order.start(null, AGAIN)
        const answers = [await order.send('r', 'go', value), await order.post('r', 'vote', value, { id: 'v' })]
        expect([...answers, await order.send('r', 'go', 0)]).toEqual(['sent', 'sent', 'duplicate'])
        const stop = deploy(order, async (run) => [await run.waitFor('go'), await run.receive('vote')])
        expect(await order.outcome('r')).toEqual({ state: 'done', result: [value, value] })
        if (value === 1) await stop()
      }
      await forgetRuns(order)
    },

    async 'a cancel ends an open run and the start that follows it'({ flow, forgetRuns }) {
      const order = flow<number, unknown>((run) => run.waitFor('go'), options)
      await order.start(1, AGAIN)
      await untilStep(order, 'go')
      await order.start(2, AGAIN)
      await order.cancel('r')
      expect((await order.outcome('r')).state).toBe('cancelled')
      expect((await order.status('r'))?.input).toBe(1)
      await forgetRuns(order)
    },

    async 'a value that follows a start reaches its run once, if the wait of the open run has timed out'(world) {
      const { flow, deploy, forgetRuns } = world
      const order = flow<number, unknown>(undefined, options)
      const work = async (run: Run, input: number) =>
        input === 1
          ? run.waitFor('go', { timeoutMs: 1_000 }).catch(() => {})
          : [await run.waitFor('go'), await run.waitFor('go')]
      await order.start(1, AGAIN)
      await untilStep(order, 'go').finally(deploy(order, work))
      await wait(1_100)
      await order.start(2, AGAIN)
      expect(await order.send('r', 'go', 'first')).toBe('sent')
      deploy(order, work)
      await untilStep(order, 'go#2')
      expect(await order.send('r', 'go', 'second')).toBe('sent')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: ['first', 'second'] })
      await forgetRuns(order)
    },

    async 'the values that follow a start reach its run, if the open run does not use them'(world) {
      const { flow, task, quiet, forgetRuns } = world
      const held = task<null, null>()
      const order = flow<number, unknown>(async (run, input) => {
        const values = [await run.waitFor('go'), await run.receive('note'), await run.receive('note')]
        if (input === 1) await run.step('held', held, null)
        return values
      }, options)
      const give = async (value: string) => [
        await order.send('r', 'go', value),
        await order.post('r', 'note', `${value} 1`, { id: 'same' }),
        await order.post('r', 'note', `${value} 2`, { id: value }),
      ]
      await order.start(1, AGAIN)
      await give('old')
      await untilStep(order, 'held')
      await order.post('r', 'note', 'too many')
      await order.start(2, AGAIN)
      expect([await give('new'), await give('new')]).toEqual([Array(3).fill('sent'), Array(3).fill('duplicate')])
      await until(async () => (await order.status('r'))?.unusedValues.length === 4)
      void held.work(() => null, quiet)
      expect(await order.outcome('r', { timeoutMs: 10_000 })).toEqual({
        state: 'done',
        result: ['new', 'new 1', 'new 2'],
      })
      await forgetRuns(order)
    },

    async 'a post that is repeated after a second start does not reach the new run'(world) {
      const { flow, task, quiet, forgetRuns } = world
      const publish = task<unknown, null>()
      const order = flow<string, unknown>(async (run, version) => {
        const approval = await run.receive('approval')
        if (version === 'first') await run.step('publish', publish, null)
        return [version, approval]
      }, options)
      await order.start('first', AGAIN)
      const approve = (id: string) => order.post('r', 'approval', { by: id }, { id })
      await approve('event-1')
      await untilStep(order, 'publish')
      await order.start('second', AGAIN)
      expect([await approve('event-1'), await approve('event-2')]).toEqual(['duplicate', 'sent'])
      void publish.work(() => null, quiet)
      expect(await order.outcome('r')).toEqual({ state: 'done', result: ['second', { by: 'event-2' }] })
      await forgetRuns(order)
    },

    async 'a value that is sent before a later run begins is a duplicate after that begin'(world) {
      const { flow, deploy, forgetRuns } = world
      const order = flow<number, unknown>(undefined, options)
      const work = async (run: Run, input: number) =>
        input && [await run.waitFor('go'), await run.receive('item'), await run.receive('item')]
      const give = async () => [await order.send('r', 'go', 'yes'), await order.post('r', 'item', 'tea', { id: 'a' })]
      const stop = deploy(order, work)
      await order.start(0, AGAIN)
      await order.outcome('r').finally(stop)
      await order.start(1, AGAIN)
      expect(await give()).toEqual(['sent', 'sent'])
      deploy(order, work)
      await untilStep(order, 'item#2')
      expect(await give()).toEqual(['duplicate', 'duplicate'])
      await order.post('r', 'item', 'milk')
      expect(await order.outcome('r')).toEqual({ state: 'done', result: ['yes', 'tea', 'milk'] })
      await forgetRuns(order)
    },

    async 'a repeated send does not reach the new run if its name has the version'(world) {
      const { flow, task, quiet, forgetRuns } = world
      const publish = task<unknown, null>()
      const work = (run: Run, version: number) =>
        run.waitFor(`approval ${version}`).then(() => run.step('publish', publish, version))
      const order = flow(work, { ...options, onWarning: () => {} })
      await order.start(1, AGAIN)
      await order.send('r', 'approval 1')
      await untilStep(order, 'publish')
      await order.start(2, AGAIN)
      await order.send('r', 'approval 1')
      void publish.work(() => null, quiet)
      await until(async () => (await order.status('r'))?.unusedValues.length)
      expect(await untilStep(order, 'approval 2')).toMatchObject({ isOver: false, isValuePending: false })
      await order.cancel('r').then(() => order.outcome('r'))
      await forgetRuns(order)
    },

    async 'the status shows a cancel after a second start until a worker has seen it'({ flow, deploy, forgetRuns }) {
      const order = flow<number, unknown>(undefined, options)
      const work = (run: Run) => run.waitFor('go')
      const isCancelPending = async () => (await order.status('r'))?.isCancelPending
      await order.start(1, AGAIN)
      await untilStep(order, 'go').finally(deploy(order, work))
      await order.start(2, AGAIN)
      expect(await isCancelPending()).toBe(false)
      await order.cancel('r')
      expect(await isCancelPending()).toBe(true)
      await order.start(3, AGAIN)
      expect(await isCancelPending()).toBe(true)
      deploy(order, work)
      await until(async () => (await order.status('r'))?.input === 3)
      expect(await isCancelPending()).toBe(false)
      await order.send('r', 'go').then(() => order.outcome('r'))
      await forgetRuns(order)
    },

    'without a worker, a second cancel ends the second start': aroundStarts(options, { isLastCancelled: true }),
    'without a worker, a second cancel ends the start behind an open run': aroundStarts(options, {
      hasBegun: true,
      isLastCancelled: true,
    }),
    'without a worker, a start gets no value of the cancelled starts before it': aroundStarts(options, {}),
    'without a worker, a start behind an open run gets no value of a cancelled one': aroundStarts(options, {
      hasBegun: true,
    }),
  }
  return Object.fromEntries(Object.entries(cases).map(([title, test]) => [title + suffix, test]))
}

export const again = { ...casesWith('', {}), ...casesWith(', also under a limit', { perKey: { concurrency: 1 } }) }
