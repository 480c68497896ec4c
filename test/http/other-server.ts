/** Serves one queue in a process of its own, and sends its URL to the test. */
import { Queue } from 'millrace'
import { serve } from 'millrace/http'
import { backendOf } from '../support/http/backends.ts'
import '../support/children/steady-timers.js'

const [store = '', address = '', name = ''] = process.argv.slice(2)
const queue = new Queue(name, { backend: backendOf(store, address) })
const server = await serve({ queues: [queue], authorize: () => true, bodyTimeoutMs: 3_600_000 })
process.send?.(server.url)
