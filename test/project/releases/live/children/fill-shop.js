/** Takes each run of `shop.js` to the point that its id names, and sets schedules. `stores/runs.gate.test.ts` goes on from there. */
import { setTimeout as sleep } from 'node:timers/promises'
import { CENTURY_MS, LARGE, openShop, SOON_MS } from './shop.js'

/** These runs get to this step by themselves, because only the task `early` has a worker. */
const LAST_STEPS = {
  'open-step': 'b',
  large: 'b',
  'caught-failure': 'b',
  'half-map': 'map',
  'ended-maps': 'b',
  parent: 'second',
  'cancelled-parent': 'child',
  'long-sleep': 'nap',
  wait: 'go',
  'pending-value': 'go',
  'taken-value': 'go',
  'early-value': 'a',
  race: 'b',
  'pending-cancel': 'go',
  undoing: 'undo-b',
  blocked: 'go',
}

export async function fillShop(library, backend) {
  const shop = openShop(library, backend, 'old', { keepMs: SOON_MS, leaseMs: SOON_MS })
  await fillArchive(shop)
  await fillSchedules(shop, new library.Task('slots', { backend }))
  const stop = shop.work(['early'])
  await fillOpenRuns(shop)
  const held = await holdSteps(shop)
  await Promise.all([startUntil(shop.orders, 'sleep', 'nap'), startUntil(shop.orders, 'timed-out', 'second')])
  await stopBeforeSweep(shop, stop)
  await fillUnseen(shop, backend, held)
}

/** Fulfils with the first truthy value of `read`. */
export async function until(read) {
  for (; ; await sleep(5)) {
    const value = await read()
    if (value) return value
  }
}

export function reach(workflow, id, step, isThere = () => true) {
  return until(async () => (await workflow.status(id))?.steps.find((each) => each.name === step && isThere(each)))
}

async function startUntil(workflow, id, step) {
  await workflow.start(id === 'large' ? LARGE : null, { id })
  await reach(workflow, id, step)
}

async function fillArchive({ archive, work }) {
  const stop = work(['early'], archive)
  for (const id of ['done', 'failed']) await archive.outcome((await archive.start(null, { id })).id)
  await startUntil(archive, 'long-sleep', 'nap')
  await archive.cancel('long-sleep')
  await archive.outcome('long-sleep')
  await stop()
}

async function fillSchedules({ schedules, archive }, slots) {
  await schedules.set('has-sent', slots, 'has-sent', { everyMs: 100, missed: 'all' })
  const controller = new AbortController()
  schedules.events.subscribe(() => controller.abort())
  await schedules.work({ signal: controller.signal })
  await schedules.set('changed', slots, 'before', { everyMs: 1 })
  await sleep(5)
  await schedules.set('changed', slots, 'changed', { everyMs: CENTURY_MS, key: 'k', headers: { h: 'v' }, priority: 3 })
  await schedules.set('nightly', slots, 'nightly', { cron: '30 2 * * *', timeZone: 'Europe/Berlin', overlap: 'skip' })
  await schedules.runNow('nightly')
  await schedules.set('starts-runs', archive, { name: 'done' }, { cron: '* * * * * *' })
}

async function fillOpenRuns({ orders, tasks, functions, handle }) {
  await Promise.all(Object.entries(LAST_STEPS).map(([id, step]) => startUntil(orders, id, step)))
  await reach(orders, (await reach(orders, 'parent', 'second')).openId, 'b')
  await reach(orders, (await reach(orders, 'cancelled-parent', 'child')).openId, 'go')
  for (let count = 0; count < 3; count += 1)
    await until(async () => (await handle(await tasks.narrow.receive())) === 'settled')
  await reach(orders, 'half-map', 'map', ({ ended }) => ended >= 3)
  // A bad deploy.
  functions.blocked = (run) => run.waitFor('renamed')
  for (const id of ['taken-value', 'early-value', 'race', 'blocked']) await orders.send(id, 'go', 'old value')
  await orders.send('early-value', 'misspelt', 'unused')
  await reach(orders, 'taken-value', 'b')
  await reach(orders, 'race', 'go', ({ isOver }) => isOver)
  await until(async () => (await orders.status('early-value')).unusedValues.length === 2)
  await until(async () => (await orders.status('blocked')).blocked)
}

/** On a slow machine a lease may end, so an earlier step may come first. */
async function receiveStep(task, payload) {
  const delivery = await task.receive()
  return delivery.payload === payload ? delivery : receiveStep(task, payload)
}

/** Fulfils with the claimed step of each run. */
async function holdSteps({ orders, tasks, handle }) {
  const held = {}
  for (const id of ['claimed-step', 'pending-report', 'claimed-report', 'stopping']) {
    await orders.start(null, { id })
    held[id] = await receiveStep(tasks.manual, `${id}/b`)
  }
  await orders.start(null, { id: 'failing' })
  const bad = await receiveStep(tasks.manual, 'failing/bad')
  await receiveStep(tasks.manual, 'failing/b')
  if ((await handle(bad)) === 'settled') await reach(orders, 'failing', 'map', ({ isOver }) => isOver)
  await orders.cancel('stopping')
  await until(() => held.stopping.signal.aborted)
  await startUntil(orders, 'silent-end', 'b')
  await tasks.manual.purge({ state: 'ready' })
  return held
}

/** The last turn of a run stops the worker, so the results of that run stay in the store. */
async function stopBeforeSweep({ orders, functions }, stop) {
  const stopped = new Promise((resolve) => {
    functions.unswept = async (run) => {
      await run.map('map', 'early', ['a', 'b'])
      resolve(stop())
    }
  })
  await orders.start(LARGE, { id: 'unswept' })
  await stopped
}

/** Stores messages that no worker has seen, and one whose worker has died in its turn. */
async function fillUnseen({ orders, handle }, backend, held) {
  await handle(held['claimed-report'])
  const driver = backend.open('@workflow/orders', { close: async () => {} })
  const token = { session: 'dying', seq: 1, floor: 1 }
  await driver.claim({ token, max: 100, leaseMs: SOON_MS, take: false, consumer: 'dying' })
  await handle(held['pending-report'])
  await orders.send('pending-value', 'go', 'old value')
  for (const id of ['not-begun', 'cancelled-at-once']) await orders.start(LARGE, { id })
  for (const id of ['pending-cancel', 'cancelled-at-once']) await orders.cancel(id)
}
