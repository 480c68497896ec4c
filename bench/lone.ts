/**
 * The processor time of one call at a time, as from a web request: an enqueue, and the way from an idle queue to its handler.
 *
 * The time is that of Node and the server together. Words choose the scenarios: `lone redis: enqueue '200 B'`.
 * `--beside COMMIT` adds an earlier build.
 */
import { EventEmitter, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { orderOf, type Payload } from './support/messages.ts'
import { installPeers, installServers } from './support/peers.ts'
import { startBoss } from './support/postgres/peers.ts'
import { type Place, STORES, type Store } from './support/recommended/stores.ts'
import { buildInTemp } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import { type Contender, type Scenario, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'
import { openQueues } from './support/waking/builds.ts'
import { CLIENTS, type Client } from './support/waking/clients.ts'

type StoreName = 'redis' | 'postgres'
type Open = (url: string) => Promise<Pick<Client, 'enqueue' | 'close'> & Partial<Client>>

interface Load {
  readonly title: string
  readonly bytes: number
  readonly calls: Readonly<Record<StoreName, number>>
  readonly hasWorker?: boolean
}

const LOADS: readonly Load[] = [
  { title: 'enqueue of 200 B', bytes: 200, calls: { redis: 3_000, postgres: 400 } },
  { title: 'enqueue of 100 kB', bytes: 100_000, calls: { redis: 150, postgres: 40 } },
  { title: 'wake-up', bytes: 200, calls: { redis: 300, postgres: 100 }, hasWorker: true },
]
/** Lets the worker settle its message and fall idle. */
const PAUSE_MS = { redis: 2, postgres: 6 }

const PEERS: Record<StoreName, Record<string, Open>> = {
  redis: { BullMQ: CLIENTS.BullMQ, 'bee-queue': CLIENTS['bee-queue'] },
  postgres: { 'graphile-worker': CLIENTS['graphile-worker'], 'pg-boss': openBoss },
}

async function openBoss(url: string): ReturnType<Open> {
  const boss = await startBoss(url)
  await boss.createQueue('jobs')
  return { enqueue: (payload) => boss.send('jobs', payload), close: () => boss.stop() }
}

function millraceAt(root: string, store: StoreName): Open {
  return async (url) => {
    const { queue, other } = await openQueues({ root, store, url })
    return {
      enqueue: (payload) => queue.enqueue(payload),
      consume: (concurrency, handler, signal) =>
        queue.runWorker(({ payload }) => handler(payload), { concurrency, timeoutMs: 10_000, signal }),
      close: () => Promise.all([queue.close(), other.close()]),
    }
  }
}

/** Each library has a server of its own, so that none pays for the idle worker of another. */
const servers = new Map<string, Promise<Store>>()

function contenderOf(name: string, open: Open, store: StoreName, load: Load): Contender {
  const [calls, payload] = [scaled(load.calls[store]), orderOf(load.bytes)]
  const [stop, worker] = [new AbortController(), new EventEmitter()]
  const clients: Awaited<ReturnType<Open>>[] = []
  let server: Store
  let place: Place
  let working: Promise<unknown> | undefined

  async function setUp(): Promise<void> {
    server = await servers.getOrInsertComputed(`${name} on ${store}`, () => STORES[store]())
    place = await server.newPlace(`load_${LOADS.indexOf(load)}`)
    clients.push(await open(place.target))
    if (!load.hasWorker) return
    clients.push(await open(place.target))
    working = clients[1]?.consume?.(10, async (_: Payload) => void worker.emit('job'), stop.signal)
  }

  async function callOneByOne(): Promise<void> {
    for (let left = calls; left > 0; left -= 1) {
      const handled = load.hasWorker && once(worker, 'job')
      await clients[0]?.enqueue(payload)
      if (handled) await handled.then(() => sleep(PAUSE_MS[store]))
    }
  }

  async function run(): ReturnType<Contender['run']> {
    await place.tidy?.()
    const before = (await server.serverCpuUs?.()) ?? 0
    const { cpuUs } = await timed(calls, callOneByOne)
    const serverUs = ((await server.serverCpuUs?.()) ?? 0) - before
    const [node, onServer] = [cpuUs / calls, serverUs / calls]
    return { amounts: { 'CPU µs in all': node + onServer, 'CPU µs of Node': node, 'CPU µs of the server': onServer } }
  }

  async function tearDown(): Promise<void> {
    stop.abort()
    await working
    await Promise.all(clients.map((client) => client.close()))
    await place.remove?.()
  }

  return { name, setUp, run, tearDown }
}

const { values: options, positionals: words } = parseArgs({
  options: { beside: { type: 'string' } },
  allowPositionals: true,
})

installPeers()
installServers()
const builds = [['Millrace', ROOT], ...(options.beside?.split(',') ?? []).map((each) => [each, buildInTemp(each)])]

function scenarioOf(store: StoreName, load: Load): Scenario {
  const ours = builds.map(([name, root]) => [name, millraceAt(root as string, store)] as [string, Open])
  // pg-boss polls, so nothing wakes it.
  const peers = Object.entries(PEERS[store]).filter(([name]) => !(load.hasWorker && name === 'pg-boss'))
  return {
    title: `${store}: ${load.title}`,
    baseline: 'Millrace',
    staysWarm: true,
    contenders: [...ours, ...peers].map(([name, open]) => contenderOf(name, open, store, load)),
  }
}

await runBench({
  title: 'One call at a time',
  payload: 'an order with many lines, as JSON',
  durability: 'PostgreSQL waits for the disk, and Redis has no persistence',
  packages: ['millrace', 'bullmq', 'bee-queue', 'graphile-worker', 'pg-boss'],
  notes: ['A wake-up has an enqueue, the call of an idle handler, and its ack. Above 1, Millrace needs less time.'],
  scenarios: chosen(
    (['redis', 'postgres'] as const).flatMap((store) => LOADS.map((load) => scenarioOf(store, load))),
    words,
  ),
})
// This also ends the servers.
process.exit()
