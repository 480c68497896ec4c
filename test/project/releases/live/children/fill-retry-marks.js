/**
 * Stores retry marks, an unstored result, an ack after a cancel, a follow-up, bounded maps and the pulse of a schedule worker, on any
 * release from 27ee7ad5 on. `stores/retry-marks.ts` continues from there. Stored runs replay `importRows`, so never change it.
 */
import { until } from './fill-shop.js'
import { CENTURY_MS } from './shop.js'

export const LIMITS = { attempts: { attempts: 3 }, forMs: { forMs: CENTURY_MS } }
/** These rows are large enough to fill several outbox batches of a bounded map. */
export const ROWS = Array.from({ length: 30 }, (_, n) => `${n}`.padEnd(1_000))

const retention = { outcomesMs: CENTURY_MS, maxOutcomes: 100 }

/** Runs a worker until `isFinished` resolves to true. */
async function workUntil(queue, handler, options, isFinished) {
  const stop = new AbortController()
  const working = queue.runWorker(handler, { ...options, signal: stop.signal, publishReports: false, onFailure() {} })
  await until(isFinished)
  stop.abort()
  await working
}

export async function fillRetryMarks({ Queue }, backend) {
  for (const [name, limits] of Object.entries(LIMITS)) {
    const queue = new Queue(name, { backend })
    await queue.enqueue('mail', { id: 'a' })
    const fail = () => Promise.reject(new Error('no template'))
    const retry = { ...limits, delayMs: CENTURY_MS / 4 }
    await workUntil(queue, fail, { retry }, async () => (await queue.stats()).delayed === 1)
  }

  const results = new Queue('results', { backend, retention })
  await results.enqueue('job', { id: 'unstored' })
  await workUntil(
    results,
    () => 7,
    {},
    async () => (await results.stats()).ackedTotal === 1,
  )
  await results.enqueue('job', { id: 'cancelled' })
  const cancelled = await results.receive()
  await results.cancel('cancelled')
  await cancelled.ack('finished')

  const documents = new Queue('documents', { backend, leaseMs: 2_000 })
  await documents.enqueue('version 1', { id: 'a' })
  await documents.receive()
  await documents.enqueue('version 2', { id: 'a', ifExists: 'again' })
}

/** `library` is `millrace/workflow`. */
export function openImports({ Task, Workflow }, backend) {
  const rows = new Task('rows', { backend, retention })
  const imports = new Workflow('imports', { backend, keepMs: CENTURY_MS, checkMs: 200 })
  const importRows = (run) => run.map('rows', rows, ROWS, { concurrency: 3 })
  /** Starts a worker, and returns the function that stops it. */
  function work() {
    const controller = new AbortController()
    const working = imports.work(importRows, { signal: controller.signal, onFailure() {} })
    return () => Promise.all([controller.abort(), working])
  }
  return { rows, imports, work }
}

export async function fillBoundedMaps({ Queue }, library, backend) {
  const { rows, imports, work } = openImports(library, backend)
  const stop = work()
  /** Acks the first two rows of the run, and waits until the map has refilled its slots. */
  async function begin(id) {
    await imports.start(null, { id })
    for (const n of [0, 1]) await (await rows.receive()).ack(n)
    await until(async () => (await rows.size()) === 3)
  }
  await begin('failed')
  await (await rows.receive()).deadLetter('a bad row')
  await imports.outcome('failed')
  await begin('open')
  await stop()

  const schedules = new library.Schedules('billing', { backend })
  await schedules.set('rarely', new Queue('bills', { backend }), 'bill', { everyMs: CENTURY_MS })
  const controller = new AbortController()
  const working = schedules.work({ signal: controller.signal })
  const records = backend.open('@schedules/billing', { close: async () => {} })
  await until(async () => (await records.explain('worker/')).state === 'delayed')
  controller.abort()
  await working
}
