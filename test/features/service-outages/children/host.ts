/** `host.ts Redis|etcd|PostgreSQL PORT QUEUE ADVICE healthy|broken` follows the manual's advice until SIGTERM, and sends the kind of each warning. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { type Advice, follow } from '../../../support/service-outages/broken-host.js'
import { keepSteadyTime } from '../../../support/steady-time.js'

keepSteadyTime()

const [, , store, port, name = '', advice, health] = process.argv
const address = `127.0.0.1:${port}`
const BACKENDS = {
  Redis: () => redisBackend(`redis://${address}`),
  etcd: () => etcdBackend({ hosts: `http://${address}` }),
  PostgreSQL: () => postgresBackend(`postgres://postgres@${address}/postgres`),
}
const backend = BACKENDS[store as keyof typeof BACKENDS]()
const videos = new Queue<number>(name, { backend, consumer: health, onWarning: ({ kind }) => process.send?.(kind) })

async function convert(): Promise<void> {
  if (health === 'broken') await promisify(execFile)('/no/such/ffmpeg')
}

await follow(advice as Advice, videos, convert)
await videos.close()
process.disconnect()
