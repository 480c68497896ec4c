import { isMainThread, parentPort, Worker } from 'node:worker_threads'

if (isMainThread) {
  const thread = new Worker(new URL(import.meta.url))
  process.once('SIGTERM', () => thread.postMessage('stop'))
} else {
  const { work } = await import('./job.js')
  const stop = new AbortController()
  parentPort.once('message', () => stop.abort())
  await work({ signal: stop.signal })
}
