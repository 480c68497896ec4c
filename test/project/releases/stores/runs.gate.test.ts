/** The runs and schedules that 3bc13bf has stored in `live/children/fill-shop.js` go on under today's code. */
import { Queue } from 'millrace'
import * as library from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { all, idsIn } from '../../../support/releases/stores/expectations.ts'
import { type Kind, startStores } from '../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { LARGE, openShop } from '../live/children/shop.js'

ignoreStalls()

const { written } = await startStores()

const done = (result: unknown) => ({ state: 'done', result })
const failed = (reason: string) => ({ state: 'failed', reason: expect.stringContaining(reason) })
const timedOut = (step: string) => `${step}[0] failed: no value was sent before its timeout`
const doneBy = (worker: string, steps: string) => [...steps].map((step) => `${worker}:${step}`)
const CANCELLED = { state: 'cancelled' }

/** For each open run its end, and then the steps that are left for today's workers. */
const RUNS: Record<string, [end: object, ...steps: string[]]> = {
  'not-begun': [done([LARGE, 'new:a']), 'a'],
  'cancelled-at-once': [CANCELLED],
  'open-step': [done(['old:a', 'new:b', 'new:c']), 'b', 'c'],
  'claimed-step': [done(['old:a', 'new:b', 'new:c']), 'b', 'c'],
  'pending-report': [done(['old:a', 'old:b', 'new:c']), 'c'],
  'claimed-report': [done(['old:a', 'old:b', 'new:c']), 'c'],
  'silent-end': [failed('its message was purged'), 'undo-a'],
  stopping: [CANCELLED, 'undo-a'],
  failing: [failed('broken')],
  large: [done([LARGE, `old:${LARGE}`, 'new:b']), 'b'],
  'caught-failure': [done(['bad[0] failed: broken', 'new:b']), 'b'],
  'half-map': [done([...doneBy('old', 'a012'), ...doneBy('new', '3456789')]), ...'3456789'],
  'ended-maps': [done([doneBy('old', '012345'), [], ['done', 'failed'], 'failed[1] failed: broken', 'new:b']), 'b'],
  parent: [done(['old:a', ['old:a', 'new:b', 'new:c'], 'new:a']), 'second/b', 'second/c', 'third/a'],
  'cancelled-parent': [CANCELLED, 'child/undo-a'],
  sleep: [done('new:b'), 'b'],
  'long-sleep': [CANCELLED],
  wait: [done(['old:a', 'new value', 'new:b']), 'b'],
  'pending-value': [done(['old:a', 'old value', 'new:b']), 'b'],
  'taken-value': [done(['old:a', 'old value', 'new:b']), 'b'],
  'early-value': [done(['new:a', 'old value']), 'a'],
  'timed-out': [done([timedOut('first'), timedOut('second'), 'new:b']), 'b'],
  race: [done(['old:a', 'new:b']), 'b'],
  'pending-cancel': [CANCELLED, 'undo-a'],
  undoing: [failed('step "bad" failed: broken'), 'undo-b', 'undo-a'],
  blocked: [done(['old:a', 'old value', 'new:b']), 'b'],
}
const IDS = Object.keys(RUNS)

async function open(kind: Kind, options = {}) {
  const backend = (await written('3bc13bf-runs', kind)).backend()
  return { backend, ...openShop(library, backend, 'new', { leaseMs: 600_000, ...options }) }
}

/** Three runs wait for a user. */
async function answer(orders: library.Workflow): Promise<void> {
  expect(await orders.send('wait', 'go', 'new value')).toBe('sent')
  for (const id of ['long-sleep', 'cancelled-parent']) expect(await orders.cancel(id)).toBe('cancelling')
}

async function byId(read: (id: string) => unknown): Promise<Record<string, unknown>> {
  return Object.fromEntries(await Promise.all(IDS.map(async (id) => [id, await read(id)])))
}

