/** A request waits for the value that its handler returns. On Redis, the handler may run on another machine. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using prices = new Queue<string>('prices', { backend: memoryBackend() })

function priceOf({ payload }: { payload: string }): number {
  if (payload !== 'tea') throw new Error(`we sell no ${payload}`)
  return 3
}
const stop = new AbortController()
// The requester gets the error, so we need no warning.
const worker = prices.runWorker(priceOf, { signal: stop.signal, onFailure: () => {} })

console.log('tea costs', await prices.request<number>('tea'))
await prices.request('gold').catch((error) => console.log(error.name))

stop.abort()
await worker
await prices.request('tea', { timeoutMs: 100 }).catch((error) => console.log(error.name))

// Prints:
// tea costs 3
// RequestFailedError
// RequestTimeoutError
