/** Measures a read in a full history of a million messages and of a thousand, and checks whether the store grows. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { type Backend, type FinishedFilter, Queue } from 'millrace'
import type { QueueDriver, RequestToken } from 'millrace/driver'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { PAYLOAD } from '../messages.js'
import type { Server } from '../redis/server.js'
import type { Amounts, Contender, Scenario } from '../scenario.js'
import { quantile } from '../statistics.js'
import { scaled } from '../trial.js'

const BATCH = 1_000
const PER_KEY = 100
const PAGE = 50
const READS = 50
const BYTES = Buffer.from(JSON.stringify(PAYLOAD))

interface Store {
  readonly backend: Backend
  usedBytes?(): Promise<number>
}

export function keptScenarios(server: Server): Scenario[] {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-history-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const stores: Record<string, (name: string) => Store> = {
    sqlite: (name) => sqliteStore(join(folder, `${name}.db`)),
    redis: (name) => ({
      backend: redisBackend(server.address),
      usedBytes: async () => Number(await server.admin.memory('USAGE', `millrace:{${name}}:history`, 'SAMPLES', 0)),
    }),
    memory: () => ({ backend: memoryBackend() }),
  }
  const sizes = [BATCH * Math.max(2, scaled(1_000)), BATCH]
  return Object.entries(stores).map(([title, open]) => ({
    title,
    baseline: `${BATCH} kept`,
    rounds: 5,
    staysWarm: true,
    contenders: sizes.map((size) => contender(size, open)),
  }))
}

function sqliteStore(path: string): Store {
  const usedBytes = async () => {
    const database = new Database(path)
    const bytes = database
      .prepare('SELECT page_count * page_size FROM pragma_page_count, pragma_page_size')
      .pluck()
      .get()
    database.close()
    return bytes as number
  }
  return { backend: sqliteBackend(path, { durability: 'normal' }), usedBytes }
}

function contender(size: number, open: (name: string) => Store): Contender {
  const name = `${size} kept`
  let history: FullHistory
  return {
    name,
    setUp() {
      history = new FullHistory(name, size, open(name))
      return history.fill()
    },
    run: async () => ({ amounts: await history.measure() }),
    tearDown: () => history.store.backend.close(),
  }
}

class FullHistory {
  readonly #queue: Queue
  /** Fills the history faster than a consumer would. */
  readonly #driver: QueueDriver
  #finished = 0
  #seq = 0

  constructor(
    name: string,
    readonly size: number,
    readonly store: Store,
  ) {
    this.#queue = new Queue(name, {
      backend: store.backend,
      history: { maxMessages: size },
      retention: { maxOutcomes: 0 },
    })
    this.#driver = store.backend.open(name, { close: () => this.#driver.close() })
  }

  async fill(): Promise<void> {
    await this.#queue.stats()
    while (this.#finished < this.size) await this.#finishBatch()
  }

  async measure(): Promise<Amounts> {
    await this.#finishBatch()
    const bytes = await this.store.usedBytes?.()
    return {
      [`page of ${PAGE}, µs`]: await this.#time(() => ({ limit: PAGE })),
      'page of a key, µs': await this.#time((number) => ({ key: keyOf(number), limit: PAGE })),
      'one id, µs': await this.#time((number) => ({ id: idOf(number), limit: 1 })),
      'stored messages': (await this.#driver.finished?.({ limit: 1 }))?.total ?? 0,
      ...(bytes && { 'bytes for each': bytes / this.size }),
    }
  }

  /** The median time of reads that are spread over the whole history. */
  async #time(filterOf: (number: number) => Omit<FinishedFilter, 'state'>): Promise<number> {
    const times: number[] = []
    for (let read = 0; read < READS; read += 1) {
      const filter = filterOf(this.#finished - 1 - (read * this.size) / READS)
      const began = performance.now()
      let found = 0
      for await (const _ of this.#queue.peek({ state: 'finished', ...filter })) found += 1
      times.push(1_000 * (performance.now() - began))
      if (found !== filter.limit) throw new Error(`${JSON.stringify(filter)} has found ${found} messages`)
    }
    return quantile(times, 0.5)
  }

  async #finishBatch(): Promise<void> {
    const numbers = Array.from({ length: BATCH }, () => this.#finished++)
    const batch = numbers.map((number) => ({
      id: idOf(number),
      key: keyOf(number),
      bytes: BYTES,
      priority: 0,
      delayMs: 0,
    }))
    await this.#driver.enqueue(batch, this.#token())
    const { claims } = await this.#driver.claim({
      token: this.#token(),
      max: BATCH,
      leaseMs: 60_000,
      take: false,
      consumer: 'bench',
    })
    await this.#driver.settle(
      claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      this.#token(),
    )
  }

  #token(): RequestToken {
    this.#seq += 1
    return { session: 'bench', seq: this.#seq, floor: this.#seq }
  }
}

function idOf(number: number): string {
  return `mail-${number}`
}

function keyOf(number: number): string {
  return `customer-${Math.floor(number / PER_KEY)}`
}
