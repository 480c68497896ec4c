/**
 * Leaves due retries, the listing of a key, the ends of a `ttlMs` and of `forMs`, and cancels from a transaction, on any release from
 * ad2718c6 on. `stores/due-retries.ts` goes on from there.
 */
import { until } from './fill-shop.js'
import { CENTURY_MS, SOON_MS } from './shop.js'

export const LIMITS = { forMs: CENTURY_MS, delayMs: CENTURY_MS / 2 }
const OUTAGE = { ms: 0, calls: 1, error: 'Outage: 503' }

export async function fillDueRetries({ Queue }, backend) {
  const due = new Queue('due', { backend, perKey: {} })
  await due.enqueueAll(['cured', 'lost cause'].map((id) => ({ id, payload: id, key: id })))
  for (const delivery of [await due.receive(), await due.receive()]) await delivery.requeue({ delayMs: 50 })
  await until(async () => (await due.stats()).ready === 2)
  await due.retries.runAll(({ id }) => id === 'cured')
  await due.enqueue('later', { id: 'later', key: 'k', delayMs: CENTURY_MS })
  await Array.fromAsync(due.peek({ key: 'k', state: 'delayed' }))

  let seq = 0
  const nextToken = () => ({ session: 'expirer', seq: ++seq, floor: seq })
  /** The waits of a real worker would be over before a test reads the store. So the driver claims the message, and may settle it. */
  async function claim(name, options, entry, outage) {
    await new Queue(name, { backend, ...options }).enqueue(name, { id: 'a', ...entry })
    const driver = backend.open(name, { close: async () => {} })
    const request = { max: 1, leaseMs: SOON_MS, take: false, consumer: 'c', makesDeadLetters: true }
    const [{ id, token }] = (await driver.claim({ ...request, token: nextToken() })).claims
    const wait = { kind: 'requeue', countAttempt: false, isWait: true, delayMs: CENTURY_MS, outage }
    if (outage) await driver.settle([{ ...wait, id, token }], nextToken())
  }
  await claim('expired', {}, { ttlMs: SOON_MS }, OUTAGE)
  await claim('dropped', { whenExpired: 'drop' }, { ttlMs: SOON_MS }, OUTAGE)
  await claim('crashed', { maxDeliveries: 1 })

  const limited = new Queue('limited', { backend })
  await limited.enqueue('refused', { id: 'a' })
  const stop = new AbortController()
  const refuse = () => Promise.reject(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' }))
  const working = limited.runWorker(refuse, { retry: LIMITS, signal: stop.signal, publishReports: false })
  await until(async () => (await limited.stats()).delayed === 1)
  stop.abort()
  await working
}

/** The backend closes before the commit, so the entries stay in the inbox. */
export async function fillCancels({ Queue }, { Schedules }, backend, client) {
  const [jobs, schedules] = [new Queue('jobs', { backend }), new Schedules('shop', { backend })]
  await jobs.enqueueAll(['cancelled', 'spared', 'replaced'].map((id) => ({ id, payload: id })))
  await schedules.set('removed', jobs, 'slot', { everyMs: CENTURY_MS })
  await client.query('BEGIN')
  for (const id of ['cancelled', 'replaced']) await jobs.cancelWithin(client, id)
  await jobs.cancelWithin(client, 'spared', { expect: { state: 'claimed' } })
  await jobs.enqueueWithin(client, 'newer', { id: 'replaced' })
  await schedules.removeWithin(client, 'removed')
  await schedules.setWithin(client, 'new', jobs, 'slot', { everyMs: CENTURY_MS })
  await backend.close()
  await client.query('COMMIT')
}
