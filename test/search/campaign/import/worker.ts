/** One process of the import campaign. It runs the pipeline of `examples/import`, and notes each batch that it saves. */

import { appendFileSync } from 'node:fs'
import { catchAbortError } from 'abort-controller-x'
import { Queue, run } from 'millrace'
import { type Customer, importCustomers, type Upload } from '../../../../examples/import/pipeline.ts'
import { backendOf, type Target } from '../../../support/campaign-target.ts'
import { Random } from '../../../support/random.ts'
import { pause } from '../../../support/real-time.ts'

export interface Orders {
  readonly target: Target
  readonly seed: number
  readonly notes: string
  readonly leaseMs: number
  /** The process signals itself soon after it has reached this row. A signal from a slow parent could come after the last row. */
  readonly fault?: { readonly signal: 'SIGTERM' | 'SIGKILL'; readonly row: number } | undefined
}

/** A saved batch. The note of a signal has no rows. */
export interface Save {
  readonly at: number
  readonly rows: readonly number[]
  readonly heapBytes: number
}

const SAVE_MS = 20
const LONG_MS = 600_000

const { target, seed, notes, leaseMs, fault }: Orders = JSON.parse(process.argv[2] as string)
const random = new Random(seed)
const backend = backendOf(target)
const stop = new AbortController()
process.once('SIGTERM', () => stop.abort())
let isSignalDue = false

function note(rows: readonly number[]): void {
  const entry: Save = { at: performance.now(), rows, heapBytes: process.memoryUsage().heapUsed }
  appendFileSync(notes, `${JSON.stringify(entry)}\n`)
}

async function signalSoon(signal: string): Promise<void> {
  if (isSignalDue) return
  isSignalDue = true
  await pause(random.below(2 * SAVE_MS))
  note([])
  process.kill(process.pid, signal)
}

/** Takes an uneven time, so batches end out of order. The answer comes after the commit, and a signal may come between them. */
async function save(customers: readonly Customer[]): Promise<void> {
  const rows = customers.map(({ row }) => row)
  if (fault && rows.some((row) => row >= fault.row)) void signalSoon(fault.signal)
  await pause(SAVE_MS + random.below(SAVE_MS))
  note(rows)
  await pause(random.below(SAVE_MS))
}

const uploads = new Queue<Upload>('uploads', { backend, leaseMs }).source({ until: 'idle' })
const importing = importCustomers(uploads, new Queue<Customer>('bad-rows', { backend }), save, () => {})
await run(importing, { signal: stop.signal, drainMs: random.pick([0, LONG_MS]), graceMs: LONG_MS }).catch(
  catchAbortError,
)
await backend.close()
