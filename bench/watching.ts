// The cost of watching: a queue without middleware beside the code before it, and OpenTelemetry beside BullMQ without.
import { context } from '@opentelemetry/api'
import { openTelemetry } from 'millrace/otel'
import { installPeers, installServers } from './peers.js'
import { SDK_NOTE, startSdk } from './producer/telemetry.js'
import { bullmq } from './redis/bullmq.js'
import { millraceWith } from './redis/millrace.js'
import { Server } from './redis/server.js'
import { consumeFilled, scenario } from './redis/throughput.js'
import { besideCommit } from './release/beside.js'
import { runBench } from './runner.js'
import type { Contender, Scenario } from './scenario.js'
import { chosen, ROUNDS } from './trial.js'

/** The last commit without middleware. */
const BEFORE = '7dd4361'
const TRACED = 'millrace with OpenTelemetry'

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
installPeers()
installServers()
const server = await Server.start()
const besideBefore = besideCommit(BEFORE, server)

const provider = startSdk()

/** Once it is used, the context manager slows down every promise of the process. The others must not pay for that. */
function withOwnContext(contender: Contender): Contender {
  if (contender.name !== TRACED) return contender
  const run = () => {
    provider.register()
    return contender.run().finally(() => context.disable())
  }
  return { ...contender, run }
}

const peer = await bullmq()
const products = [millraceWith(TRACED, [openTelemetry()]), ...(peer ? [peer] : [])]

function traced(title: string, run: ReturnType<typeof consumeFilled>): Scenario {
  const { contenders, ...rest } = scenario(server, `OpenTelemetry: Redis, ${title}`, products, 10_000, run, 1)
  const goal = rest.goal && { contender: TRACED, ratio: 1 }
  return {
    ...rest,
    goal,
    baseline: peer?.name ?? TRACED,
    contenders: contenders.map(withOwnContext),
  }
}

await runBench({
  title: 'middleware and OpenTelemetry: a full queue, a no-op async handler',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'ioredis', 'bullmq', '@opentelemetry/sdk-trace-node', '@opentelemetry/sdk-metrics'],
  notes: [`Goal for the CPU per operation without middleware: that of ${BEFORE}`, SDK_NOTE],
  scenarios: chosen([
    ...[
      besideBefore('memory', 10, 40_000),
      besideBefore('memory', 100, 30_000, 'enqueueing'),
      besideBefore('redis', 10, 10_000),
    ].map((each) => ({ ...each, rounds: 2 * ROUNDS - 1 })),
    traced('claim and ack, n = 10', consumeFilled(10)),
  ]),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
