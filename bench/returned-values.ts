// Measures the mark of an unstored result: a handler that returns a value, against the same with `storeResult: false`.
// Words choose scenarios: `memory`, `SQLite`, `Redis` or `PostgreSQL`.
import { type Backend, consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { BACKENDS } from './support/backends.ts'
import { installServers } from './support/peers.ts'
import { runBench } from './support/runner.ts'
import { type Contender, type Sample, type Scenario, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'
import { postgres, redis, type Started, sqlite } from './support/waking/stores.ts'

const STORES = { SQLite: sqlite, Redis: redis, PostgreSQL: postgres }
const MESSAGES = scaled(5_000)
const LANES = 16
const VALUE = { sent: true }

function scenarioOf(store: 'memory' | keyof typeof STORES): Scenario {
  let server: Started | undefined
  let backend: Backend | undefined
  async function setUp(): Promise<void> {
    if (store === 'memory') backend ??= memoryBackend()
    else server ??= await STORES[store].start()
    if (store !== 'memory' && server) backend ??= BACKENDS[store](server.url)
  }
  async function tearDown(): Promise<void> {
    await backend?.close()
    await server?.stop()
    backend = server = undefined
  }
  async function run(options: object): Promise<Sample> {
    const queue = new Queue<number>(crypto.randomUUID(), { backend: backend as Backend })
    await queue.enqueueAll(Array.from({ length: MESSAGES }, (_, payload) => ({ payload })))
    const source = queue.source({ until: 'empty' })
    const sample = await timed(MESSAGES, () => consume(source, async () => VALUE, { concurrency: LANES, ...options }))
    await queue.remove({ force: true })
    return { ...sample, amounts: { 'worker, µs a message': sample.cpuUs / MESSAGES } }
  }
  const contender = (name: string, options = {}): Contender => ({ name, setUp, run: () => run(options), tearDown })
  return {
    title: `${store}: ${MESSAGES} messages in ${LANES} lanes`,
    baseline: 'no mark',
    goal: { contender: 'a mark', ratio: 0.97 },
    staysWarm: true,
    contenders: [contender('no mark', { storeResult: false }), contender('a mark')],
  }
}

installServers()
await runBench({
  title: 'A returned value without storeResult',
  payload: 'a number',
  durability: 'no commit waits for a disk',
  packages: ['millrace'],
  rounds: 31,
  scenarios: chosen((['memory', 'SQLite', 'Redis', 'PostgreSQL'] as const).map(scenarioOf)),
})
