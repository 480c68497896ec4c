/** A small service with each kind of content, and all that its users can see of that content. */
import { type Backend, bytes, Queue, Topic } from 'millrace'
import type { ExportedMessage } from 'millrace/driver'
import { Schedules, Workflow } from 'millrace/workflow'
import { DriverClient } from '../support/driver-client.ts'
import { until } from '../support/wait.ts'

export const DAY_MS = 86_400_000

export const LONG_AGO = Date.UTC(2020, 0)

/** A message to import, for a state that a test could otherwise reach only by waiting. */
export function exported(id: string, fields: Partial<ExportedMessage> = {}): ExportedMessage {
  const life = { enqueuedAt: LONG_AGO, arrivedAt: LONG_AGO, attempt: 1, deliveryCount: 0, returns: 0, errors: [] }
  return { id, state: 'ready', bytes: Buffer.from('1'), priority: 0, whenExpired: 'drop', ...life, ...fields }
}

export function orderOf(backend: Backend) {
  const orders = new Workflow<string, unknown>('order', { backend })
  const ship = new Queue<string>('ship', { backend })
  const charged: string[] = []
  const work = (signal: AbortSignal) =>
    orders.work(
      async (run, kind) => {
        const charge = await run.do('charge', () => charged.push(run.id) && `charge of ${run.id}`)
        if (kind === 'sleeps') await run.sleep('nap', DAY_MS)
        return [charge, await (kind === 'ships' ? run.step('ship', ship, 'parcel') : run.waitFor('go'))]
      },
      { signal },
    )
  return { orders, ship, charged, work }
}

async function fillJobs(backend: Backend): Promise<void> {
  const jobs = new Queue<string>('jobs', { backend, maxDeliveries: 3, history: {}, ttlMs: DAY_MS })
  const client = new DriverClient(backend, 'jobs')
  const settle = async (id: string, end: object) => {
    await jobs.enqueue(id, { id, key: 'ké\\y', headers: { trace: 'ü\n' } })
    const { token } = await client.one()
    const log = { lines: [{ at: 1, attempt: 1, text: 'the lease of a line' }], written: 1 }
    const newCursor = { bytes: Buffer.from('{"page":2}') }
    await client.driver.settle([{ id, token, log, newCursor, ...end }], client.token())
  }
  await settle('done', { kind: 'ack' })
  await settle('dead-z', { kind: 'dead-letter', reason: 'no paper', stack: 'at print' })
  await settle('dead-a', { kind: 'dead-letter', reason: 'no ink' })
  await settle('retry-later', { kind: 'requeue', delayMs: DAY_MS, countAttempt: true, reason: 'later' })
  await settle('retry', { kind: 'requeue', delayMs: 0, countAttempt: true, reason: 'again' })
  await jobs.enqueueAll(['z', 'y', 'x', 'id with ☃/{}%\\'].map((id) => ({ id, payload: id, priority: 5 })))
  await jobs.enqueueAll(['late-z', 'late-a'].map((id) => ({ id, payload: id, delayMs: DAY_MS })))
  await jobs.enqueue('x'.repeat(20_000), { id: 'urgent', priority: 1 })
  await jobs.configure({ limits: { maxLength: 2, whenFull: 'dropOldest' } })
}

/** A worker was killed while it held a message, which has a follow-up. */
async function fillPages(backend: Backend): Promise<void> {
  const pages = new Queue<string>('pages', { backend })
  const client = new DriverClient(backend, 'pages')
  await pages.enqueueAll(['held', 'changed', 'next'].map((id) => ({ id, payload: 'first' })))
  const claims = await client.claim(2)
  await pages.enqueue('second', { id: 'changed', ifExists: 'again' })
  await pages.close()
  const [renewed] = await client.driver.renew(claims.map(({ id, token }) => ({ id, token, leaseMs: 1 })))
  await until('the leases end', async () => (await client.driver.exportQueue()).now > renewed.leaseExpiresAt)
}

async function fillTenants(backend: Backend): Promise<void> {
  const tenants = new Queue<string>('tenants', { backend, perKey: { concurrency: 1, whenFailed: 'wait' } })
  await tenants.enqueueAll(['a9', 'a2', 'b1', 'c1'].map((id) => ({ id, payload: id, key: id.charAt(0) })))
  const client = new DriverClient(backend, 'tenants')
  const { id, token } = await client.one()
  await client.driver.settle([{ id, token, kind: 'requeue', delayMs: DAY_MS, countAttempt: true }], client.token())
  await tenants.enqueue('b2', { key: 'b', delayMs: DAY_MS })
  await tenants.configure({ perKey: { concurrency: 1, whenFailed: 'wait', maxLength: 1 } })
  await tenants.pause({ key: 'c' })
  await tenants.pause({ key: 'without messages' })
}

async function fillRuns(backend: Backend): Promise<void> {
  const { orders, work } = orderOf(backend)
  const stop = new AbortController()
  const working = work(stop.signal)
  for (const id of ['sleeps', 'ships', 'waits']) {
    await orders.start(id, { id })
    await until(`${id} stands at its second step`, async () => (await orders.status(id))?.steps.length === 2)
  }
  stop.abort()
  await working
  await orders.start('waits', { id: 'not-begun' })
}

/** Closes the backend at its end. */
export async function fillShop(backend: Backend): Promise<void> {
  await fillJobs(backend)
  await fillTenants(backend)
  await fillRuns(backend)
  const paused = new Queue('paused', { backend, codec: bytes(), ageing: { stepMs: DAY_MS } })
  await paused.enqueueAll([3, 0, 3].map((priority) => ({ payload: Buffer.from([0, 255, priority]), priority })))
  await paused.pause()
  await new Queue('empty', { backend, rate: { limit: 5, perMs: 1_000 } }).stats()
  const news = new Topic<string>('news', { backend })
  for (const name of ['mail', 'push']) await news.group(name)
  await news.publish('headline')
  const schedules = new Schedules('shop', { backend })
  await schedules.set('report', new Queue('reports', { backend }), 'daily', { cron: '30 2 * * *' })
  await schedules.pause('report')
  await fillPages(backend)
  await backend.close()
}

/** Reads through the verbs for people, which the copy does not use. They do what is due, so a lost lease has ended by then. */
export async function contentOf(backend: Backend) {
  const content: Record<string, unknown> = {}
  for (const name of (await backend.queues()).filter((each) => each !== 'pages')) {
    const { driver } = new DriverClient(backend, name)
    const page = { limit: 100 }
    const pages = await Promise.all([
      driver.list('ready', page),
      driver.list('delayed', page),
      driver.deadLetters(page),
    ])
    const [ready, delayed, dead] = pages.map(({ items }) => items.map(({ id }) => id))
    // A due time that lies centuries ahead has no room for the order within its millisecond.
    if (name.startsWith('@')) delayed.sort()
    const inspected = await Promise.all([...ready, ...delayed, ...dead].map((id) => driver.inspect(id)))
    const { paused, limited } = await driver.stats()
    const messages = inspected.map((message) => ({ ...message, bytes: Buffer.from(message.bytes) }))
    content[name] = { settings: await driver.settings({}), paused, limited, bytes: await driver.usedBytes(), messages }
  }
  return content
}
