/** A worker of `shared-limit.ts`. Says when it is ready, and then waits for the options of its limit. */
import { once } from 'node:events'
import { Agent, get } from 'node:http'
import { mergeMap, pipe, Queue, rateLimit, run } from 'millrace'
import { BACKENDS, type StoreName } from './backends.js'

const [store, url = '', name = '', api = ''] = process.argv.slice(2)
const backend = BACKENDS[store as StoreName](url)
const queue = new Queue(name, { backend })
const agent = new Agent({ keepAlive: true })

function request(path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    get(api + path, { agent }, (response) => response.resume().on('end', resolve)).on('error', reject)
  })
}

process.once('disconnect', () => process.exit())
await Promise.all([queue.stats(), request('/warm-up')])
process.send?.('ready')
const [{ limit, perMs }] = await once(process, 'message')
await run(
  pipe(
    queue.source(),
    rateLimit({ name, backend, limit, perMs }),
    mergeMap(() => request('/call'), 4),
  ),
)
