/** `worker.ts Redis|etcd|PostgreSQL PORT QUEUE hold|exit OPTIONS_AS_JSON` */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { work } from '../../../support/worker.ts'

keepSteadyTime()

const [, , store, port, name = '', what = '', options = ''] = process.argv
const address = `127.0.0.1:${port}`
const BACKENDS = {
  Redis: () => redisBackend(`redis://${address}`),
  etcd: () => etcdBackend({ hosts: `http://${address}` }),
  PostgreSQL: () => postgresBackend(`postgres://postgres@${address}/postgres`),
}
const backend = BACKENDS[store as keyof typeof BACKENDS]()
await work(new Queue<string>(name, { backend, ...JSON.parse(options) }), what)
