/**
 * The time of a `request` to an idle worker, when the caller sends one at a time.
 *
 * Words choose the stores: `request postgres:`.
 */
import { type Backend, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { PAYLOAD, type Payload } from './support/messages.ts'
import { installServers } from './support/peers.ts'
import { STORES } from './support/recommended/stores.ts'
import { runBench } from './support/runner.ts'
import type { Sample, Scenario } from './support/scenario.ts'
import { chosen, ROUNDS, scaled } from './support/trial.ts'

const REQUESTS = scaled(200)

function scenario(store: 'redis' | 'postgres', connect: (url: string) => Backend): Scenario {
  const stop = new AbortController()
  let queues: Record<'caller' | 'worker', Queue<Payload>>
  let working: Promise<unknown>

  async function setUp(): Promise<void> {
    const { target } = await (await STORES[store]()).newPlace('requests')
    const open = (): Queue<Payload> => new Queue('requests', { backend: connect(target) })
    queues = { caller: open(), worker: open() }
    working = queues.worker.runWorker(() => 'a reply', { timeoutMs: 10_000, signal: stop.signal })
  }

  async function run(): Promise<Sample> {
    const latenciesMs: number[] = []
    while (latenciesMs.length < REQUESTS) {
      const sentAt = performance.now()
      await queues.caller.request(PAYLOAD)
      latenciesMs.push(performance.now() - sentAt)
    }
    return { latenciesMs }
  }

  async function tearDown(): Promise<void> {
    stop.abort()
    await working
    await Promise.all([queues.caller.close(), queues.worker.close()])
  }

  return {
    title: `${store}: ${REQUESTS} requests in a row`,
    baseline: 'Millrace',
    staysWarm: true,
    contenders: [{ name: 'Millrace', setUp, run, tearDown }],
  }
}

installServers()
await runBench({
  title: 'A request and its reply',
  payload: '200 bytes of JSON',
  durability: 'PostgreSQL waits for the disk, and Redis has no persistence',
  packages: ['millrace'],
  notes: ['The caller and the worker share a process, and each has its own connections.'],
  rounds: ROUNDS,
  scenarios: chosen([scenario('redis', redisBackend), scenario('postgres', postgresBackend)]),
})
// This also ends the servers.
process.exit()
