// The cost of a child in a workflow's map of 10 000 and of 100 000.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { installServers } from './support/peers.js'
import { Server } from './support/redis/server.js'
import { runBench } from './support/runner.js'
import type { Scenario } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'
import { LANES } from './support/workflows/flows.js'
import { mapOf } from './support/workflows/growth.js'

installServers()
const server = await Server.start()
const folder = mkdtempSync(join(tmpdir(), 'millrace-bench-'))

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
  title: 'maps',
  payload: 'a number',
  durability: "none on Redis, 'normal' on SQLite",
  packages: ['millrace', 'ioredis'],
  notes: [`An operation is a child. Redis ${await server.version()}; ${LANES} lanes for the children.`],
  scenarios: chosen(Object.entries(STORES).map(growth)),
})
await server.stop()
rmSync(folder, { recursive: true })
