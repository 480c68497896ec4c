// The cost of watching: a queue without middleware beside the code before it, and OpenTelemetry beside BullMQ without.
import { context, metrics } from '@opentelemetry/api'
import { MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics'
import { BatchSpanProcessor, NodeTracerProvider } from '@opentelemetry/sdk-trace-node'
import { openTelemetry } from 'millrace/otel'
import { installPeers, installServers } from './peers.js'
import { bullmq } from './redis/bullmq.js'
import { millraceWith } from './redis/millrace.js'
import { Server } from './redis/server.js'
import { consumeFilled, enqueueAtOnce, scenario } from './redis/throughput.js'
import { besideCommit, enqueueing } from './release/beside.js'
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

const discarding = {
  export: (_: unknown, done: (result: { code: 0 }) => void) => done({ code: 0 }),
  forceFlush: async () => {},
  shutdown: async () => {},
}
const reader = new PeriodicExportingMetricReader({ exporter: discarding, exportIntervalMillis: 1_000 })
metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }))
const provider = new NodeTracerProvider({ spanProcessors: [new BatchSpanProcessor(discarding)] })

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

function traced(title: string, run: typeof enqueueAtOnce, ratio?: number): Scenario {
  const { contenders, ...rest } = scenario(server, `OpenTelemetry: Redis, ${title}`, products, 10_000, run, 1)
  const goal = rest.goal && ratio ? { contender: TRACED, ratio } : undefined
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
  notes: [
    `Goal for the CPU per operation without middleware: that of ${BEFORE}`,
    'The SDK samples every span, batches them, and collects the metrics each second. Its exporters discard what they get',
  ],
  scenarios: chosen([
    ...[
      besideBefore('memory', 10, 40_000),
      besideBefore('memory', 100, 30_000, enqueueing),
      besideBefore('redis', 10, 10_000),
    ].map((each) => ({ ...each, rounds: 2 * ROUNDS - 1 })),
    traced('claim and ack, n = 10', consumeFilled(10), 1),
    traced('enqueue, 100 at once', enqueueAtOnce),
  ]),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
