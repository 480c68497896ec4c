/** Runs the pipeline of the example from each `start` to the next `stop`, and reports each stop. */
import { on } from 'node:events'
import { runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { ingest } from '../../../../../examples/ingest/pipeline.ts'
import { SearchIndex } from '../../../../../examples/ingest/search-index.ts'
import { openInbox } from '../../../../support/examples/ingest/inbox.ts'
import { keepSteadyTime } from '../../../../support/steady-time.ts'

export type Order =
  { readonly type: 'start'; readonly drainMs: number; readonly graceMs: number } | { readonly type: 'stop' }

keepSteadyTime()
process.on('disconnect', () => process.exit(1))
// Listens first, because an order may come while the inbox opens.
const orders = on(process, 'message') as AsyncIterable<[Order]>
const [address = '', apiUrl = '', indexPath = ''] = process.argv.slice(2)
const index = new SearchIndex(indexPath)
const limits = memoryBackend()
const inbox = await openInbox(JSON.parse(address))

let shutdown = new AbortController()
for await (const [order] of orders) {
  if (order.type === 'stop') shutdown.abort()
  else {
    shutdown = new AbortController()
    const options = { signal: shutdown.signal, drainMs: order.drainMs, graceMs: order.graceMs }
    void runWorker(ingest(inbox.source(), apiUrl, index, limits), options).then(() => process.send?.('stopped'))
  }
}
