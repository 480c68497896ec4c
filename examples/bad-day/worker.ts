/** One worker process. It stops gracefully at SIGTERM, and when its parent dies. */
import { run } from 'millrace'
import { openBackend } from './backend.js'
import { Client } from './client.js'
import { importFiles } from './pipeline.js'

const stop = new AbortController()
for (const name of ['SIGTERM', 'disconnect']) process.on(name, () => stop.abort())
process.channel?.unref()

const [store = '', apiUrl = ''] = process.argv.slice(2)
const backend = openBackend(store)
process.send?.('ready')
await run(importFiles(backend, new Client(apiUrl)), {
  signal: stop.signal,
  drainMs: 2_000, // the rows in flight may finish, so that they are not paid twice
  publishReports: true,
  onFailure() {}, // the dashboard shows them
})
await backend.close()
