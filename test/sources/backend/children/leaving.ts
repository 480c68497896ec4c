/** Does one thing on a backend, and then ends without closing it. */
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

const BACKENDS: Readonly<Record<string, (target: string) => Backend>> = {
  sqlite: sqliteBackend,
  redis: redisBackend,
  'a Redis cluster': redisBackend,
  'Redis behind Sentinel': (options) => redisBackend(JSON.parse(options)),
  etcd: (hosts) => etcdBackend({ hosts }),
  postgres: postgresBackend,
}

const DEEDS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  enqueues: (queue) => queue.enqueue('a', { delayMs: 3_600_000 }),
  'handles a message': async (queue) => {
    await queue.enqueue('a')
    await (await queue.receive())?.ack()
  },
  'polls once': (queue) => queue.tryReceive(),
  'waits twice': async (queue) => {
    for (const _ of [1, 2]) await queue.receive({ signal: AbortSignal.timeout(300) }).catch(() => {})
  },
  'waits for a message': async (queue) => {
    await queue.receive({ signal: AbortSignal.timeout(300) }).catch(() => {})
  },
  'waits for an outcome': async (queue) => {
    await queue.enqueue('a', { id: 'a', delayMs: 3_600_000 })
    await queue.outcome('a', { signal: AbortSignal.timeout(300) }).catch(() => {})
  },
}

const [name = '', target = '', deed = ''] = process.argv.slice(2)
const backend = BACKENDS[name]?.(target)
if (!backend) throw new Error(`no backend ${name}`)
await DEEDS[deed]?.(new Queue<string>(deed, { backend }))
process.send?.('done')
process.disconnect()

// A leftover timer or connection would keep the program alive for ten seconds or more. Ticks are counted, so a stall is one tick.
let ticks = 0
setInterval(() => {
  ticks += 1
  if (ticks === 80) throw new Error(`still alive because of ${process.getActiveResourcesInfo()}`)
}, 100).unref()
