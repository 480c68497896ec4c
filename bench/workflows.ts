// Workflows beside the flows of BullMQ on one Redis, and the cost of a child in a map of 10 000 and of 100 000.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { installPeers, installServers } from './peers.js'
import { Server, timedWith } from './redis/server.js'
import { runBench } from './runner.js'
import type { Scenario } from './scenario.js'
import { chosen, ROUNDS, scaled, warm } from './trial.js'
import { bullmqFlows, LANES, millraceFlows, numbers, type Shape } from './workflows/flows.js'
import { mapOf } from './workflows/growth.js'

installPeers()
installServers()
const server = await Server.start()
const folder = mkdtempSync(join(tmpdir(), 'millrace-bench-'))
const products = [await bullmqFlows(), millraceFlows].filter((product) => product !== undefined)

/** The runs follow each other, so the clean-up after one falls into the time of the next. */
function beside(title: string, shape: Shape, size: number, runs: number, atOnce = 1): Scenario {
  const contenders = products.map(({ name, open }) => ({
    name,
    async run() {
      await server.clear()
      await using flows = open(server.address)
      return await warm(scaled(runs), (count) =>
        timedWith(server, count * atOnce * size, async () => {
          for (let done = 0; done < count; done += 1)
            await Promise.all(numbers(atOnce).map(() => flows.run(shape, size)))
        }),
      )
    },
  }))
  const baseline = contenders[0]?.name ?? ''
  return { title, baseline, goal: { contender: 'millrace', ratio: 1 }, rounds: ROUNDS, contenders }
}

const STORES: Readonly<Record<string, () => Backend>> = {
  memory: () => memoryBackend(),
  SQLite: () => sqliteBackend(join(mkdtempSync(join(folder, 'store-')), 'queues.db'), { durability: 'normal' }),
  Redis: () => redisBackend({ ...server.address }),
}

function growth([store, open]: [string, () => Backend]): Scenario {
  const contenders = [10_000, 100_000].map((children) => ({
    name: `${children} children`,
    run: () => server.clear().then(() => mapOf(open(), scaled(children))),
  }))
  return { title: `growth on ${store}: one map`, baseline: '10000 children', rounds: 1, isCold: true, contenders }
}

await runBench({
  title: 'workflows',
  payload: 'a number',
  durability: "none on Redis, 'normal' on SQLite",
  packages: ['millrace', 'bullmq', 'ioredis'],
  notes: [`An operation is a child or a step. Redis ${await server.version()}; ${LANES} lanes for the children.`],
  scenarios: chosen([
    beside('flows: a parent with 1 000 children', 'fan', 1_000, 5),
    beside('flows: a chain of 20 steps', 'chain', 20, 50),
    beside('flows: 50 such chains at once', 'chain', 20, 4, 50),
    ...Object.entries(STORES).map(growth),
  ]),
})
await server.stop()
rmSync(folder, { recursive: true })
