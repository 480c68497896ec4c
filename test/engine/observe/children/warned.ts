/**
 * Uses queues without listening to anything, and sends the warnings that it gets to the test.
 *
 * The library warns once a minute and kind, so each case needs a process of its own.
 */
import { setImmediate, setTimeout } from 'node:timers/promises'
import { type Backend, type Codec, consume, mergeMap, pipe, Queue, run } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import '../../../support/children/steady-timers.js'

export interface Warned {
  readonly name: string
  readonly code: string | undefined
  readonly message: string
}

const [what = '', port] = process.argv.slice(2)
const warnings: Warned[] = []
process.on('warning', ({ name, message, code }: Error & { readonly code?: string }) => {
  warnings.push({ name, code, message })
})

async function orders(): Promise<Queue<string>> {
  const queue = new Queue<string>('orders', { backend: memoryBackend() })
  await queue.enqueueAll(['1', '2', '3'].map((payload) => ({ payload, id: `order-${payload}` })))
  return queue
}

function failing(): never {
  throw new Error('out of paper')
}

/** Waits for the warning, and then lets the worker try again for a while. */
async function unreachable(backend: Backend): Promise<void> {
  const queue = new Queue<string>('orders', { backend })
  consume(queue.source(), () => {}).catch(() => {})
  while (warnings.length === 0) await setTimeout(10)
  await setTimeout(1_000)
}

const CASES: Readonly<Record<string, () => Promise<unknown>>> = {
  'a failure': async () => void (await run(pipe((await orders()).source({ until: 'empty' }), mergeMap(failing, 1)))),
  'a failure with a report': async () => {
    const flow = pipe((await orders()).source({ until: 'empty' }), mergeMap(failing, 1))
    await run(flow, { onFailure: () => {} })
  },
  'a failure with events': async () => {
    const source = (await orders()).source({ until: 'empty' })
    source.events.subscribe()
    await run(pipe(source, mergeMap(failing, 1)))
  },
  'bytes that cannot be decoded': async () => {
    const codec: Codec<string> = { name: 'write-only', encode: () => new Uint8Array(1), decode: failing }
    const queue = new Queue<string>('orders', { backend: memoryBackend(), codec })
    await queue.enqueue('1', { id: 'order-1' })
    await consume(queue.source({ until: 'empty' }), () => {})
  },
  'redis on a wrong port': () => unreachable(redisBackend(`redis://127.0.0.1:${port}`)),
  'etcd on a wrong port': () => unreachable(etcdBackend({ hosts: `http://127.0.0.1:${port}` })),
  'another setting': async () => {
    const backend = memoryBackend()
    await new Queue<string>('orders', { backend, maxDeliveries: 4 }).stats()
    const queue = new Queue<string>('orders', { backend, maxDeliveries: 6 })
    for (let call = 0; call < 3; call += 1) await queue.stats()
  },
}

await CASES[what]?.()
// Node emits a warning a tick after `emitWarning`.
await setImmediate()
process.send?.(warnings, () => process.exit())
