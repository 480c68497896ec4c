/** Sleeps for eight hours with a claim, a delayed message and a waiting consumer. Reports what it finds afterwards. */
import './wall-clock.ts'
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { DriverClient } from '../../../support/driver-client.ts'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { wallClock } from './wall-clock.ts'

keepSteadyTime()

const HOUR_MS = 3_600_000
const [hosts] = process.argv.slice(2)
const backend = hosts ? etcdBackend({ hosts }) : memoryBackend()
const queue = new Queue<string>('sleeper', { backend })
const hoursOf = (instant = 0) => Math.round((instant - performance.timeOrigin) / HOUR_MS)

// A claim through the driver is never renewed, so it ends with its lease.
const abandoned = new Queue<string>('abandoned', { backend })
await abandoned.enqueue('abandoned')
await new DriverClient(backend, abandoned.name).claim(1, { leaseMs: 3_000 })
await queue.enqueueAll([{ payload: 'held' }, { payload: 'delayed', delayMs: HOUR_MS }])
const held = await queue.receive()
const waiting = queue.receive()
// Requests run in order, and a new consumer claims twice.
for (let round = 0; round < 3; round += 1) await queue.size()

wallClock.offMs = 8 * HOUR_MS
const woken = await waiting
const acks = [await woken.ack(), await held.ack()]

wallClock.offMs = 0
const returned = await abandoned.receive()
await queue.enqueue('later')
const later = await queue.receive()
const hours = [later.enqueuedAt, later.leaseExpiresAt].map(hoursOf)
await Promise.all([returned.ack(), later.ack()])
await backend.close()
process.send?.({ woken: woken.payload, acks, returned: returned.attempt, hours })
