/** Loads files into PostgreSQL from each `start` to the next `stop`. It reports each batch that it has written, and each stop. */
import { on } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import {
  batch,
  broadcast,
  type Delivery,
  type Flow,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  retryLater,
  route,
  run,
  type SinkOptions,
} from 'millrace'
import pg from 'pg'
import { backendOf } from '../../../support/campaign-target.ts'
import { countryOf, type Line, linesOf } from '../files.ts'
import '../../../support/children/steady-timers.js'

export type Order =
  { readonly type: 'start'; readonly drainMs: number; readonly graceMs: number } | { readonly type: 'stop' }
export type Report = 'wrote' | 'stopped'

type Row = Line & { readonly country: string }

const [target = '', connectionString] = process.argv.slice(2)
const files = new Queue<number>('files', { backend: backendOf(JSON.parse(target)), leaseMs: 600_000 })
const pool = new pg.Pool({ connectionString })
const report = (what: Report): void => void process.send?.(what)

async function enrich(line: Line, { attempt, signal }: Delivery<Line>): Promise<Row> {
  await setTimeout(line.line % 4, undefined, { signal })
  if (attempt === 1 && line.file % 10 === 0 && line.line === 15) throw new Error('the lookup has failed')
  return { ...line, country: countryOf(line) }
}

function writeTo(table: string, size: number): (rows: Flow<Delivery<Row>>) => Flow<void> {
  async function insert(rows: Delivery<Row>[]): Promise<void> {
    const text = `INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1) ORDER BY 1, 2 ON CONFLICT DO NOTHING`
    await pool.query(text, [JSON.stringify(rows.map(({ payload }) => payload))])
    report('wrote')
  }
  return (rows) => pipe(rows, batch({ size, withinMs: 20 }), mergeMap(insert, 2))
}

async function load(options: SinkOptions): Promise<void> {
  const flow = pipe(
    files.source(),
    retryLater({ baseMs: 10 }),
    flatMapPayload(linesOf, { concurrency: 2 }),
    mapPayload(enrich, { concurrency: 8 }),
    route(({ payload }) => payload.kind, {
      click: writeTo('clicks', 25),
      order: broadcast([writeTo('orders', 10), writeTo('audit', 30)]),
    }),
  )
  await run(flow, { ...options, onFailure: () => {} })
  report('stopped')
}

let shutdown = new AbortController()
process.on('disconnect', () => process.exit(1))
for await (const [order] of on(process, 'message') as AsyncIterable<[Order]>) {
  if (order.type === 'stop') shutdown.abort()
  else {
    shutdown = new AbortController()
    void load({ signal: shutdown.signal, drainMs: order.drainMs, graceMs: order.graceMs })
  }
}
