/** Plays a batch worker with bad rows or crashes in virtual time, and counts the calls of its insert. */
import { batch, type Delivery, mapBatch, mapPayload, mergeMap, Queue, retryLater, route, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { mortalBackend } from '../../../src/testing/crash-sweep/mortal-backend.ts'
import { quiet, upTo, wait } from '../../support/pipelines.ts'
import { Random } from '../../support/random.ts'
import { never } from '../../support/stages/calls.ts'

export type Rows = Delivery<number>[]

const DAY = 86_400_000
const IN_TEST = { handleSignals: false, publishReports: false, ...quiet }
const batchOf = (size: number) => batch({ size, withinMs: 1_000 })
const inBatches = (size, insert) => rx.pipe(batchOf(size), mergeMap(insert, 1))

export const SHAPES = {
  'after its source': inBatches,
  'behind a stage': (size, insert) =>
    rx.pipe(
      mapPayload(async (row) => row, { concurrency: 8 }),
      inBatches(size, insert),
    ),
  'in mapBatch': (size, insert) =>
    rx.pipe(
      batchOf(size),
      mapBatch((payloads, rows) => insert(rows).then(() => payloads), { concurrency: 1 }),
      mergeMap(rx.noop, 100),
    ),
  'with ten tenants': inBatches,
  'inside route': (size, insert) =>
    route(() => 'rows', { rows: inBatches(size, insert), others: mergeMap(rx.noop, 1) }),
}

export interface Worker {
  readonly shape?: keyof typeof SHAPES
  readonly size?: number
}

async function filledQueue(rows: number, shape: string, options = {}) {
  const hasKeys = shape === 'with ten tenants'
  const settings = { onWarning() {}, ...(hasKeys && { perKey: {} }), ...options }
  const backend = memoryBackend()
  const queue = new Queue<number>('rows', { backend, ...settings })
  await queue.enqueueAll(upTo(rows).map((payload) => ({ payload, ...(hasKeys && { key: `tenant ${payload % 10}` }) })))
  return { queue, backend, settings }
}

/** Exactly this share of the rows is bad. Unless `isRetried`, the play ends after the first attempts. */
export async function playBadRows(
  { shape = 'after its source', size = 1_000 }: Worker,
  { rows, share, isRetried = false },
) {
  const bad = new Set(new Random(1).shuffled(upTo(rows)).slice(0, rows * share))
  const runs = upTo(rows).map(() => 0)
  const result = { callsPer1000: 0, mostRunsOfGoodRow: 0, goodRowsRetried: 0, unsaved: rows - bad.size }
  const insert = async (members: Rows): Promise<void> => {
    result.callsPer1000 += 1_000 / rows
    for (const { payload, attempt } of members.filter(({ payload }) => !bad.has(payload))) {
      result.mostRunsOfGoodRow = Math.max(result.mostRunsOfGoodRow, ++runs[payload])
      if (attempt > 1) result.goodRowsRetried += 1
    }
    await wait(1)
    if (members.some(({ payload }) => bad.has(payload))) throw new Error('a bad row')
    result.unsaved -= members.length
  }
  const play = async (): Promise<void> => {
    const { queue } = await filledQueue(rows, shape, isRetried ? { maxDeliveries: 25 } : {})
    const source = queue.source({ until: isRetried ? 'idle' : 'empty' })
    // A script retries within minutes, so its 25 attempts need fewer polls than those of two days.
    const later = retryLater(isRetried ? { maxMs: 10_000 } : { baseMs: DAY })
    await runWorker(source.pipe(later, SHAPES[shape](size, insert)), IN_TEST)
    await queue.close()
  }
  await marbles(play, { maxFrames: DAY })
  return result
}

/** Starts one process after another, until the queue is empty. A call for which `crashes` is true kills its process. */
export async function playCrashes(
  { shape = 'after its source', size = 1_000 }: Worker,
  crashes: (members: Rows, crashesSoFar: number) => boolean,
  { rows = 1_000, restartMs = 1_000, ...options } = {},
) {
  const result = { calls: 0, crashes: 0, acked: 0, dead: [] as unknown[] }
  const play = async (): Promise<void> => {
    const { queue, backend, settings } = await filledQueue(rows, shape, options)
    const runProcess = () =>
      new Promise<boolean>((resolve, reject) => {
        let isAlive = true
        const insert = async (members: Rows): Promise<unknown> => {
          if (!isAlive) return never()
          result.calls += 1
          if (!crashes(members, result.crashes)) return wait(200)
          isAlive = false
          result.crashes += 1
          resolve(false)
          return never()
        }
        const mortal = mortalBackend(
          backend,
          () => isAlive,
          () => rx.noop,
        )
        const source = new Queue<number>('rows', { backend: mortal, ...settings }).source({ until: 'idle' })
        runWorker(source.pipe(SHAPES[shape](size, insert)), IN_TEST).then(() => resolve(true), reject)
      })
    while (!(await runProcess())) await wait(restartMs)
    result.acked = (await queue.stats()).ackedTotal
    for await (const { payload } of queue.deadLetters) result.dead.push(payload)
  }
  await marbles(play, { maxFrames: DAY })
  return result
}

export const has = (row: number) => (members: Rows) => members.some(({ payload }) => payload === row)

export const refusing = (isBad: (row: number) => boolean, ms: number) => async (rows: Rows) => {
  await wait(ms)
  if (rows.some(({ payload }) => isBad(payload))) throw new Error('a bad row')
}
