// The cost of turns, limits and rates, beside a queue without them: in memory, in a SQLite file, and on Redis.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Backend, consume, Queue, type QueueOptions } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { PAYLOAD, type Payload } from './support/messages.js'
import { installServers } from './support/peers.js'
import { Server } from './support/redis/server.js'
import { runBench } from './support/runner.js'
import { type Contender, timed } from './support/scenario.js'
import { scaled } from './support/trial.js'

const MESSAGES = scaled(20_000)
const LANES = 10
const KEYS = 50

const SETTINGS: Readonly<Record<string, Partial<QueueOptions<Payload>>>> = {
  'no limit': {},
  'keys take turns': { perKey: {} },
  'one message a key': { perKey: { concurrency: 1 } },
  'a limit for each key': { perKey: { maxLength: MESSAGES } },
  maxClaimed: { limits: { maxClaimed: LANES } },
  rate: { rate: { limit: 1_000, perMs: 1 } },
  'rate of each key': { rate: { limit: 1_000, perMs: 1, perKey: true } },
}

const folder = mkdtempSync(join(tmpdir(), 'millrace-bench-'))
process.once('exit', () => rmSync(folder, { recursive: true }))
let files = 0
installServers()
const server = await Server.start()

const BACKENDS: Readonly<Record<string, () => Backend>> = {
  memory: () => memoryBackend(),
  SQLite: () => {
    files += 1
    return sqliteBackend(join(folder, `${files}.db`), { durability: 'normal' })
  },
  Redis: () => redisBackend({ ...server.address }),
}

function contender(name: string, settings: Partial<QueueOptions<Payload>>, open: () => Backend): Contender {
  return {
    name,
    run: async () => {
      await server.clear()
      const backend = open()
      const queue = new Queue<Payload>('bench', { backend, ...settings })
      const entries = Array.from({ length: 1_000 }, (_, index) => ({ payload: PAYLOAD, key: `key ${index % KEYS}` }))
      for (let left = MESSAGES; left > 0; left -= entries.length) await queue.enqueueAll(entries.slice(0, left))
      const work = () => consume(queue.source({ until: 'idle' }), async () => {}, { concurrency: LANES })
      const sample = await timed(MESSAGES, work)
      await backend.close()
      return sample
    },
  }
}

await runBench({
  title: 'limits on claims',
  payload: `200 bytes of JSON, ${KEYS} keys`,
  durability: 'none in memory and on Redis, normal in SQLite',
  packages: ['millrace', 'rxjs'],
  scenarios: Object.entries(BACKENDS).map(([store, open]) => ({
    title: `${store}: ${MESSAGES} messages claimed and acked, n = ${LANES}`,
    baseline: 'no limit',
    contenders: Object.entries(SETTINGS).map(([name, settings]) => contender(name, settings, open)),
  })),
})
await server.stop()
