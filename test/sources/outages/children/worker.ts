/** `worker.ts Redis|etcd PORT QUEUE hold|exit OPTIONS_AS_JSON` */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { redisBackend } from 'millrace/redis'
import { work } from '../../../support/worker.js'

const [, , store, port, name = '', what = '', options = ''] = process.argv
const address = `127.0.0.1:${port}`
const backend = store === 'Redis' ? redisBackend(`redis://${address}`) : etcdBackend({ hosts: `http://${address}` })
await work(new Queue<string>(name, { backend, ...JSON.parse(options) }), what)
