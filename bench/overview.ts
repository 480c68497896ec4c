/**
 * The rates of `runWorker` and of other libraries, in one table for each store.
 *
 * The processes of a library serve all columns, and the libraries of a store take turns. The bench `recommended` has
 * the same loads in longer rounds, with their spread, their processor times and plain `work`.
 * `--distance 1` measures only Redis and PostgreSQL, 1 ms away, without one lane and without `prefetch`.
 */
import { parseArgs } from 'node:util'
import { headerOf } from './support/header.ts'
import { installPeers, installServers } from './support/peers.ts'
import { entrantsOn, withPrefetch } from './support/recommended/entrants.ts'
import { Fleet, type Load } from './support/recommended/fleet.ts'
import { atDistance, STORES, type StoreName } from './support/recommended/stores.ts'
import { formatTable } from './support/report.ts'
import { record } from './support/results.ts'
import { roundsUpTo } from './support/runner.ts'
import type { Sample } from './support/scenario.ts'
import { quantile } from './support/statistics.ts'
import { isTrial } from './support/trial.ts'

const ROUNDS = 7
/** The length of a round, as a share of one in `recommended`. */
const SHARE = 1 / 2
const README_LOAD: Load = { keys: 1_000, lanes: 10, ms: 0, workers: 1 }
/** With ten lanes, the worker then holds as many messages as with 64. */
const PREFETCH = 54
const ALL_LOADS: readonly Load[] = [{ ...README_LOAD, lanes: 1 }, README_LOAD, { ...README_LOAD, lanes: 64 }]

/** The compiler needs some seconds of work first, and more for the library with more code. */
const WARM_UP_ROUNDS = isTrial ? 0 : 2

const { values: options } = parseArgs({ options: { distance: { type: 'string' } } })
const isBrief = options.distance !== undefined

async function measure(name: StoreName, loads: readonly Load[]): Promise<void> {
  const nextDoor = await STORES[name]()
  const store = options.distance ? atDistance(nextDoor, Number(options.distance)) : nextDoor
  const usual = entrantsOn(name, []).filter(({ name }) => name !== 'plain work')
  const entrants = loads === ALL_LOADS ? usual.toSpliced(2, 0, withPrefetch(name, PREFETCH)) : usual
  const rows = entrants.map((entrant) => ({ fleet: new Fleet(entrant, store), rates: loads.map((): number[] => []) }))
  for (const { fleet } of rows) {
    await fleet.start(1)
    for (let round = 0; round < WARM_UP_ROUNDS; round += 1) await fleet.run(README_LOAD)
  }
  for (const _ of roundsUpTo(ROUNDS)) {
    for (const [column, load] of loads.entries()) {
      for (const { fleet, rates } of rows) {
        const { operations, elapsedMs } = await fleet.run(load, SHARE)
        rates[column]?.push((1_000 * operations) / elapsedMs)
      }
    }
  }
  await Promise.all(rows.map(({ fleet }) => fleet.stop()))
  const head = ['messages/s', ...loads.map(({ lanes }) => `concurrency ${lanes}`)]
  const body = rows.map(({ fleet, rates }) => [fleet.entrant.name, ...rates.map(formatMedian)])
  console.log(`\n## ${name}\n\n${formatTable([head, ...body])}`)
  for (const [column, load] of loads.entries()) {
    const samples = rows.map(({ fleet, rates }) => [fleet.entrant.name, (rates[column] ?? []).map(sampleOf)] as const)
    record(`${name}: ${load.lanes} lanes`, new Map(samples))
  }
}

function sampleOf(rate: number): Sample {
  return { operations: rate, elapsedMs: 1_000 }
}

function formatMedian(rates: readonly number[]): string {
  const median = quantile(rates, 0.5)
  return median.toLocaleString('en', { maximumSignificantDigits: median < 10_000 ? 2 : 3 })
}

installPeers()
installServers()
console.log(
  headerOf({
    title: 'runWorker without keys and with 1,000 keys, beside other libraries',
    payload: '200 bytes of JSON',
    durability: 'SQLite, PostgreSQL and etcd wait for the disk, and Redis has no persistence',
    packages: ['millrace', 'bullmq', 'groupmq', 'bee-queue', 'pg-boss', 'graphile-worker', 'plainjob'],
    scenarios: [],
  }),
)
for (const name of ['redis', 'postgres'] as const) await measure(name, isBrief ? ALL_LOADS.slice(1) : ALL_LOADS)
if (!isBrief) for (const name of ['sqlite', 'etcd', 'memory'] as const) await measure(name, [README_LOAD])
// This also ends the servers.
process.exit()
