/** One worker process. It stops gracefully at SIGTERM, and when its parent dies. */
import { runWorker } from 'millrace'
import { openBackend } from './backend.ts'
import { Client } from './client.ts'
import { importFiles } from './pipeline.ts'

const orphaned = new AbortController()
process.on('disconnect', () => orphaned.abort())
process.channel?.unref()

const [store = '', apiUrl = ''] = process.argv.slice(2)
const backend = openBackend(store)
const working = runWorker(importFiles(backend, new Client(apiUrl)), {
  signal: orphaned.signal,
  onFailure() {}, // the dashboard shows them
  onReport: () => process.connected && process.send?.('reported'),
})
process.send?.('ready')
await working
await backend.close()
