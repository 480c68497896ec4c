// One rateLimit for 1, 3 and 10 processes on SQLite, Redis and PostgreSQL, as an API on loopback counts it. Also after a kill, and with many keys.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout } from 'node:timers/promises'
import { Queue } from 'millrace'
import { type Call, peakOf, shareOf } from '../test/support/operators/rate-limit/windows.js'
import { headerOf } from './support/header.js'
import { installServers } from './support/peers.js'
import { formatTable } from './support/report.js'
import { BACKENDS, type StoreName } from './support/shared-limit/backends.js'
import { compareCrawls, HOST_RATE, HOSTS, KEYS_GOAL, LANES } from './support/shared-limit/many-keys.js'
import { isTrial, scaled } from './support/trial.js'
import { postgres, redis, sqlite } from './support/waking/stores.js'

/** `npm run bench -- shared-limit 200` takes another limit, and `shared-limit keys` runs only the table of many keys. */
const isOnlyKeys = process.argv[2] === 'keys'
const RATE = { limit: Number(process.argv[2]) || 20, perMs: 1_000 }
/** With the first, the limit bounds the calls. With the others, the lanes do. */
const CRAWL_CALLS_MS = [5, 50, 200]
const STORES = { SQLite: sqlite, Redis: redis, PostgreSQL: postgres }
const FLEETS = isTrial ? [3] : [1, 3, 10]
const PHASE_MS = scaled(7_000)
/** The first calls of each process compile its code. They count for the fullest window, but not for the share. */
const WARM_UP_MS = scaled(1_000)
const ANSWER_MS = 10
const GOAL = 0.9
const WORKER = new URL('support/shared-limit/worker-process.ts', import.meta.url)

async function startApi() {
  const calls: Call[] = []
  const server = createServer(async ({ url }, response) => {
    if (url === '/call') server.emit('call', calls.push({ at: performance.now() }))
    await setTimeout(ANSWER_MS)
    response.end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { calls, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
}

/** Half-way, one worker gets SIGKILL. A lone worker has a successor that is loaded already. */
async function measure(store: StoreName, url: string, count: number): Promise<string[]> {
  const [api, name] = [await startApi(), `fleet of ${count}`]
  const queue = new Queue(name, { backend: BACKENDS[store](url) })
  for (let ms = -5_000; ms < 2 * PHASE_MS; ms += RATE.perMs)
    await queue.enqueueAll(Array.from({ length: RATE.limit }, (_, payload) => ({ payload })))
  await queue.close()
  const workers = Array.from({ length: Math.max(2, count) }, () => fork(WORKER, [store, url, name, api.url]))
  const exits = workers.map((worker) => once(worker, 'exit'))
  const failure = Promise.race(exits).then(() => Promise.reject(new Error('a worker has ended too early')))
  await Promise.race([failure, Promise.all(workers.map((worker) => once(worker, 'message')))])
  for (const worker of workers.slice(0, count)) worker.send(RATE)
  await Promise.race([failure, once(api.server, 'call')])
  await setTimeout(WARM_UP_MS)

  const playPhase = async (): Promise<number> => {
    const from = performance.now()
    await setTimeout(PHASE_MS)
    return shareOf(api.calls, RATE, from, performance.now())
  }
  const shares = [await playPhase()]
  workers[0]?.kill('SIGKILL')
  workers[count]?.send(RATE)
  shares.push(await playPhase())
  for (const worker of workers) worker.kill('SIGKILL')
  await Promise.all(exits)
  api.server.close()
  const peak = peakOf(api.calls, RATE.perMs)
  const isMet = peak <= RATE.limit && Math.min(...shares) >= GOAL
  return [store, `${count}`, `${peak}`, ...shares.map((share) => share.toFixed(2)), isMet ? 'met' : 'missed']
}

async function printFleets(): Promise<void> {
  const rows = [['store', 'processes', 'most calls in a window', 'share of the limit', 'after a kill', 'goal']]
  for (const store of Object.keys(STORES) as StoreName[]) {
    const started = await STORES[store].start()
    for (const count of FLEETS) rows.push(await measure(store, started.url, count))
    await started.stop()
  }
  console.log(`\n## ${RATE.limit} calls a second\n\n${formatTable(rows)}`)
}

async function printKeys(): Promise<void> {
  const rows = [['a call takes', 'local limit, calls/s', 'shared limit', 'ratio', 'most calls in a window', 'goal']]
  const started = await postgres.start()
  const backend = BACKENDS.PostgreSQL(started.url)
  for (const callMs of CRAWL_CALLS_MS) rows.push(await compareCrawls(backend, callMs))
  await backend.close()
  await started.stop()
  const title = `${HOSTS} keys with ${HOST_RATE.limit} calls a second each, on PostgreSQL, in ${LANES} lanes`
  console.log(`\n## ${title}\n\n${formatTable(rows)}`)
}

installServers()
console.log(
  headerOf({
    title: 'a shared rateLimit',
    payload: 'a number',
    durability: 'the default of each backend, on the servers of the tests',
    packages: ['millrace'],
    notes: [
      `The goal: no window above the limit, and at least ${GOAL} of it in the ${PHASE_MS} ms before and after a kill.`,
      `The goal with ${HOSTS} keys: no window above the limit, and at least ${KEYS_GOAL} of a local limit's calls.`,
    ],
    scenarios: [],
  }),
)
if (!isOnlyKeys) await printFleets()
await printKeys()
