/** The interface of each contender in the bench of PostgreSQL. */
import type { PostgresServer } from '../../../test/support/servers/postgres/server.js'
import { numbers } from '../workflows/flows.js'

export type Stop = () => Promise<unknown>

export interface Producer {
  enqueue(): Promise<unknown>
  readonly close: Stop
}

export interface Product {
  /** The bench vacuums the tables of this schema before each run. */
  readonly schema: string
  /** Makes the tables, deletes the retries of earlier runs, and tops the queue up to `depth` ready jobs. */
  fill(server: PostgresServer, depth: number): Promise<void>
  /** Starts a worker, which calls `handle` for each job or step. */
  work(url: string, lanes: number, handle: () => Promise<void>): Promise<Stop>
  produce?(url: string): Promise<Producer>
}

export const PAYLOAD = { text: 'x'.repeat(100) }
/** The steps of each durable function. */
export const STEPS = numbers(10).map((number) => `step ${number}`)
const BATCH = 1_000

/** Calls `add` with the numbers below `count`, a batch at a time. */
export async function inBatches(count: number, add: (batch: number[]) => Promise<unknown>): Promise<void> {
  for (let from = 0; from < count; from += BATCH)
    await add(numbers(Math.min(BATCH, count - from)).map((at) => from + at))
}

/** Repeats `step` in each of so many loops. The stop lets the steps end, and then calls `close`. */
export function repeat(loops: number, step: () => Promise<unknown>, close: Stop): Stop {
  let isStopped = false
  const running = numbers(loops).map(async () => {
    while (!isStopped) await step()
  })
  return () => {
    isStopped = true
    return Promise.all(running).then(close)
  }
}
