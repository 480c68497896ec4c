/** The shape of a real service: many processes whose handlers wait, and a producer beside them. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { LAST_RELEASE } from '../release/last.js'
import type { Sample, Scenario } from '../scenario.js'
import { scaled } from '../trial.js'
import { sum } from '../workflows/flows.js'
import { repeat } from './product.js'
import { PRODUCTS, type ProductName } from './products.js'
import { QUEUES } from './rates.js'
import { DEPTH, type Workers } from './workers.js'

const WINDOW_MS = scaled(3_000)
const PAUSE_MS = 20
const WAITING = `SELECT count(*)::int FROM pg_stat_activity WHERE wait_event_type = 'Lock'`

export function serviceScenario(workers: Workers): Scenario {
  return {
    title: 'a service: 16 processes, 20 lanes, handlers of 20 to 200 ms, and the time of an enqueue',
    baseline: QUEUES[0],
    isCold: true,
    contenders: [
      ...([...QUEUES, LAST_RELEASE] as const).map((name) => ({ name, run: () => serve(workers, name) })),
      // The workers of pg-boss leave the machine idle for much of the time, and those of Millrace do not.
      {
        name: "pg-boss's send beside millrace's workers",
        setUp: () => PRODUCTS['pg-boss'].fill(workers.server, DEPTH),
        run: () => serve(workers, 'millrace', 'pg-boss'),
      },
    ],
  }
}

async function serve(workers: Workers, product: ProductName, sender: ProductName = product): Promise<Sample> {
  await workers.begin(product, { processes: 16, lanes: 20, handlerMs: [20, 200] })
  const producer = (await PRODUCTS[sender].produce?.(workers.url)) ?? assert.fail(`${sender} has no producer`)
  const observer = new pg.Client(workers.server.url)
  await Promise.all([observer.connect(), producer.enqueue()])
  const [latenciesMs, waiting]: [number[], number[]] = [[], []]
  async function probe(): Promise<void> {
    const beganAt = performance.now()
    await producer.enqueue()
    latenciesMs.push(performance.now() - beganAt)
    await sleep(PAUSE_MS)
    waiting.push((await observer.query(WAITING)).rows[0].count)
  }
  const stopProbes = repeat(1, probe, () => Promise.all([producer.close(), observer.end()]))
  const sample = await workers.measure(WINDOW_MS, 0.8 * DEPTH)
  await Promise.all([stopProbes(), workers.stop()])
  return { ...sample, latenciesMs, amounts: { 'sessions that wait for a lock': sum(waiting) / waiting.length } }
}
