/**
 * Stands in for two services, on loopback. `/embed` takes 10 calls in any second, and bills each row. `/save` is the database, and
 * has the troubles: an outage, a quota for the tenant "limited", no answer for "hanging", and a bad row of "large".
 */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import type { Row } from './client.ts'
import type { TenantFile } from './pipeline.ts'

const EMBED_MS = 80
const SAVE_MS = 10
const BAD_ROW = 3

export interface Api {
  readonly url: string
  /** The rows that `/embed` has billed, its calls that have got a 429, and the saves that have met the outage. */
  readonly usage: { paid: number; refused: number; unavailable: number }
  /** From its next call on, the database answers 503 for that long. */
  beginOutage(ms: number): void
  /** Fulfils when each row of the file is saved, or rejected as bad. */
  whenSaved(file: TenantFile): Promise<void>
  close(): void
}

/** The tenant "limited" may save 50 rows in `quotaMs`. */
export async function startApi(quotaMs: number): Promise<Api> {
  const usage = { paid: 0, refused: 0, unavailable: 0 }
  let outage: { readonly ms: number; endsAt?: number } = { ms: 0 }
  const files = new Map<string, { rows: number; saved: Set<number>; resolve(): void }>()
  const [admitCall, admitLimitedRow] = [slidingWindow(10, 1_000), slidingWindow(50, quotaMs)]

  function embed(rows: Row[], response: ServerResponse): void {
    if (admitCall(response)) {
      usage.paid += rows.length
      setTimeout(() => response.end(JSON.stringify(rows.map((row) => ({ ...row, vector: [row.number] })))), EMBED_MS)
    } else usage.refused += 1
  }

  function admitSave(response: ServerResponse): boolean {
    const now = performance.now()
    outage.endsAt ??= now + outage.ms
    if (now >= outage.endsAt) return true
    usage.unavailable += 1
    response.writeHead(503).end()
    return false
  }

  function save({ tenant, file: name, number }: Row, response: ServerResponse): void {
    if (tenant === 'hanging' || !admitSave(response) || (tenant === 'limited' && !admitLimitedRow(response))) return
    if (tenant === 'large' && number === BAD_ROW) response.writeHead(422).end('the row has no text')
    else setTimeout(() => response.end(), SAVE_MS)
    const file = files.get(name)
    if (file && file.saved.add(number).size === file.rows) file.resolve()
  }

  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    json(request)
      .then((body) => (request.url === '/embed' ? embed(body as Row[], response) : save(body as Row, response)))
      .catch(() => response.writeHead(400).end())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    usage,
    beginOutage(ms) {
      outage = { ms }
    },
    whenSaved: ({ name, rows }) => new Promise((resolve) => files.set(name, { rows, saved: new Set(), resolve })),
    close: () => server.close().closeAllConnections(),
  }
}

/** Returns a function that admits a request, or answers it with a 429. */
function slidingWindow(limit: number, perMs: number): (response: ServerResponse) => boolean {
  const admittedAt: number[] = []
  return (response) => {
    const now = performance.now()
    const waitMs = Math.ceil((admittedAt.at(-limit) ?? -perMs) + perMs - now)
    if (waitMs > 0) response.writeHead(429, { 'retry-after': String(waitMs / 1_000) }).end()
    else admittedAt.push(now)
    return waitMs <= 0
  }
}
