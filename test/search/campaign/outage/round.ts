/** One outage of the PostgreSQL that three worker processes write to. The store `postgres` keeps the queues on that server too. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { Queue } from 'millrace'
import { backendOf, type Target } from '../../../support/campaign-target.ts'
import { Random } from '../../../support/random.ts'
import { pause, within } from '../../../support/real-time.ts'
import { type PostgresServer, startPostgres } from '../../../support/servers/postgres/server.ts'
import { until } from '../../../support/wait.ts'
import { type BackendName, DEPLOYMENTS } from '../deployments.ts'
import { keepIfBroken, notesIn, type Round } from '../record.ts'
import { type Facts, type Saved, TABLES, violationsOf } from './rules.ts'
import type { FailedCall, Order, Orders } from './worker.ts'

export const OUTAGE_WORKER = new URL('worker.ts', import.meta.url)

export interface OutagePlan {
  readonly downMs: number
  /** False leaves `outlastOutages` out, to show that the rules can break. */
  readonly outlasts: boolean
}

const [ORDERS, FILES, ROWS_OF_A_FILE] = [3_000, 6, 10_000]
const SAVES_BEFORE_OUTAGE = 300
/** An order that hangs needs about a minute to die. */
const MAX_REST_MS = 300_000

export async function playOutage(store: BackendName, seed: number, program: string, plan: OutagePlan): Promise<Round> {
  const random = new Random(seed)
  const [work, fault] = [drawWork(random), random.pick(['shutDown', 'kill'] as const)]
  const folder = mkdtempSync(join(tmpdir(), 'millrace-outage-'))
  const server = await startPostgres()
  const deployment = store === 'postgres' ? undefined : await DEPLOYMENTS[store](folder)
  const target: Target = deployment?.targetOf((port) => port) ?? { kind: 'postgres', url: server.url }
  const backend = backendOf(target)
  const orders = new Queue<Order>('orders', { backend, maxDeliveries: 5 })
  const files = new Queue<number[]>('files', { backend, maxDeliveries: 5 })
  const stops = [1, 2, 3].map((number) =>
    startWorker(program, { target, url: server.url, notes: join(folder, `${number}.jsonl`), outlasts: plan.outlasts }),
  )

  /** Only the successes of other orders show that an order which hangs is bad. So a new order comes with each look. */
  async function isIdle(): Promise<boolean> {
    const stats = await Promise.all([orders.stats(), files.stats()])
    if (stats.every(({ ready, delayed, claimed }) => ready + delayed + claimed === 0)) return true
    await orders.enqueue(work.nextOrder())
    return false
  }

  async function play(): Promise<Facts> {
    for (const table of TABLES)
      await server.query(`CREATE TABLE ${table} (id int CHECK (id > 0), at timestamptz DEFAULT clock_timestamp())`)
    await files.enqueueAll(work.files.map((payload) => ({ payload })))
    await orders.enqueueAll(work.orders.map((payload) => ({ payload })))
    for (const table of TABLES) {
      const hasSaves = async () =>
        (await server.query(`TABLE ${table} OFFSET ${SAVES_BEFORE_OUTAGE} LIMIT 1`)).length > 0
      await until(`some ${table} are saved`, hasSaves)
    }
    await server[fault]()
    const downAt = Date.now()
    await pause(plan.downMs)
    const upAt = Date.now()
    await server.restart()
    return {
      hasEnded: await within(MAX_REST_MS, 'the queues are idle', isIdle).then(
        () => true,
        () => false,
      ),
      orders: work.orders,
      rows: work.files.flat(),
      deadOrders: await payloadsOf(orders.deadLetters),
      deadFiles: await payloadsOf(files.deadLetters),
      setAside: await payloadsOf(new Queue<number>('bad-rows', { backend }).peek()),
      saved: { orders: await savedIn(server, 'orders', upAt), rows: await savedIn(server, 'rows', upAt) },
      callsInOutage: notesIn<FailedCall>(folder).filter(({ at }) => at >= downAt && at <= upAt),
    }
  }

  const stopWorkers = () => Promise.all(stops.map((stop) => stop()))
  let facts: Facts
  try {
    facts = await play()
  } finally {
    await stopWorkers()
    await backend.close()
    await Promise.all([server.stop(), deployment?.stop()])
  }
  const ends = await stopWorkers()
  const violations = violationsOf(
    facts,
    ends.map(({ code }) => code),
  )
  const { saved } = facts
  return {
    counts: {
      orders: facts.orders.length,
      'dead orders': facts.deadOrders.length,
      rows: facts.rows.length,
      'rows set aside': facts.setAside.length,
      'repeated saves': saved.orders.repeats + saved.rows.repeats,
      'calls in the outage': facts.callsInOutage.length,
    },
    peaks: { 'ms until work flows again': Math.max(saved.orders.recoveryMs, saved.rows.recoveryMs) },
    faults: [fault === 'kill' ? 'server crash' : 'server shutdown'],
    violations,
    history: keepIfBroken(folder, violations, () => ends.map(({ errors }) => errors)),
  }
}

/** About one order in 200 and one row in 5,000 break a constraint. Three orders hang. */
function drawWork(random: Random) {
  const idsFrom = (first: number, length: number, badShare: number) =>
    Array.from({ length }, (_, index) => (random.chance(badShare) ? -1 : 1) * (first + index))
  const hanging = [1, 2, 3].map(() => random.below(ORDERS))
  const orders: Order[] = idsFrom(1, ORDERS, 0.005).map((id, index) => ({ id, hangs: hanging.includes(index) }))
  return {
    orders,
    files: Array.from({ length: FILES }, (_, index) => idsFrom(1 + index * ROWS_OF_A_FILE, ROWS_OF_A_FILE, 0.0002)),
    nextOrder: () => orders[orders.push({ id: orders.length + 1 }) - 1] as Order,
  }
}

/** Returns a function that stops the worker. You can call it again. */
function startWorker(program: string, orders: Orders) {
  const child = spawn(process.execPath, [program, JSON.stringify(orders)])
  const ended = Promise.all([text(child.stderr), once(child, 'close')])
  return async () => {
    child.kill('SIGTERM')
    const [errors, [code]] = await ended
    return { code, errors }
  }
}

async function payloadsOf<T>(messages: AsyncIterable<{ readonly payload: T | undefined }>): Promise<T[]> {
  const payloads: T[] = []
  for await (const { payload } of messages) payloads.push(payload as T)
  return payloads
}

async function savedIn(server: PostgresServer, table: string, upAt: number): Promise<Saved> {
  const saves = await server.query<{ id: number; at: Date }>(`TABLE ${table} ORDER BY at`)
  const ids = new Set(saves.map(({ id }) => id))
  const firstAt = saves.find(({ at }) => at.getTime() >= upAt)?.at.getTime() ?? Number.POSITIVE_INFINITY
  return { ids, repeats: saves.length - ids.size, recoveryMs: firstAt - upAt }
}
