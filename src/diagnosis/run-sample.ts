/**
 * Reads the runs of a workflow that are most likely in trouble, in a fixed number of requests.
 *
 * A record is a delayed message (`workflow/runs/record.ts`), so the listing has the runs in the order of their timers:
 *
 *   within a minute   blocked runs, among those with a check or a short sleep
 *   within keepMs     ended runs, the latest last
 *   in 25 years       runs that wait for a value without a timeout, the oldest first
 *   in 50 years       the marks of all open runs, the oldest first
 */
import { json } from '../contract/codec.js'
import type { QueueDriver } from '../contract/driver.js'
import { DEFAULT_KEEP_MS } from '../workflow/runs/limits.js'
import { MAX_RECORD_DELAY_MS, OPEN, type RunRecord } from '../workflow/runs/record.js'
import { MINUTE_MS } from './words.js'

const PAGE_SIZE = 50
/** A run that has failed within this time has failed lately. */
export const LATELY_MS = 15 * MINUTE_MS
/** One page begins at the runs that ended so long ago. So a busy workflow shows both earlier and fresh failures. */
const ENDED_AGO_MS = [LATELY_MS, 2 * MINUTE_MS, 10_000]

export interface SampledRun {
  readonly id: string
  readonly record: RunRecord
  /** When its last turn was. Absent if the sample has found the run by its mark. */
  readonly turnAt?: number
}

export interface RunSample {
  readonly runs: readonly SampledRun[]
  /** The sample has all runs that rest. */
  readonly isWhole: boolean
}

export async function sampleRuns(driver: QueueDriver): Promise<RunSample> {
  const runs = new Map<string, SampledRun>()
  const marked = new Set<string>()
  /** Fulfils with whether it has read to the end of the listing. */
  async function readFrom(dueFrom: number): Promise<boolean> {
    const { items, next } = await driver.list('delayed', { limit: PAGE_SIZE, dueFrom: Math.floor(dueFrom) })
    for (const { id, key, bytes, enqueuedAt: turnAt } of items) {
      if (id === key) runs.set(id, { id, record: recordIn(bytes), turnAt })
      else if (id.startsWith(OPEN)) marked.add(id.slice(OPEN.length))
    }
    return next === undefined
  }

  const now = Date.now()
  const isWhole = await readFrom(0)
  if (!isWhole) {
    for (const agoMs of ENDED_AGO_MS) await readFrom(now - agoMs + keepMsOf(runs.values()))
    await Promise.all([0.5, 1.5].map((share) => readFrom(now + share * MAX_RECORD_DELAY_MS)))
  }
  // A record that is due or claimed is not in the listing. So a blocked run would vanish around each of its tries.
  const unread = [...marked].filter((id) => !runs.has(id))
  const payloads = unread.length > 0 ? await driver.read?.(unread) : []
  for (const [at, id] of unread.entries()) {
    const bytes = payloads?.[at]
    if (bytes) runs.set(id, { id, record: recordIn(bytes) })
  }
  return { runs: [...runs.values()], isWhole }
}

export function recordIn(bytes: Uint8Array): RunRecord {
  return json<RunRecord>().decode(bytes)
}

/** Only the workers know `keepMs`. The delay of an ended run shows it. */
export function keepMsOf(runs: Iterable<SampledRun>): number {
  const { endedAt, wakeAt } = [...runs].findLast(({ record }) => record.end)?.record ?? {}
  return endedAt === undefined || wakeAt === undefined ? DEFAULT_KEEP_MS : wakeAt - endedAt
}
