/**
 * A worker in its own process. `block` holds a message, and blocks the event loop for two leases.
 *
 * Usage: `worker.ts HOSTS QUEUE handle|block LEASE_MS`
 */
import { Queue } from 'millrace'
import { steadyBackend } from '../../../support/sources/etcd/steady-backend.ts'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { work } from '../../../support/worker.ts'
import { block } from './block.ts'

const [, , hosts = '', name = '', what = '', leaseMs] = process.argv
// Steady time would take a blocked event loop for a stall.
if (what !== 'block') keepSteadyTime()
const backend = steadyBackend({ hosts: hosts.split(',') })
const queue = new Queue<string>(name, {
  backend,
  leaseMs: Number(leaseMs),
})
await (what === 'block' ? block(queue, Number(leaseMs)) : work(queue, what))
