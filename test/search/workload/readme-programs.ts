/** The README's webhook sender and the guide's import, with their lanes and limits. The simulator and a campaign run them beside tenants that are down. */
import {
  type Backend,
  batch,
  batchSignal,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  type Queue,
  type RunWorkerOptions,
  rateLimit,
  run,
  runWorker,
} from 'millrace'

export const PROGRAMS = ['webhooks', 'import'] as const
export type ProgramName = (typeof PROGRAMS)[number]

export const LANES = { webhooks: 32, import: 16 }
export const ROWS = { webhooks: 1, import: 5 }
export const ROWS_PER_SECOND = 50
export const TIMEOUT_MS = 10_000

/** A row of a file. A webhook counts as a file of one row. */
export interface Row<T> {
  readonly of: T
  readonly index: number
}

export interface Surroundings<T> {
  readonly backend: Backend
  readonly queue: Queue<T>
  readonly options: RunWorkerOptions
  /** Uses `work` or `run` in place of `runWorker`. */
  readonly isPlain?: boolean | undefined
  readonly badRows?: Queue<Row<T>> | undefined
  /** Calls the tenant's endpoint. */
  call(row: Row<T>, signal: AbortSignal): Promise<void>
  /** Saves a batch of the import. */
  save(rows: readonly Row<T>[], signal: AbortSignal): Promise<void>
}

export function runProgram<T>(program: ProgramName, around: Surroundings<T>): Promise<unknown> {
  return program === 'webhooks' ? sendWebhooks(around) : importFiles(around)
}

function sendWebhooks<T>({ queue, options, isPlain, call }: Surroundings<T>): Promise<unknown> {
  const all = { ...options, concurrency: LANES.webhooks, timeoutMs: TIMEOUT_MS }
  return queue[isPlain ? 'work' : 'runWorker'](({ payload, signal }) => call({ of: payload, index: 0 }, signal), all)
}

function importFiles<T>({ backend, queue, options, isPlain, badRows, call, save }: Surroundings<T>): Promise<unknown> {
  const rowsOf = (file: T): Row<T>[] => Array.from({ length: ROWS.import }, (_, index) => ({ of: file, index }))
  const flow = pipe(
    queue.source(),
    flatMapPayload(rowsOf, { resumable: true, ...(badRows && { setAside: { to: badRows } }) }),
    rateLimit({ name: 'api', backend, limit: ROWS_PER_SECOND, perMs: 1_000 }),
    mapPayload((row, { signal }) => call(row, signal).then(() => row), {
      concurrency: LANES.import,
      timeoutMs: TIMEOUT_MS,
    }),
    batch({ size: 100, withinMs: 500 }),
    mergeMap(
      (rows) =>
        save(
          rows.map((row) => row.payload),
          batchSignal(rows),
        ),
      { concurrency: 2, timeoutMs: TIMEOUT_MS },
    ),
  )
  return (isPlain ? run : runWorker)(flow, options)
}
