// The size of PostgreSQL's files under a steady load, with the default autovacuum. `--minutes 60` and `--rate 40` are the defaults.
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { type Backend, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { type Run, Workflow, type WorkflowOptions } from 'millrace/workflow'
import { startPostgres } from '../test/support/servers/postgres/server.ts'
import { numbers } from './support/numbers.ts'
import { installServers } from './support/peers.ts'
import { runBench } from './support/runner.ts'
import type { Sample } from './support/scenario.ts'
import { scaled } from './support/trial.ts'

const { values } = parseArgs({
  options: { minutes: { type: 'string', default: '60' }, rate: { type: 'string', default: '40' } },
})
const [minutes, rate] = [Number(values.minutes), Number(values.rate)]
if (!(minutes > 0 && rate > 0)) throw new Error('--minutes and --rate must be numbers above 0')

const MINUTE_MS = Math.max(1_000, scaled(60_000))
const PAYLOAD = { text: 'x'.repeat(100) }
const MESSAGES_PER_RUN = 40
const KEEP_MS = 600_000
const SIZES = `SELECT relname AS name, pg_total_relation_size(relid) / 1e6::float8 AS megabytes
  FROM pg_stat_user_tables WHERE schemaname = $1 ORDER BY 2 DESC`

type Load = (backend: Backend, signal: AbortSignal) => Promise<unknown>

/** Each load has a schema of this name. */
const LOADS: Readonly<Record<string, Load>> = {
  messages: sendMessages,
  runs_kept_briefly: (backend, signal) => startRuns({ backend, keepMs: KEEP_MS }, signal),
  runs_kept_by_default: (backend, signal) => startRuns({ backend }, signal),
}

function sendMessages(backend: Backend, signal: AbortSignal): Promise<unknown> {
  const queue = new Queue('jobs', { backend })
  return Promise.all([
    queue.work(() => {}, { concurrency: 10, signal }),
    pace(rate, () => queue.enqueue(PAYLOAD), signal),
  ])
}

function startRuns(options: WorkflowOptions, signal: AbortSignal): Promise<unknown> {
  const workflow = new Workflow('flow', options)
  async function threeSteps(run: Run): Promise<void> {
    for (const name of ['reserve', 'charge', 'ship']) await run.do(name, () => PAYLOAD)
  }
  return Promise.all([
    workflow.work(threeSteps, { signal }),
    pace(rate / MESSAGES_PER_RUN, () => workflow.start(PAYLOAD), signal),
  ])
}

/** Late calls catch up, so a busy host does not lower the rate. */
async function pace(perSecond: number, call: () => Promise<unknown>, signal: AbortSignal): Promise<void> {
  for (let dueAt = performance.now(); !signal.aborted; dueAt += 1_000 / perSecond) {
    await sleep(Math.max(0, dueAt - performance.now()))
    await call()
  }
}

/** Prints the size of each schema once a minute, with its two largest tables. */
async function soak(): Promise<Sample> {
  const stop = new AbortController()
  const working = Object.entries(LOADS).map(async ([schema, load]) => {
    const backend = postgresBackend(server.url, { schema })
    await load(backend, stop.signal).finally(() => backend.close())
  })
  const amounts: Record<string, number> = {}
  const beganAt = performance.now()
  for (const minute of numbers(scaled(minutes)).map((done) => done + 1)) {
    await sleep(Math.max(0, beganAt + minute * MINUTE_MS - performance.now()))
    for (const schema of Object.keys(LOADS)) {
      const tables = await server.query<{ name: string; megabytes: number }>(SIZES, [schema])
      const total = tables.reduce((sum, { megabytes }) => sum + megabytes, 0)
      const largest = tables.slice(0, 2).map(({ name, megabytes }) => `${name} ${megabytes.toFixed(1)}`)
      console.log(`minute ${minute}, ${schema}: ${total.toFixed(1)} MB (${largest.join(', ')})`)
      amounts[`${schema}, MB at the end`] = total
    }
  }
  stop.abort()
  await Promise.all(working)
  return { amounts }
}

installServers()
const server = await startPostgres()

await runBench({
  title: 'PostgreSQL: the size of the files over time',
  payload: '111 bytes of JSON',
  durability: 'no commit waits for the disk',
  packages: ['millrace', 'pg'],
  notes: [
    `PostgreSQL ${await server.version()}. A size has the tables of a schema with their indexes, but not the write-ahead log.`,
    `A run has three steps. A brief keepMs is ${KEEP_MS / 60_000} minutes.`,
  ],
  rounds: 1,
  scenarios: [
    {
      title: `${rate} messages and twice ${rate / MESSAGES_PER_RUN} runs a second, for ${minutes} minutes`,
      baseline: 'millrace',
      isCold: true,
      contenders: [{ name: 'millrace', run: soak }],
    },
  ],
})
await server.stop()
