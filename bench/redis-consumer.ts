/** The second process of the scenarios in `redis.ts`. Its parent starts the consumer and gets its progress. */

import type { Answer, Request } from './redis/child.js'
import { productNamed } from './redis/products.js'
import { type Connection, now, type Store } from './redis/store.js'

/** The interval of progress reports. */
const TELL_MS = 10

const [name = '', host = '', port] = process.argv.slice(2)
const product = await productNamed(name)
let connection: Connection | undefined
let store: Store | undefined
let stop = new AbortController()
let consuming: Promise<unknown> = Promise.resolve()
let handled = 0
let lastAt = 0

function tell(answer: Answer): void {
  process.send?.(answer)
}

async function open(queue: string): Promise<void> {
  connection = await product.connect({ host, port: Number(port) })
  store = await connection.open(queue)
  handled = 0
  tell({ kind: 'opened' })
}

function consume(size: number): void {
  stop = new AbortController()
  const progress = () => tell({ kind: 'progress', handled, at: lastAt })
  const handler = async () => {
    handled += 1
    lastAt = now()
  }
  const telling = setInterval(progress, TELL_MS)
  consuming = (store?.consume(size, handler, stop.signal) ?? Promise.resolve()).finally(() => clearInterval(telling))
  tell({ kind: 'progress', handled, at: now() })
}

async function end(): Promise<void> {
  stop.abort()
  await consuming
  await connection?.close()
  tell({ kind: 'stopped', at: lastAt })
}

function memory(): void {
  globalThis.gc?.()
  const { rss, heapUsed } = process.memoryUsage()
  tell({ kind: 'memory', rss, heap: heapUsed })
}

async function answer(request: Request): Promise<void> {
  if (request.kind === 'open') await open(request.queue)
  else if (request.kind === 'consume') consume(request.size)
  else if (request.kind === 'stop') await end()
  else memory()
}

process.on('message', (request: Request) => void answer(request))
// A peer may leave timers behind that would keep the process alive.
process.once('disconnect', () => process.exit())
tell({ kind: 'ready' })
