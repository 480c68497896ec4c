/** One process of the outage campaign. A plain worker and a resumable import write to PostgreSQL until SIGTERM. */
import { appendFileSync } from 'node:fs'
import { batch, flatMapPayload, mergeMap, outlastOutages, pipe, Queue, run } from 'millrace'
import pg from 'pg'
import { backendOf, type Target } from '../../../support/campaign-target.ts'

export interface Orders {
  readonly target: Target
  readonly url: string
  readonly notes: string
  readonly outlasts: boolean
}

/** The table refuses a negative id. An order that hangs runs into the statement timeout, which looks like an outage. */
export interface Order {
  readonly id: number
  readonly hangs?: boolean
}

export interface FailedCall {
  readonly at: number
  readonly table: string
  readonly error: string
}

const { target, url, notes, outlasts }: Orders = JSON.parse(process.argv[2] as string)
const backend = backendOf(target)
const pool = new pg.Pool({ connectionString: url, statement_timeout: 1_000 }).on('error', () => {})
const stop = new AbortController()
process.once('SIGTERM', () => stop.abort())
const options = { signal: stop.signal, onFailure() {} }

async function save(table: string, ids: readonly number[], seconds = 0.02): Promise<void> {
  try {
    await pool.query(`INSERT INTO ${table} (id) SELECT unnest($1::int[]) FROM pg_sleep($2)`, [ids, seconds])
  } catch (error) {
    const call: FailedCall = { at: Date.now(), table, error: String(error) }
    appendFileSync(notes, `${JSON.stringify(call)}\n`)
    throw error
  }
}

const files = new Queue<number[]>('files', { backend, maxDeliveries: 5 }).source()
await Promise.all([
  new Queue<Order>('orders', { backend, maxDeliveries: 5 }).work(
    ({ payload }) => save('orders', [payload.id], payload.hangs ? 600 : 0.02),
    {
      ...options,
      concurrency: 4,
      outlastOutages: outlasts,
    },
  ),
  run(
    pipe(
      outlasts ? outlastOutages()(files) : files,
      // Without `when`, any error can set a row aside. So only the policy protects the good rows.
      flatMapPayload((ids: number[]) => ids, {
        resumable: true,
        setAside: { to: new Queue<number>('bad-rows', { backend }) },
      }),
      batch({ size: 50, withinMs: 50 }),
      mergeMap(
        (members) =>
          save(
            'rows',
            members.map(({ payload }) => payload),
          ),
        2,
      ),
    ),
    options,
  ),
])
await Promise.all([backend.close(), pool.end()])
