/** A worker of `adaptive.ts`. Says when it is ready. Each message of its parent then starts a new worker, or stops the last one. */
import { Agent, get } from 'node:http'
import { adaptive, Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'

export type Rule = number | { readonly max: number }

const [url = '', name = '', service = ''] = process.argv.slice(2)
const queue = new Queue(name, { backend: redisBackend(url) })
const agent = new Agent({ keepAlive: true })

function call(): Promise<void> {
  return new Promise((resolve, reject) => {
    get(service, { agent }, (response) => response.resume().on('end', resolve)).on('error', reject)
  })
}

function ask<T>(): Promise<T> {
  process.send?.('ready')
  return new Promise((resolve) => process.once('message', (message) => resolve(message as T)))
}

process.once('disconnect', () => process.exit())
await Promise.all([queue.stats(), call()])
for (;;) {
  const rule = await ask<Rule>()
  const stop = new AbortController()
  process.once('message', () => stop.abort())
  const concurrency = typeof rule === 'number' ? rule : adaptive(rule)
  await queue.runWorker(call, { concurrency, signal: stop.signal, handleSignals: false })
}
