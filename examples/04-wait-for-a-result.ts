/** A producer waits for the result of its message. The worker may be another process. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using reports = new Queue<{ month: string }>('reports', { backend: memoryBackend(), maxDeliveries: 1 })

async function build(month: string): Promise<{ url: string }> {
  if (!/^\d{4}-\d{2}$/.test(month)) throw new RangeError(`no such month: ${month}`)
  return { url: `/reports/${month}.pdf` }
}

const stop = new AbortController()
const worker = reports.runWorker(({ payload }) => build(payload.month), {
  concurrency: 4,
  storeResult: true,
  signal: stop.signal,
  onFailure: ({ error }) => console.log(`failed: ${error}`),
})

for (const month of ['2026-11', 'soon']) {
  const { id } = await reports.enqueue({ month })
  console.log(await reports.outcome(id, { timeoutMs: 5_000 }))
}
stop.abort()
await worker

// Prints:
// { state: 'done', result: { url: '/reports/2026-11.pdf' } }
// failed: RangeError: no such month: soon
// { state: 'dead', reason: 'RangeError: no such month: soon' }