describe.each(['sqlite', 'redis'] as const)('on %s, in a store of 3bc13bf', (kind) => {
  it('the open runs show where they stand before a worker has seen them', async () => {
    const { orders } = await open(kind)
    expect(await byId((id) => orders.status(id))).toMatchObject({
      'not-begun': { state: 'running', steps: [] },
      'half-map': {
        steps: [
          { name: 'a', isOver: true },
          { total: 10, ended: 3, openId: expect.stringMatching(/map\/3$/) },
        ],
      },
      sleep: { steps: [{ isOver: true }, { kind: 'sleep', isOver: false, until: expect.any(Number) }] },
      'timed-out': { steps: [{ isOver: true }, { kind: 'wait', isOver: false }] },
      'pending-value': { steps: [{ name: 'a' }, { isValuePending: true }] },
      'early-value': { unusedValues: ['go', 'misspelt'] },
      'pending-cancel': { isCancelPending: true },
      stopping: { state: 'stopping' },
      undoing: { state: 'undoing', undoFailed: ['bad-undo'] },
      blocked: { blocked: { error: expect.stringContaining('has begun step "a"') } },
    })
    expect((await all(orders.list())).map(({ id }) => id)).toEqual(expect.arrayContaining(IDS))
    for (const id of ['pending-value', 'taken-value', 'early-value'])
      expect(await orders.send(id, 'go')).toBe('duplicate')
    expect(await orders.send('timed-out', 'first')).toBe('sent')
  })

  it('the input that has failed a map is listed, without its value', async () => {
    const { orders } = await open(kind)
    // That release did not count the failures of a `mapSettled`, so only the failure of `run.map` is known.
    expect(await all(orders.failures('ended-maps'))).toEqual([{ step: 'failed', index: 1, ...failed('broken') }])
  })

  it('each open run ends right, and no step runs twice', async () => {
    const { orders, handled, work } = await open(kind)
    const stop = work()
    await answer(orders)
    expect(await byId((id) => orders.outcome(id))).toMatchObject(await byId((id) => RUNS[id][0]))
    await stop()
    expect(await byId((id) => handled.filter((step) => step.startsWith(`${id}/`)))).toEqual(
      await byId((id) => RUNS[id].slice(1).map((step) => `${id}/${step}`)),
    )
    expect(await orders.status('undoing')).toMatchObject({
      steps: ['bad', 'undo-c', 'bad-undo', 'undo-b', 'undo-a'].map((name) => ({ name, isOver: true })),
      undoReasons: { 'bad-undo': 'broken' },
    })
    expect(await all(orders.list({ state: 'running' }))).toEqual([])
  })

  it('an open run takes new code: a change, a closure and a retry', async () => {
    const { orders, functions, work } = await open(kind)
    let isDown = true
    const before = functions.race
    functions.race = async (steps, input, run) => [
      run.changed('early'),
      await before(steps, input),
      run.changed('late'),
      await run.do('c', () => (isDown ? Promise.reject(new Error('down')) : 'up'), { maxDeliveries: 1 }),
    ]
    const stop = work()
    expect(await orders.outcome('race')).toMatchObject(failed('down'))
    isDown = false
    expect(await orders.retry('race')).toBe('retrying')
    expect(await orders.outcome('race')).toEqual(done([false, ['old:a', 'new:b'], true, 'up']))
    await stop()
  })

  it('a retry of a run that was stopping repeats the failed step and all stopped ones', async () => {
    const { orders, tasks, work } = await open(kind)
    const stop = work([])
    expect(await orders.outcome('failing')).toMatchObject(failed('broken'))
    expect(await orders.retry('failing')).toBe('retrying')
    const controller = new AbortController()
    const working = Object.values(tasks).map((task) => task.work(() => 'mended', { signal: controller.signal }))
    expect(await orders.send('failing', 'go', 'new value')).toBe('sent')
    expect(await orders.outcome('failing')).toEqual(done(['mended', 'new value', ['mended', 'mended'], 'mended']))
    controller.abort()
    await Promise.all([stop(), ...working])
  })

  it('nothing of the runs is left after keepMs', async () => {
    const { backend, orders, tasks, work } = await open(kind, { keepMs: 0 })
    const stop = work()
    await answer(orders)
    await byId((id) => orders.outcome(id))
    const queues = (await backend.queues()).filter((name) => name.includes('orders') || name in tasks)
    await expect.poll(() => idsIn(backend, queues)).toEqual([])
    await stop()
  })

  it('the ended runs keep their ends, their steps and their ids', async () => {
    const { archive } = await open(kind)
    expect((await all(archive.list())).sort((a, b) => a.id.localeCompare(b.id))).toMatchObject([
      { id: 'done', end: done('old:a') },
      { id: 'failed', end: failed('broken'), undoFailed: ['bad-undo'] },
      { id: 'long-sleep', end: CANCELLED },
    ])
    expect(await archive.retry('failed')).toBe('finished')
    expect(await archive.outcome('done')).toEqual(done('old:a'))
    expect((await archive.status('failed')).steps).toMatchObject([{ name: 'bad' }, { name: 'bad-undo', isUndo: true }])
    expect(await archive.start(null, { id: 'done' })).toMatchObject({ status: 'duplicate' })
    expect(await archive.start('other', { id: 'done' })).toMatchObject({ status: 'conflict' })
  })

  it('the schedules go on behind their last slots', async () => {
    const { backend, schedules, archive, work } = await open(kind)
    const listed = await schedules.list()
    expect(listed).toMatchObject([
      { name: 'changed' },
      { name: 'has-sent', lastAt: expect.any(Number) },
      { name: 'nightly', options: { cron: '30 2 * * *', timeZone: 'Europe/Berlin' }, manual: { queue: 'slots' } },
      { name: 'starts-runs' },
    ])
    const first = {}
    schedules.events.subscribe((event) => {
      if (event.type === 'sent') first[event.name] ??= event
    })
    const controller = new AbortController()
    const working = schedules.work({ signal: controller.signal })
    await until('the overdue slots are sent', () => Object.keys(first).length === 3)
    controller.abort()
    await working
    expect(first['has-sent'].slotAt).toBe(listed[1].lastAt + 100)
    expect((await all(new Queue('slots', { backend }).peek())).filter(({ key }) => key === 'k')).toMatchObject([
      { payload: 'changed', headers: { h: 'v' }, priority: 3 },
    ])
    const stop = work(['early'], archive)
    expect(await archive.outcome(first['starts-runs'].id)).toEqual(done('new:a'))
    await stop()
  })
})
