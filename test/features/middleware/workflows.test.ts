import { type Failure, type Middleware, Queue } from 'millrace'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { backendOfTest, refusing, stamping } from '../../support/middleware/kit.ts'
import { gate, until } from '../../support/wait.ts'
import { all, range } from '../../support/workflow/world.ts'

const inBackground = (work: Promise<unknown>) => void work.catch(() => {})

aroundEach(onFakeClock)

describe('a workflow', () => {
  it('passes its start through enqueue, and shows work the run with those headers at each replay', async () => {
    const { middleware, payloads } = stamping()
    const replays: unknown[] = []
    const work: Middleware['work'] = ({ queue, deliveries: [run] }, next) => {
      replays.push([queue, run?.id, run?.headers])
      return next()
    }
    const order = new Workflow('order', { backend: backendOfTest(), middleware: [...middleware, { work }] })
    inBackground(order.work((run) => run.sleep('nap', 1)))
    expect(await order.start({ n: 1 }, { id: 'seven' })).toEqual({ id: 'seven', status: 'enqueued' })
    await order.outcome('seven')
    expect(payloads()).toEqual([{ n: 1 }])
    expect(replays).toEqual(range(2).map(() => ['@workflow/order', 'seven', { stamp: 'yes' }]))
  })

  it('passes each attempt of a closure through work, which may fail the attempt', async () => {
    const seen: unknown[] = []
    const work: Middleware['work'] = ({ step, deliveries: [{ id, attempt, headers }] }, next) => {
      if (step) seen.push([step, id, attempt, headers])
      return step && attempt === 1 ? Promise.reject(new Error('not yet')) : next()
    }
    const order = new Workflow('order', { backend: backendOfTest(), middleware: [...stamping().middleware, { work }] })
    inBackground(order.work((run) => run.do('charge', ({ id }) => id), { onFailure() {} }))
    const { result: id } = (await order.outcome((await order.start(0)).id)) as { result: string }
    expect(seen).toEqual([1, 2].map((attempt) => ['charge', id, attempt, { stamp: 'yes' }]))
  })

  it('does not start when enqueue refuses', async () => {
    const order = new Workflow('order', { backend: backendOfTest(), middleware: [refusing] })
    await expect(order.start(1, { id: 'seven' })).rejects.toThrow('not today')
    expect(await order.status('seven')).toBeUndefined()
  })

  it('passes each step once through the middleware of its target, also a child run', async () => {
    const backend = backendOfTest()
    const { middleware, calls, answers } = stamping()
    const charge = new Task('charge', { backend, middleware })
    const seen = gate<unknown>()
    const work: Middleware['work'] = ({ deliveries }, next) => next().then(() => seen.open(deliveries[0]?.headers))
    const child = new Workflow('child', { backend, middleware: [...middleware, { work }] })
    const order = new Workflow('order', { backend })
    inBackground(charge.work(({ id, headers }) => ({ id, headers })))
    inBackground(child.work(() => {}))
    inBackground(order.work((run) => run.step('child', child, 1).then(() => run.step('charge', charge, 2))))
    await order.start(0, { id: 'seven' })
    const { result } = (await order.outcome('seven')) as { result: { id: string } }
    expect(result).toMatchObject({ headers: { stamp: 'yes', 'millrace-run': 'seven' } })
    expect(await seen.promise).toEqual({ stamp: 'yes' })
    expect(calls).toMatchObject([
      { queue: '@workflow/child', entries: [{ payload: 1 }], cause: { id: 'seven' } },
      { queue: 'charge', entries: [{ payload: 2 }], cause: { id: 'seven' } },
    ])
    await until('next() has fulfilled', () => answers.length > 1)
    expect(answers[1]).toEqual([{ id: result.id, status: 'enqueued' }])
  })

  it('keeps the headers of each message of a map, also of those that wait for room', async () => {
    const backend = backendOfTest()
    const enqueue: Middleware['enqueue'] = ({ entries }, next) =>
      next(entries.map((entry) => ({ ...entry, headers: { n: String(entry.payload) } })))
    const echo = new Task<number>('echo', { backend, limits: { maxLength: 4 }, middleware: [{ enqueue }] })
    const order = new Workflow('order', { backend })
    inBackground(echo.work(({ headers }) => Number(headers['n'])))
    inBackground(order.work((run) => run.map('all', echo, range(6))))
    expect(await order.outcome((await order.start(0)).id)).toMatchObject({ result: range(6) })
  })

  it('fails a step that enqueue refuses', async () => {
    const backend = backendOfTest()
    const order = new Workflow('order', { backend })
    const charge = new Queue('charge', { backend, middleware: [refusing] })
    inBackground(order.work((run) => run.step('charge', charge, 1)))
    const end = await order.outcome((await order.start(0)).id)
    expect(end).toMatchObject({ state: 'failed', reason: expect.stringContaining('not today') })
  })

  it.each<[string, () => Promise<unknown>, string]>([
    ['throws', () => Promise.reject(new Error('no')), 'no'],
    ['skips the replay', async () => {}, 'must call next()'],
  ])('keeps its run when work %s', async (_, once, text) => {
    const failures: Failure[] = []
    const work: Middleware['work'] = (_, next) => (failures.length === 0 ? once() : next())
    const order = new Workflow('order', { backend: backendOfTest(), middleware: [{ work }] })
    inBackground(order.work(() => 7, { onFailure: (failure) => failures.push(failure) }))
    expect(await order.outcome((await order.start(0)).id)).toMatchObject({ state: 'done', result: 7 })
    expect(failures).toMatchObject([{ error: { message: expect.stringContaining(text) } }])
  })
})

describe('schedules', () => {
  it('pass each slot and runNow through their own enqueue', async () => {
    const backend = backendOfTest()
    const { middleware, calls, answers } = stamping()
    const [schedules, reports] = [new Schedules('shop', { backend, middleware }), new Queue('reports', { backend })]
    await schedules.set('report', reports, { n: 1 }, { everyMs: 5 })
    await schedules.runNow('report')
    inBackground(schedules.work())
    await until('a slot is stored', () => answers.length > 1)
    const headers = { stamp: 'yes', 'millrace-slot': expect.any(String) }
    const stored = await all(reports.peek({ limit: 2 }))
    expect(stored).toMatchObject([{ headers }, { headers }])
    expect(calls.slice(0, 2)).toMatchObject(
      stored.map(({ id }) => ({ queue: 'reports', entries: [{ id, payload: { n: 1 } }] })),
    )
  })

  it('show the input of a run, and keep a slot that enqueue refuses', async () => {
    const backend = backendOfTest()
    const { middleware, payloads } = stamping()
    const schedules = new Schedules('shop', { backend, middleware: [...middleware, refusing] })
    const order = new Workflow('order', { backend })
    await schedules.set('order', order, { n: 1 }, { everyMs: 5 })
    const failed = gate<Failure>()
    inBackground(schedules.work({ onFailure: failed.open }))
    expect(await failed.promise).toMatchObject({ error: { message: 'not today' }, next: 'retry' })
    expect(payloads()[0]).toEqual({ n: 1 })
    expect(await all(order.list())).toEqual([])
  })
})
