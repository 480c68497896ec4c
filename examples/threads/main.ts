/** Runs handlers in threads. The main thread stays free, so it renews the leases, and can end a thread that never answers. */
import { mergeMap, pipe, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Piscina } from 'piscina'

const pool = new Piscina({
  filename: new URL('thread.mjs', import.meta.url).href,
  name: 'work',
  maxThreads: 2,
  resourceLimits: { maxOldGenerationSizeMb: 64 },
})

await using jobs = new Queue<string>('jobs', { backend: memoryBackend(), maxDeliveries: 1, onWarning() {} })
const names = ['loop', 'crash', 'hoard', 'count']
await jobs.enqueueAll(names.map((name) => ({ id: name, payload: name })))

const flow = pipe(
  jobs.source({ until: 'empty' }),
  mergeMap(({ payload, signal }) => pool.run(payload, { signal }), {
    concurrency: pool.maxThreads,
    timeoutMs: 5_000,
    storeResult: true,
  }),
)
// These jobs call no service, so a timeout means a bad job and not an outage.
await runWorker(flow, { outlastOutages: false })
await pool.destroy()

for (const name of names) {
  const outcome = await jobs.outcome(name)
  if (outcome.state === 'done') console.log(name, outcome.result)
  if (outcome.state === 'dead') console.log(name, outcome.reason.match(/Timeout|exited|memory limit/)?.[0])
}

// Prints:
// loop Timeout
// crash exited
// hoard memory limit
// count 500500
