/** `host.ts Redis|etcd|PostgreSQL PORT QUEUE WAY healthy|broken|buggy` works until SIGTERM, and sends the attempt of each call that fails. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { type Delivery, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { WAYS, type WayName } from '../../../support/service-outages/ways.ts'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

const [, , store, port, name = '', way, health] = process.argv
const address = `127.0.0.1:${port}`
const BACKENDS = {
  Redis: () => redisBackend(`redis://${address}`),
  etcd: () => etcdBackend({ hosts: `http://${address}` }),
  PostgreSQL: () => postgresBackend(`postgres://postgres@${address}/postgres`),
}
const backend = BACKENDS[store as keyof typeof BACKENDS]()
const videos = new Queue<number>(name, { backend, onWarning() {} })

async function convert({ attempt }: Delivery<number>): Promise<void> {
  if (health === 'healthy') return
  process.send?.(attempt)
  if (health === 'buggy') throw new TypeError('convert is not a function')
  await promisify(execFile)('/no/such/ffmpeg')
}

const stop = new AbortController()
process.once('SIGTERM', () => stop.abort())
await WAYS[way as WayName](videos, convert, { signal: stop.signal })
await videos.close()
process.disconnect()
