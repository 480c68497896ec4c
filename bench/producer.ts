// Enqueues on Redis: beside the bare script, behind Sentinel, and traced beside a traced BullMQ.
import { Queue, type QueueOptions } from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { redisBackend } from 'millrace/redis'
import { startSentinel } from '../test/support/servers/redis-sentinel.js'
import type { Payload } from './support/messages.js'
import { installPeers, installServers } from './support/peers.js'
import { SDK_NOTE, startSdk } from './support/producer/telemetry.js'
import { openTracedBullmq } from './support/producer/traced-bullmq.js'
import { bareScript } from './support/redis/bare-script.js'
import { Server } from './support/redis/server.js'
import { enqueueAtOnce, enqueueOneByOne } from './support/redis/throughput.js'
import { runBench } from './support/runner.js'
import { type Contender, type Scenario, timed } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

interface Producer {
  enqueue(payload: Payload): Promise<unknown>
  close(): Promise<unknown>
}

type Side = readonly [name: string, open: (queue: string) => Promise<Producer>]

const SINGLE = { title: 'each awaited', run: enqueueOneByOne, count: scaled(1_000) }
const AT_ONCE = { title: '100 at once', run: enqueueAtOnce, count: scaled(3_000) }
const WARM_UP = scaled(8_000)

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
installPeers()
installServers()
const server = await Server.start()
const sentinel = await startSentinel()
// The context manager slows down every promise from its first use on. So the traced scenarios come last.
startSdk().register()

function millrace(name: string, options: QueueOptions<Payload>): Side {
  return [name, async (queue) => new Queue(queue, options)]
}

async function openBare(queue: string): Promise<Producer> {
  const connection = await bareScript.connect(server.address)
  return { ...(await connection.open(queue)), close: () => connection.close() }
}

async function openBullmq(name: string): Promise<Producer> {
  const queue = await openTracedBullmq(server.address, name)
  return { enqueue: (payload) => queue.add('bench', payload), close: () => queue.close() }
}

let queues = 0

/** The connection stays open, so that many short rounds need only one warm-up. */
function contender([name, open]: Side, { run, count }: typeof SINGLE): Contender {
  let producer: Producer
  const store = { enqueue: (payload: Payload) => producer.enqueue(payload) }
  return {
    name,
    async setUp() {
      queues += 1
      producer = await open(`bench-${queues}`)
      await run(store, WARM_UP, (work) => timed(WARM_UP, work))
    },
    run: () => run(store, count, (work) => timed(count, work)),
    tearDown: async () => void (await producer.close()),
  }
}

function scenario(title: string, way: typeof SINGLE, ours: Side, baseline: Side, ratio?: number): Scenario {
  return {
    title: `${title}: ${way.title}`,
    baseline: baseline[0],
    goal: ratio === undefined ? undefined : { contender: ours[0], ratio },
    staysWarm: true,
    contenders: [ours, baseline].map((side) => contender(side, way)),
  }
}

const backend = redisBackend(server.address)
const traced = millrace('millrace with OpenTelemetry', { backend, middleware: [openTelemetry()] })
const watched = millrace('through Sentinel', { backend: redisBackend(sentinel.options) })
const direct = millrace('the same master, directly', { backend: redisBackend(sentinel.master.url) })

await runBench({
  title: 'enqueues on Redis',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'ioredis', 'bullmq', 'bullmq-otel', '@opentelemetry/sdk-trace-node'],
  notes: [SDK_NOTE, 'The master behind Sentinel has one replica, and no call waits for it'],
  rounds: 21,
  scenarios: chosen([
    scenario('bare', SINGLE, millrace('millrace', { backend }), [bareScript.name, openBare], 0.9),
    ...[SINGLE, AT_ONCE].map((way) => scenario('sentinel', way, watched, direct)),
    ...[SINGLE, AT_ONCE].map((way) => scenario('traced', way, traced, ['BullMQ with bullmq-otel', openBullmq], 1)),
  ]),
})
await Promise.all([server.stop(), sentinel.stop()])
// A peer may leave timers behind that would keep the process alive.
process.exit()
