/** Leaves messages that wait out an outage, on any release from d6b27d38 on. `stores/outages.ts` goes on from there. */
import { until } from './fill-shop.js'
import { BAD_ROWS, ROWS, range } from './imports.js'
import { SOON_MS } from './shop.js'

export const HOOKS = range(0, 8).map((n) => `hook ${n}`)
export const FIRST_UNSAVED_ROW = 5

export function refuse() {
  throw Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:443'), { code: 'ECONNREFUSED' })
}

/** The flow of the queue `name`. Stored cursors and logs belong to these pipelines, so never change one. */
export function flowOf({ mapParts, mapPayload, mergeMap, pipe, Queue }, backend, name, call, options) {
  const send = mergeMap(({ payload }) => call(payload), 2, { name: 'send' })
  const save = mergeMap((row) => (BAD_ROWS.includes(row.payload) ? row.deadLetter('bad') : call(row.payload)), 1)
  const setAside = { to: new Queue('bad-rows', { backend }) }
  const steps = {
    hooks: [send],
    lone: [send],
    staged: [mapPayload(String, { concurrency: 1 }), send],
    file: [
      mapParts(() => range(0, ROWS), save, { resumable: true, setAside }),
      mergeMap(({ payload }) => call(payload.counts), 1),
    ],
  }
  return pipe(new Queue(name, { backend, onWarning() {} }).source(options), ...steps[name])
}

export async function fillOutages(millrace, backend) {
  const stop = new AbortController()
  const workers = []
  async function fail(name, ids, { call = refuse, key, settings, leaseMs, signal = stop.signal } = {}) {
    const queue = new millrace.Queue(name, { backend, maxDeliveries: 1, ...settings })
    await queue.enqueueAll(ids.map((id) => ({ payload: id, id, key })))
    const flow = flowOf(millrace, backend, name, call, { leaseMs })
    workers.push(millrace.runWorker(flow, { signal, handleSignals: false, publishReports: false, onFailure() {} }))
    await until(async () => {
      for await (const { log } of queue.peek({ ids })) if (log?.length > 0) return true
    })
  }
  await Promise.all([
    fail('hooks', HOOKS, { key: 'anna', settings: { perKey: {} } }),
    fail('lone', ['lone']),
    fail('file', ['file'], { call: (row) => row < FIRST_UNSAVED_ROW || refuse() }),
  ])
  stop.abort()
  await Promise.all(workers)

  // This message waits in its lane when the process is killed.
  const never = new AbortController().signal
  await fail('staged', ['staged'], { settings: { maxDeliveries: 2 }, leaseMs: SOON_MS, signal: never })
}
