/**
 * The worker of the bad day with BullMQ and Bottleneck, with the bounds of the example. A job is a file, and its progress is a cursor.
 * The cursor also keeps the vectors of unsaved rows, so a retry does not pay for those vectors again.
 */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { RetryAfter } from 'millrace'
import { BadRow, Client, type Row } from '../../../examples/bad-day/client.ts'
import { connectionOf, importLibraries, type Job } from './libraries.ts'

const ROWS_IN_FLIGHT = 32
const TIMEOUT_MS = 10_000
const DRAIN_MS = 2_000
/** Ten calls a second, with the margin of a shared `rateLimit`. */
const CALL_EVERY_MS = 103

const [store = '', apiUrl = ''] = process.argv.slice(2)
const { Queue, Worker, DelayedError, WaitingError, Bottleneck } = await importLibraries()
const connection = connectionOf(store)
const api = new Client(apiUrl)
const badRows = new Queue('bad-rows', { connection })
const limiter = new Bottleneck({ id: 'embed', datastore: 'ioredis', clientOptions: connection, minTime: CALL_EVERY_MS })
const tenants = new Bottleneck.Group({ maxConcurrent: 4 })
const batcher = new Bottleneck.Batcher<{ row: Row; resolve(row: Promise<Row>): void }>({ maxSize: 16, maxTime: 100 })
const calls = new Set<AbortController>()
let isStopping = false

batcher.on('batch', (members) => {
  const embedded = embed(members.map(({ row }) => row))
  for (const [at, { resolve }] of members.entries()) resolve(embedded.then((rows) => rows[at] as Row))
})

/** Aborts the call after its timeout, or at the end of the drain. */
async function bounded<T>(call: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS)
  calls.add(controller)
  try {
    return await call(controller.signal)
  } finally {
    clearTimeout(timer)
    calls.delete(controller)
  }
}

async function embed(rows: Row[]): Promise<Row[]> {
  try {
    return await limiter.schedule(() => bounded((signal) => api.embed(rows, signal)))
  } catch (error) {
    if (!(error instanceof RetryAfter)) throw error
    await sleep(error.ms)
    return embed(rows)
  }
}

async function save(row: Row, job: Job): Promise<void> {
  try {
    await bounded((signal) => api.save(row, signal))
  } catch (error) {
    if (!(error instanceof BadRow)) throw error
    await badRows.add('row', row, { jobId: `${job.id}-${row.number}` })
  }
}

async function importFile(job: Job, token: string): Promise<void> {
  const { tenant, name, rows } = job.data
  let { next, open: resumed } = job.progress || { next: 0, open: [] }
  const open = new Map(resumed.map((row) => [row.number, row]))
  const errors: unknown[] = []
  const storeCursor = () => job.updateProgress({ next, open: [...open.values()] })

  function* rowsLeft(): Generator<Row> {
    yield* resumed
    while (next < rows && !isStopping && errors.length === 0) yield { tenant, file: name, number: next++ }
  }

  async function importRow(row: Row): Promise<void> {
    open.set(row.number, row)
    const embedded = row.vector ? row : await new Promise<Row>((resolve) => batcher.add({ row, resolve }))
    open.set(row.number, embedded)
    await tenants.key(tenant).schedule(async () => {
      if (errors.length === 0)
        await save(embedded, job).then(
          () => open.delete(row.number),
          (error) => errors.push(error),
        )
    })
  }

  const left = rowsLeft()
  const lanes = Array.from({ length: ROWS_IN_FLIGHT }, async () => {
    for (const row of left) await importRow(row).catch((error) => errors.push(error))
  })
  const storing = setInterval(storeCursor, 1_000)
  await Promise.all(lanes)
  clearInterval(storing)
  if (next === rows && open.size === 0) return
  await storeCursor()
  const [error] = errors
  if (error instanceof RetryAfter) {
    await job.moveToDelayed(Date.now() + error.ms, token)
    throw new DelayedError()
  }
  if (!isStopping) throw error
  await job.moveToWait(token)
  throw new WaitingError()
}

await limiter.ready()
const worker = new Worker('files', importFile, { connection, concurrency: 8 })
process.once('disconnect', () => process.exit(1))
const stopped = once(process, 'SIGTERM')
process.send?.('ready')
await stopped
isStopping = true
setTimeout(() => {
  for (const call of calls) call.abort()
}, DRAIN_MS)
await worker.close()
process.exit()
