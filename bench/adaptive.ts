// Three processes under runWorker share one saturated service on loopback: adaptive beside fixed concurrencies.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout } from 'node:timers/promises'
import { adaptive, type Concurrency, consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import type { Rule } from './support/adaptive/worker-process.js'
import { headerOf } from './support/header.js'
import { installServers } from './support/peers.js'
import { formatTable } from './support/report.js'
import { quantile } from './support/statistics.js'
import { ROUNDS, scaled } from './support/trial.js'
import { redis } from './support/waking/stores.js'

const PROCESSES = 3
/** The service works on so many calls at once, and queues the others, as a pool of connections does. */
const CAPACITY = 24
const CALL_MS = 100
/** The first leaves the service idle. */
const FIXED = [2, 8, 12, 64]
const FIXED_MS = scaled(10_000)
const ADAPTIVE_MS = scaled(60_000)
const GOAL = { rate: 0.85, latency: 2 }
const THOUSAND = Array.from({ length: 1_000 }, (_, payload) => ({ payload }))
const WORKER = new URL('support/adaptive/worker-process.ts', import.meta.url)

interface Measured {
  readonly name: string
  readonly rate: number
  readonly latencyMs: number
}

async function startService() {
  const waiting: { readonly response: ServerResponse; readonly at: number }[] = []
  const latencies: number[] = []
  let busy = 0
  const server = createServer(async (_, response) => {
    waiting.push({ response, at: performance.now() })
    if (busy === CAPACITY) return
    busy += 1
    for (let call = waiting.shift(); call; call = waiting.shift()) {
      await setTimeout(CALL_MS * (0.7 + 0.6 * Math.random()))
      latencies.push(performance.now() - call.at)
      call.response.end()
    }
    busy -= 1
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { latencies, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
}

function whenReady(): Promise<unknown> {
  return Promise.race([failure, Promise.all(workers.map((worker) => once(worker, 'message')))])
}

async function measure(rule: Rule, ms: number): Promise<Measured> {
  while ((await queue.stats()).ready < 1_000 + (CAPACITY * ms) / CALL_MS) await queue.enqueueAll(THOUSAND)
  service.latencies.length = 0
  const beganAt = performance.now()
  for (const worker of workers) worker.send(rule)
  do await Promise.race([failure, setTimeout(ms)])
  while (service.latencies.length === 0)
  const { latencies } = service
  const rate = (1_000 * latencies.length) / (performance.now() - beganAt)
  const latencyMs = latencies.reduce((sum, each) => sum + each) / latencies.length
  for (const worker of workers) worker.send('stop')
  await whenReady()
  return { name: typeof rule === 'number' ? `${rule}` : `adaptive({ max: ${rule.max} })`, rate, latencyMs }
}

/** The processor time for empty handlers in memory. */
async function costOf(concurrency: Concurrency): Promise<number> {
  const empty = new Queue('empty', { backend: memoryBackend() })
  for (let left = scaled(10); left > 0; left--) await empty.enqueueAll(THOUSAND)
  const before = process.cpuUsage()
  await consume(empty.source({ until: 'empty' }), () => {}, { concurrency })
  const { user, system } = process.cpuUsage(before)
  await empty.close()
  return user + system
}

installServers()
console.log(
  headerOf({
    title: 'an adaptive concurrency',
    payload: 'a number',
    durability: 'the default of Redis, on the server of the tests',
    packages: ['millrace'],
    notes: [
      `The service works on ${CAPACITY} calls of about ${CALL_MS} ms at once. The cold start of adaptive counts.`,
      `The goal: ${GOAL.rate} of the best fixed number's rate, at no more than ${GOAL.latency} times the idle latency.`,
    ],
    scenarios: [],
  }),
)
const [service, store] = await Promise.all([startService(), redis.start()])
const queue = new Queue('calls', { backend: redisBackend(store.url) })
const workers = Array.from({ length: PROCESSES }, () => fork(WORKER, [store.url, queue.name, service.url]))
const exits = workers.map((worker) => once(worker, 'exit'))
const failure = Promise.race(exits).then(() => Promise.reject(new Error('a worker has ended too early')))
await whenReady()

const fixed: Measured[] = []
for (const lanes of FIXED) fixed.push(await measure(lanes, FIXED_MS))
const tuned = await measure({ max: 64 }, ADAPTIVE_MS)
const bestRate = Math.max(...fixed.map(({ rate }) => rate))
const idleMs = Math.min(...fixed.map(({ latencyMs }) => latencyMs))
const rows = [...fixed, tuned].map(({ name, rate, latencyMs }) => [
  name,
  rate.toFixed(0),
  (rate / bestRate).toFixed(2),
  latencyMs.toFixed(0),
  (latencyMs / idleMs).toFixed(2),
  rate >= GOAL.rate * bestRate && latencyMs <= GOAL.latency * idleMs ? 'met' : 'missed',
])
const head = ['concurrency of each', 'calls/s', 'of the best', 'mean latency, ms', 'times the idle', 'goal']
console.log(`\n## ${PROCESSES} processes\n\n${formatTable([head, ...rows])}`)

for (const worker of workers) worker.kill('SIGKILL')
await Promise.all([...exits, queue.close()])
service.server.close()
await store.stop()

const ratios: number[] = []
while (ratios.length < ROUNDS) ratios.push((await costOf(adaptive({ min: 16, max: 16 }))) / (await costOf(16)))
console.log(
  `\nWith an empty handler in memory, adaptive takes ${quantile(ratios, 0.5).toFixed(2)} times the processor time of a fixed number.`,
)
