/**
 * Leaves retries, a named default, a long integer, a slot and requests that name their run, on any release from c82831e8 on.
 * `stores/deadlines.ts` goes on from there. Stored runs replay these functions, so never change one.
 */
import { reach, until } from './fill-shop.js'
import { CENTURY_MS } from './shop.js'

export const LONG_ERROR = `declined: ${'x'.repeat(300)}`
/** A `number` prints these digits too, so only the mark of the payload keeps them a string. */
export const LONG_INTEGER = '10000000000000000'
export const NAMES_ITS_DEFAULT = { limits: { maxLength: 1, whenFull: 'reject' } }

export async function fillDeadlines({ Queue }, { serve }, backend) {
  const retries = new Queue('retries', { backend, ttlMs: CENTURY_MS })
  await retries.enqueue('waits', { id: 'waits' })
  for (const delayMs of [0, 0, CENTURY_MS / 2]) await (await retries.receive()).requeue({ delayMs, reason: LONG_ERROR })
  await retries.enqueue('due', { id: 'due' })
  await (await retries.receive()).requeue({ delayMs: 50, reason: 'busy' })
  await until(async () => (await retries.stats()).ready === 1)

  await new Queue('named', { backend, ...NAMES_ITS_DEFAULT }).configure({ limits: { whenFull: 'dropOldest' } })

  const { url } = await serve({ queues: [new Queue('foreign', { backend })], authorize: () => true })
  const request = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: `{"payload":${LONG_INTEGER}}`,
  }
  const answer = await fetch(new URL('queues/foreign/push', url), request)
  if (!answer.ok) throw new Error(await answer.text())
}

async function play(run) {
  if (run.id === 'deleting') return null
  if (run.id !== 'undo-failed') return run.waitFor('approval')
  run.undo('refund', () => Promise.reject(new Error('no refund')), { maxDeliveries: 1 })
  await run.do('ship', () => Promise.reject(new Error('no parcel')), { maxDeliveries: 1 })
}

/** `library` is `millrace/workflow`. */
export function openInvoices({ Workflow }, backend) {
  const invoices = new Workflow('invoices', { backend, keepMs: CENTURY_MS })
  /** Starts a worker, and returns the function that stops it. */
  function work() {
    const controller = new AbortController()
    const working = invoices.work(play, { signal: controller.signal, onFailure() {} })
    return () => Promise.all([controller.abort(), working])
  }
  return { invoices, work }
}

export async function fillInstances({ Queue }, library, backend) {
  const schedules = new library.Schedules('billing', { backend })
  await schedules.set('rarely', new Queue('slots', { backend }), 'bill', { everyMs: CENTURY_MS })
  await schedules.runNow('rarely')

  const { invoices, work } = openInvoices(library, backend)
  const stop = work()
  for (const id of ['approved', 'cancelled', 'undo-failed', 'deleting']) await invoices.start(null, { id })
  for (const id of ['approved', 'cancelled']) await reach(invoices, id, 'approval')
  for (const id of ['undo-failed', 'deleting']) await invoices.outcome(id)
  await stop()
  const instanceOf = async (id) => (await invoices.status(id)).instance
  const expect = { instance: await instanceOf('approved'), step: 'approval' }
  await invoices.send('approved', 'approval', 'yes', { expect })
  await invoices.cancel('cancelled', { expect: { instance: await instanceOf('cancelled') } })
  await invoices.delete('deleting')
}
