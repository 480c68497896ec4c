// The history: a million kept messages beside a thousand, and a worker beside BullMQ with kept jobs.
import { keptScenarios } from './support/history/kept.js'
import { installPeers, installServers } from './support/peers.js'
import { bullmq } from './support/redis/bullmq.js'
import { millraceWith } from './support/redis/millrace.js'
import { Server } from './support/redis/server.js'
import { consumeFilled, scenario } from './support/redis/throughput.js'
import { runBench } from './support/runner.js'
import type { Scenario } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

/** The warm-up fills the history, so each measured message also deletes the oldest. */
const KEPT = scaled(5_000)

installServers()
const server = await Server.start()

async function turnedOn(): Promise<Scenario[]> {
  installPeers()
  const peer = await bullmq(false)
  const products = [millraceWith('millrace', [], { history: { maxMessages: KEPT } }), ...(peer ? [peer] : [])]
  return [
    { ...scenario(server, 'redis, no-op async handler, n = 10', products, 10_000, consumeFilled(10), 1), rounds: 3 },
  ]
}

/** `npm run bench -- history kept redis` prepares only the part `kept`, and runs its scenarios on Redis. */
const PARTS = { on: turnedOn, kept: () => keptScenarios(server) }
const wanted = Object.entries(PARTS).filter(([name]) => process.argv.includes(name))
const scenarios: Scenario[] = []
for (const [name, make] of wanted.length > 0 ? wanted : Object.entries(PARTS))
  for (const each of await make()) scenarios.push({ ...each, title: `history ${name}: ${each.title}` })

await runBench({
  title: 'the history of finished messages',
  payload: '200 bytes of JSON',
  durability: "none; SQLite with 'normal'",
  packages: ['millrace', 'better-sqlite3', 'ioredis', 'bullmq'],
  notes: [
    `on: Millrace keeps ${KEPT} messages, and deletes one for each new one. BullMQ keeps all jobs, and deletes none`,
    'kept: each key has 100 messages. Before each round, new messages push out a thousand old ones',
  ],
  scenarios: chosen(scenarios),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
