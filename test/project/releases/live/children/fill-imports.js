/** Leaves a half-done file for each pipeline of `imports.js`, a shared limit and a report. `stores/imports.ts` goes on from there. */
import { createHash } from 'node:crypto'
import { until } from './fill-shop.js'
import { importFile } from './imports.js'
import { CENTURY_MS, SOON_MS } from './shop.js'

const STOPS = {
  rows: { stopsAt: 'save 5' },
  gap: { stopsAt: 'save 7', hangs: ['save 2'] },
  rich: { stopsAt: 'save 5' },
  by: { stopsAt: 'save 5' },
  pages: { stopsAt: 'save 6' },
  parts: { stopsAt: 'save 5' },
  'paged-parts': { stopsAt: 'save 6' },
  'first-of-two': { stopsAt: 'check 5' },
  'second-of-two': { stopsAt: 'save 5' },
  'after-two': { stopsAt: 'finish' },
  'named-two': { stopsAt: 'save 5' },
  'mixed-two': { stopsAt: 'save 5' },
  broadcast: { stopsAt: 'index' },
  'set-aside': { stopsAt: 'save 5' },
}

export async function fillImports(millrace, backend) {
  const open = (name, options) => new millrace.Queue(name, { backend, ...options })
  const add = (name, options) => open(name, options).enqueue('file', { id: 'file' })
  for (const [name, stop] of Object.entries(STOPS)) {
    await add(name)
    await importFile(millrace, backend, name, stop)
  }
  await add('dead', { maxDeliveries: 1 })
  await until(async () => {
    await importFile(millrace, backend, 'dead', { fails: 'save 5' })
    return (await open('dead').stats()).dead === 1
  })
  await fillLimits(millrace, backend, open('limited'))
  await fillReport(millrace, backend, open('reported'))

  // This file stays claimed, and only a renewal of its lease stores the cursor.
  await add('crashed')
  void importFile(millrace, backend, 'crashed', { hangs: ['save 5'], leaseMs: SOON_MS })
  const driver = backend.open('crashed', { close: async () => {} })
  const cursorOf = async () => Buffer.from((await driver.list('claimed', { limit: 1 })).items[0]?.cursor ?? [])
  await until(async () => (await cursorOf()).includes('"runs":[5'))
}

/** The key `anna` has used up its limit, `ben` cools down, and `carl` has room for one more call. */
export function limitedCalls({ mergeMap, rateLimit }, backend, call) {
  const limit = { name: 'api', backend, limit: 2, burst: 2, perMs: CENTURY_MS, by: ({ payload }) => payload }
  return [rateLimit(limit), mergeMap(({ payload }) => call(payload), 1)]
}

async function fillLimits(millrace, backend, queue) {
  await queue.enqueueAll(['anna', 'anna', 'carl', 'ben'].map((payload) => ({ payload })))
  const stop = new AbortController()
  const steps = limitedCalls(millrace, backend, (key) => {
    if (key === 'ben') throw new millrace.RetryAfter(CENTURY_MS / 2)
  })
  const working = millrace.run(millrace.pipe(queue.source(), ...steps), { signal: stop.signal })
  const limit = backend.open('@limit/api', { close: async () => {} })
  const ben = createHash('sha256').update('ben').digest('base64url').slice(0, 22)
  await until(async () => (await queue.stats()).ackedTotal === 3 && (await limit.book(ben, {})).cooldownMs > 0)
  stop.abort()
  await working
}

/** A report expires within seconds. So the driver stores its bytes again, for longer. */
async function fillReport({ mapPayload, mergeMap, pipe, run }, backend, queue) {
  await queue.enqueue('page')
  const steps = [mapPayload(String, { name: 'render', concurrency: 2 }), mergeMap(() => {}, 3, { name: 'save' })]
  const stop = new AbortController()
  const working = run(pipe(queue.source(), ...steps), { signal: stop.signal, publishReports: true, reportEveryMs: 200 })
  const reports = backend.open('@flow-reports/reported', { close: async () => {} })
  const { bytes } = await until(async () => (await reports.list('delayed', { limit: 1 }).catch(() => {}))?.items[0])
  const message = { id: 'kept', bytes, priority: 0, delayMs: CENTURY_MS, ttlMs: 1 }
  await reports.enqueue([message], { session: 'keeper', seq: 1, floor: 1 })
  stop.abort()
  await working
}
