/**
 * Fleets of 1, 4 and 16 workers with jobs of 300 ms and a live producer, beside other libraries.
 *
 * The default run takes about five minutes, and needs Linux. Words choose the rows: stores, the loads of
 * `support/fleet/loads.ts`, libraries and numbers of workers, as in `fleet postgres keys key-rate 16` or `fleet Millrace`.
 * `--beside COMMIT` adds an earlier build, and `--beside last` the last release. `--slow 1` runs the load at its true
 * speed, which needs a large machine. A factor above `USUAL_SLOW` helps on a busy one.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { GOALS, type Lookup } from './support/fleet/goals.ts'
import {
  COLUMNS,
  type Entrant,
  hasMeasuredMachine,
  KEYS,
  LANES,
  LOADS,
  type LoadName,
  MEAN_JOB_MS,
  PEERS,
  ROUND_TRIP_MS,
  type StoreName,
  titleOf,
  USUAL_LOADS,
  USUAL_SLOW,
  usualFleets,
} from './support/fleet/loads.ts'
import { rowsOf } from './support/fleet/rows.ts'
import { headerOf } from './support/header.ts'
import { installPeers, installServers } from './support/peers.ts'
import { STORES, type Store } from './support/recommended/stores.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { formatNumber, formatTable } from './support/report.ts'
import { record } from './support/results.ts'
import type { Amounts } from './support/scenario.ts'
import { chosenOf, isTrial, refuseUnknown } from './support/trial.ts'

const { values: options, positionals: words } = parseArgs({
  options: { beside: { type: 'string' }, slow: { type: 'string' } },
  allowPositionals: true,
})
const isCount = (word: string): boolean => /^[1-9]\d*$/.test(word)
if (options.slow !== undefined && !isCount(options.slow))
  throw new RangeError(`--slow must be a positive integer, not ${options.slow}`)
const slowOf = (store: StoreName): number => Number(options.slow ?? (isTrial ? 1 : USUAL_SLOW[store]))
const stores = Object.keys(PEERS) as StoreName[]
const loads = Object.keys(LOADS) as LoadName[]
const libraries = ['Millrace', ...Object.values(PEERS).flatMap(Object.keys)]
refuseUnknown(
  words.filter((word) => !isCount(word)),
  [...stores, ...loads, ...libraries],
)
const sizes = [...new Set(words.filter(isCount).map(Number))].sort((one, other) => one - other)

const commit = options.beside === 'last' ? LAST_RELEASE : options.beside
const builds = { Millrace: ROOT, ...(commit && { [`Millrace of ${commit}`]: buildInTemp(commit) }) }

function entrantsOf(store: StoreName, load: LoadName): Entrant[] {
  const slow = slowOf(store)
  return chosenOf(words, libraries).flatMap((library): Entrant[] => {
    if (library === 'Millrace') return Object.entries(builds).map(([name, root]) => ({ name, store, load, root, slow }))
    return PEERS[store][library]?.includes(load) ? [{ name: library, store, load, slow }] : []
  })
}

/** The figures of each row, by its title and its entrant. */
const results = new Map<string, Amounts>()

function isOfMachine(figures: Amounts): boolean {
  return hasMeasuredMachine((column) => figures[column] ?? 0)
}

async function report(store: Store, entrants: readonly Entrant[]): Promise<void> {
  const rows = [['', 'workers', ...Object.values(COLUMNS), 'has measured']]
  for (const entrant of entrants) {
    const fleets = sizes.length > 0 ? sizes : usualFleets(entrant.store, entrant.load)
    for await (const [workers, amounts] of rowsOf(entrant, store, fleets)) {
      const title = titleOf(entrant.store, entrant.load, workers)
      results.set(title + entrant.name, amounts)
      record(title, new Map([[entrant.name, [{ amounts }]]]))
      const subject = isOfMachine(amounts) ? 'THE MACHINE' : 'the library'
      rows.push([entrant.name, String(workers), ...Object.values(amounts).map(formatNumber), subject])
    }
  }
  console.log(formatTable(rows))
}

/** Is empty if the run lacks a row for that goal. */
function reachedBy(name: string, goal: (typeof GOALS)[number]): string {
  let remark = ''
  const figure: Lookup = (store, load, workers, column) => {
    const figures = results.get(titleOf(store, load, workers) + name) ?? {}
    if (isOfMachine(figures)) remark = ' (THE MACHINE)'
    return figures[column] ?? Number.NaN
  }
  const reached = goal.reachedIn(figure)
  return Number.isNaN(reached) ? '' : formatNumber(reached) + remark
}

function reportGoals(): void {
  const names = Object.keys(builds)
  const rows = GOALS.map((goal) => [goal.title, ...names.map((name) => reachedBy(name, goal)), goal.bound])
  const measured = rows.filter(([, reached]) => reached)
  if (measured.length > 0) console.log(`\n## goals\n\n${formatTable([['', ...names, 'goal'], ...measured])}`)
}

installPeers()
installServers()
console.log(
  headerOf({
    title: `Workers of ${LANES} lanes, jobs of ${MEAN_JOB_MS} ms on average, and ${ROUND_TRIP_MS} ms to the store`,
    payload: `200 bytes of JSON; ${KEYS} keys if the load has keys`,
    durability: 'PostgreSQL and etcd wait for the disk, and Redis has no persistence',
    packages: ['millrace', 'bullmq', 'pg-boss', 'graphile-worker'],
    notes: [
      'Each row is one window of a few seconds. A share of 1 means that no lane ever waits.',
      'The times of a load are stretched, and the time of an enqueue is divided by the same factor.',
      'The requests and the processor times are those of one job. The times include the producer. An enqueue is a median.',
      'A row has measured THE MACHINE if its cores, or the one event loop of all workers, were nearly always busy.',
    ],
    scenarios: [],
  }),
)
for (const name of chosenOf(words, stores)) {
  let store: Store | undefined
  for (const load of chosenOf(words, loads, USUAL_LOADS[name])) {
    const entrants = entrantsOf(name, load)
    if (entrants.length === 0) continue
    // Each worker has its own pool of up to ten connections.
    store ??= await STORES[name]({ max_connections: '600' })
    console.log(`\n## ${name}: ${load}, stretched by ${slowOf(name)}\n`)
    await report(store, entrants)
  }
}
reportGoals()
// This also ends the servers.
process.exit()
