/**
 * Leaves limits of single keys, a paused workflow and runs in an outage, on any release from 9bc5c828 on.
 * `stores/plans.ts` goes on from there.
 */
import { refuse } from './fill-outages.js'
import { until } from './fill-shop.js'
import { range } from './imports.js'
import { CENTURY_MS } from './shop.js'

export const PLANS = {
  gold: { concurrency: 3, rateLimits: { api: 100 } },
  idle: { concurrency: 7 },
  trial: { concurrency: 5, rate: { limit: 2 } },
}

export async function fillPlans({ Queue }, backend) {
  const rate = { limit: 10, perMs: CENTURY_MS, perKey: true }
  const queue = new Queue('plans', { backend, perKey: { concurrency: 1 }, rate, limits: { maxClaimed: 20 } })
  for (const [key, limits] of Object.entries(PLANS)) await queue.setKeyLimits(key, limits)
  await queue.enqueue('spends one start', { key: 'trial' })
  await queue.take()
  for (const key of ['gold', 'trial', 'plain', 'paused']) {
    await queue.enqueueAll(range(0, 5).map((payload) => ({ payload, key })))
  }
  await queue.pause({ key: 'paused' })
}

/** Serves a workflow, and returns the function that stops it. Stored runs belong to these steps, so never change one. */
export function serveOrders(orders, call) {
  const stop = new AbortController()
  async function order(run) {
    run.undo('refund', () => call('refund'))
    await run.do('charge', () => call('charge'))
    return run.do('ship', () => call('ship'))
  }
  const working = orders.runWorker(order, { signal: stop.signal, handleSignals: false, onFailure() {} })
  return () => {
    stop.abort()
    return working
  }
}

export async function fillRunOutages({ Workflow }, backend) {
  const orders = new Workflow('orders', { backend, keepMs: CENTURY_MS, onWarning() {} })
  const stop = serveOrders(orders, (step) => step === 'charge' || refuse())
  const waitsFor = (id, step) => until(async () => (await orders.status(id)).outage?.step === step)
  for (const id of ['ships', 'refunds']) {
    await orders.start(null, { id })
    await waitsFor(id, 'ship')
  }
  await orders.cancel('refunds')
  await waitsFor('refunds', 'refund')
  await orders.pause()
  await stop()
}
