/** The pipeline of `examples/ingest` runs in a child process, through 429s, stops and kills. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { type Api, startApi, TEXTS_PER_CALL, vectorOf } from '../../../../examples/ingest/api.ts'
import { SearchIndex } from '../../../../examples/ingest/search-index.ts'
import { allBundled } from '../../../support/bundled.ts'
import { Child, STEADY } from '../../../support/child.ts'
import { expectation } from '../../../support/examples/expectation.ts'
import {
  type Address,
  documentOf,
  type Inbox,
  openInbox,
  paragraphsOf,
} from '../../../support/examples/ingest/inbox.ts'
import { SERVERS, type Started } from '../../../support/examples/ingest/servers.ts'
import { Random } from '../../../support/random.ts'
import { HANG_MS, pause } from '../../../support/real-time.ts'
import { scaled } from '../../../support/scale.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import type { Order } from './children/worker.ts'

const STOPS = scaled(5)
const KILLS = scaled(1)
/** More documents than the pipeline can finish between a start and its end. */
const BACKLOG = 30
const timeout = scaled(3 * HANG_MS)

ignoreStalls()
const MAIN = new URL('../../../../examples/ingest/main.ts', import.meta.url)
const [main, worker] = await allBundled([MAIN, new URL('children/worker.ts', import.meta.url)])
const folder = mkdtempSync(join(tmpdir(), 'millrace-ingest-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** One queue of documents, with its API, its index and its worker. */
class Ingest {
  readonly address: Address
  readonly inbox: Inbox
  readonly api: Api
  readonly #random = new Random(1)
  readonly #index: SearchIndex
  #worker: Child<'stopped'>
  #sent = 0

  static async open(address: Address): Promise<Ingest> {
    const [inbox, api] = await Promise.all([openInbox(address), startApi({ busyEach: 7 })])
    onTestFinished(() => inbox.close().finally(api.close))
    return new Ingest(address, inbox, api)
  }

  constructor(address: Address, inbox: Inbox, api: Api) {
    this.address = address
    this.inbox = inbox
    this.api = api
    this.#index = new SearchIndex(join(folder, `${address.server.kind}-${address.name}.db`))
    onTestFinished(() => void this.#index.database.close())
    // The trigger sees the very instant of a mark, so a chunk that is saved a moment later cannot hide an early one.
    this.#index.database.exec(`
      CREATE TABLE saved_at_mark (document TEXT, chunks INT);
      CREATE TRIGGER witness AFTER INSERT ON marks BEGIN
        INSERT INTO saved_at_mark SELECT NEW.document, count(*) FROM chunks WHERE document = NEW.document;
      END`)
    this.#worker = this.#spawn()
  }

  /** The chunks that were paid for, beyond one payment for each. */
  get paidAgain(): number {
    return this.api.usage.paid - range(this.#sent).flatMap(paragraphsOf).length
  }

  async refill(): Promise<void> {
    const added = range(BACKLOG - this.#sent + this.#index.count('marks')).map(() => documentOf(this.#sent++))
    await this.inbox.send(added)
  }

  /** Starts the pipeline, and fulfils at a random instant of its work. */
  async begin(): Promise<void> {
    await this.refill()
    const paid = this.api.usage.paid + TEXTS_PER_CALL * this.#random.below(10)
    this.#start(this.#random.pick([0, 0, 5, 200]), this.#random.pick([0, 10_000]))
    await until('the API has billed some calls', () => this.api.usage.paid > paid)
    await pause(this.#random.below(100))
  }

  async stop(): Promise<void> {
    this.#worker.tell({ type: 'stop' } satisfies Order)
    await this.#worker.hear()
  }

  async kill(): Promise<void> {
    await this.#worker.kill()
    this.#worker = this.#spawn()
  }

  /** Runs the pipeline until all documents are acked. Each must then have been marked after its chunks, with their own vectors. */
  async finish(): Promise<void> {
    this.#start(0, 10_000)
    await until('all documents are acked', async () => (await this.inbox.left()) === 0)
    await this.stop()
    const rowsOf = (select: string) => this.#index.database.prepare(select).raw().all()
    const numbers = range(this.#sent)
    expect(rowsOf('SELECT document + 0, chunks FROM saved_at_mark ORDER BY 1')).toEqual(
      numbers.map((number) => [number, paragraphsOf(number).length]),
    )
    expect(rowsOf('SELECT text, vector FROM chunks ORDER BY document + 0, position')).toEqual(
      numbers.flatMap(paragraphsOf).map((text) => [text, JSON.stringify(vectorOf(text))]),
    )
    expect(this.api.usage.refused).toBeGreaterThan(0)
  }

  #start(drainMs: number, graceMs: number): void {
    this.#worker.said.length = 0
    this.#worker.tell({ type: 'start', drainMs, graceMs } satisfies Order)
  }

  #spawn(): Child<'stopped'> {
    return new Child(worker as string, [JSON.stringify(this.address), this.api.url, this.#index.database.name])
  }
}

it('the example prints what it says, and draws its steps', async () => {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [STEADY, main as string], { cwd: folder })
  expect(stdout).toBe(expectation(readFileSync(MAIN, 'utf8')))
  expect(stderr).toMatch(/^embed .* %/m)
})

describe.each(Object.entries(SERVERS))('the ingest from %s', (_, start) => {
  let started: Started
  beforeAll(async () => {
    started = await start()
    return () => started.stop()
  })

  it('pays once for each chunk until a stop, and no stop leaves a claim or an early mark', { timeout }, async () => {
    // This lease outlasts the test. So `finish` would never get a document that a stop has left claimed.
    const ingest = await Ingest.open({ server: started.server, name: 'stops', leaseMs: 3_600_000 })
    await ingest.refill()
    await ingest.finish()
    expect(ingest.paidAgain).toBe(0)

    for (const _ of range(STOPS)) {
      await ingest.begin()
      await ingest.stop()
      if (ingest.inbox.claimed) expect(await ingest.inbox.claimed()).toBe(0)
    }
    await ingest.finish()
    expect(ingest.paidAgain, 'the stops have met unfinished documents').toBeGreaterThan(0)
  })

  it('loses no document at a kill, and marks none early', { timeout }, async () => {
    const ingest = await Ingest.open({ server: started.server, name: 'kills', leaseMs: 2_000 })
    for (const _ of range(KILLS)) {
      await ingest.begin()
      await ingest.kill()
    }
    await ingest.finish()
  })
})
