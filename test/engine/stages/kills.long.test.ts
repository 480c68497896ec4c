/** A pipeline splits files, enriches and routes their lines, and writes them to PostgreSQL in batches, through stops and kills. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { bundled } from '../../support/bundled.ts'
import { backendOf, type Target } from '../../support/campaign-target.ts'
import { Child } from '../../support/child.ts'
import { endLeases } from '../../support/end-leases.ts'
import { Random } from '../../support/random.ts'
import { HANG_MS, pause } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { type PostgresServer, startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import type { Order, Report } from './children/loader.ts'
import { rowsOf } from './files.ts'

ignoreStalls()

const STOPS = scaled(10)
const KILLS = scaled(1)
/** More files than the pipeline can finish between a start and its stop. */
const BACKLOG = 60
const TABLES = ['clicks', 'orders', 'audit']

const program = await bundled(new URL('children/loader.ts', import.meta.url))

const TARGETS: Record<string, () => Promise<Target>> = {
  SQLite: async () => ({ kind: 'sqlite', path: join(mkdtempSync(join(tmpdir(), 'stages-')), 'files.db') }),
  async Redis() {
    const server = await startRedis()
    onTestFinished(() => server.stop())
    return { kind: 'redis', options: { host: '127.0.0.1', port: server.port } }
  },
}

/** The files of one test: in the queue, or acked. */
class Files {
  readonly queue: Queue<number>
  readonly database: PostgresServer
  readonly #unchecked = new Set<number>()
  total = 0
  /** How often a stop or a kill has met a file of which only some rows were written. */
  interrupted = 0

  constructor(queue: Queue<number>, database: PostgresServer) {
    this.queue = queue
    this.database = database
  }

  async refill(): Promise<void> {
    const added = range(BACKLOG - this.#unchecked.size).map(() => this.total++)
    for (const file of added) this.#unchecked.add(file)
    await this.queue.enqueueAll(added.map((payload) => ({ payload })))
  }

  /** Call it while no loader runs and no lease can end. A file that is not in the queue then has been acked. */
  async expectRowsOfAcked(): Promise<void> {
    const queued = new Set<number>()
    // In this order, because a delay may end between the two listings.
    for (const state of ['delayed', 'ready'] as const)
      for await (const { payload } of this.queue.peek({ state })) queued.add(payload)
    const selects = TABLES.map((table) => `SELECT file, '${table} ' || line || ' ' || country AS text FROM ${table}`)
    const rows = await this.database.query(
      `SELECT * FROM (${selects.join(' UNION ALL ')}) AS rows WHERE file >= ${Math.min(...this.#unchecked)}`,
    )
    for (const file of this.#unchecked) {
      const written = rows.filter((row) => row.file === file).map(({ text }) => text)
      if (queued.has(file)) this.interrupted += Number(written.length > 0 && written.length < rowsOf(file).length)
      else {
        expect(written.sort(), `the rows of file ${file}`).toEqual(rowsOf(file).sort())
        this.#unchecked.delete(file)
      }
    }
  }
}

it.each(Object.keys(TARGETS))(
  'each file that is acked on %s has all its rows',
  { timeout: scaled(2 * HANG_MS) },
  async (name) => {
    const [database, target] = await Promise.all([startPostgres(), TARGETS[name]()])
    const backend = backendOf(target)
    onTestFinished(() => backend.close().then(() => database.stop()))
    for (const table of TABLES)
      await database.query(`CREATE TABLE ${table} (file int, line int, country text, PRIMARY KEY (file, line))`)
    const queue = new Queue<number>('files', { backend, maxDeliveries: 100 })
    const files = new Files(queue, database)
    const random = new Random(1)
    const spawn = (): Child<Report> => new Child(program, [JSON.stringify(target), database.url])
    let loader = spawn()

    function start(): void {
      loader.said.length = 0
      loader.tell({
        type: 'start',
        drainMs: random.pick([0, 0, 5, 1_000]),
        graceMs: random.pick([0, 10_000]),
      } satisfies Order)
    }
    async function stop(): Promise<void> {
      loader.tell({ type: 'stop' } satisfies Order)
      await loader.hear((said) => said === 'stopped')
      expect(await queue.stats()).toMatchObject({ claimed: 0 })
    }
    async function kill(): Promise<void> {
      await loader.kill()
      loader = spawn()
      await endLeases(target.kind === 'sqlite' ? `sqlite:${target.path}` : `redis://127.0.0.1:${target.options.port}`)
      await until('the leases of the dead loader end', async () => (await queue.stats()).claimed === 0)
    }

    for (const interrupt of random.shuffled([...range(STOPS).map(() => stop), ...range(KILLS).map(() => kill)])) {
      await files.refill()
      start()
      const batches = 1 + random.below(20)
      await loader.hear(() => loader.said.length >= batches)
      // Moves the instant away from the end of a batch.
      await pause(random.below(15))
      await interrupt()
      await files.expectRowsOfAcked()
    }
    start()
    await expect.poll(() => queue.stats()).toMatchObject({ ackedTotal: files.total, dead: 0 })
    await stop()
    await files.expectRowsOfAcked()
    expect(files.interrupted).toBeGreaterThan(0)
  },
)
