/**
 * A worker in its own process. `block` holds a message, and blocks the event loop for two leases.
 *
 * Usage: `worker.ts HOSTS QUEUE handle|block LEASE_MS MAX_DELIVERIES`
 */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { work } from '../../../support/worker.js'
import { block } from './block.js'

const [, , hosts = '', name = '', what = '', leaseMs, maxDeliveries] = process.argv
const backend = etcdBackend({ hosts: hosts.split(',') })
const queue = new Queue<string>(name, {
  backend,
  leaseMs: Number(leaseMs),
  maxDeliveries: Number(maxDeliveries),
})
await (what === 'block' ? block(queue, Number(leaseMs)) : work(queue, what))
