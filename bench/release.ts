/**
 * The processor time of each feature beside the last release, as its keys, groups, lanes or batches grow.
 *
 * The default run is in memory and on Redis, and takes about eight minutes. Words choose the stores, and the dimensions or the loads of
 * `support/release/features.ts`, as in `release memory groups` or `release postgres fan-out`. `--commit A,B` names other earlier
 * builds, and `--subject C` measures a commit instead of the working tree. A ratio of 1.5 or more is marked.
 * Processor time suffers little from a busy machine, but confirm a marked load by running it alone, with `--rounds 21`.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { headerOf } from './support/header.ts'
import { installServers } from './support/peers.ts'
import { STORES, type Store } from './support/recommended/stores.ts'
import type { Verbs } from './support/release/feature-process.ts'
import { FEATURES, LANES } from './support/release/features.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { Remote } from './support/remote.ts'
import { formatNumber, formatTable } from './support/report.ts'
import { pairedRatio, quantile } from './support/statistics.ts'
import { chosenOf, isTrial, refuseUnknown, scaled } from './support/trial.ts'

const STORE_NAMES = ['memory', 'sqlite', 'redis', 'postgres'] as const
type StoreName = (typeof STORE_NAMES)[number]

const SMALL = scaled(100)
/** The large size of memory would take minutes for each load on a server or a disk. */
const [SIZES, STORED_SIZES] = [
  [SMALL, 100 * SMALL],
  [SMALL, 10 * SMALL],
]
const MARKED_RATIO = 1.5
/** A round repeats a load until it has taken this processor time, so that one garbage collection changes little. */
const ROUND_US = scaled(80_000)
const ROUNDS = isTrial ? 1 : 3
/** A ratio from `DOUBTFUL_RATIO` on gets more rounds, because the compiler and the collector can double a short round. */
const [DOUBTFUL_RATIO, DOUBTFUL_ROUNDS] = [1.25, isTrial ? 1 : 9]
/** No further round of a size begins after this time, unless `--rounds` asks for it. */
const MAX_MS = 3_000
/** A build that needs longer for a round is given up, because its cost may be quadratic. */
const PATIENCE_MS = 30_000
const GIVEN_UP = Number.POSITIVE_INFINITY

const { values: options, positionals: words } = parseArgs({
  options: {
    commit: { type: 'string', default: LAST_RELEASE },
    subject: { type: 'string' },
    rounds: { type: 'string', default: '1' },
  },
  allowPositionals: true,
})
refuseUnknown(words, [...STORE_NAMES, ...new Set(FEATURES.flatMap(({ dimension, name }) => [dimension, name]))])
const named = FEATURES.filter(({ dimension, name }) => words.includes(dimension) || words.includes(name))
const features = named.length > 0 ? named : FEATURES
const commits = options.commit.split(',')
const subject = options.subject ?? 'today'
const minRounds = Number(options.rounds)
if (!Number.isInteger(minRounds) || minRounds < 1)
  throw new RangeError(`--rounds must be a positive integer, not ${options.rounds}`)

/** One build, with its own process and its own server. */
interface Side {
  readonly root: string
  readonly name: StoreName
  readonly store: Store
  process: Remote<Verbs>
}

let places = 0

function startProcess(root: string): Remote<Verbs> {
  return new Remote(new URL('support/release/feature-process.ts', import.meta.url), root)
}

async function startSide(root: string, name: StoreName): Promise<Side> {
  return { root, name, store: await STORES[name](), process: startProcess(root) }
}

/** Opens a load on an empty store. Returns the function that closes it. */
async function open(side: Side, feature: string, size: number): Promise<() => unknown> {
  const { root, name, store, process } = side
  const { target, remove } = await store.newPlace(`bench_${++places}`)
  await process.ask('open', { root, store: name, backendArgs: target ? [target] : [] }, feature, size)
  return async () => {
    if (side.process === process) await process.ask('close')
    await remove?.()
  }
}

/** Returns the µs of the process and the server for one operation. */
async function runRound({ store, process }: Side, size: number): Promise<number> {
  const serverUs = async (): Promise<number> => (await store.serverCpuUs?.()) ?? 0
  let [us, operations] = [0, 0]
  while (us < ROUND_US) {
    await process.ask('prepare')
    const before = await serverUs()
    us += (await process.ask('run')) + (await serverUs()) - before
    operations += size
  }
  return us / operations
}

/** Runs a round on all sides at the same time, so a busy machine slows down all. `before` has the costs of the last round. */
async function runAll(sides: readonly Side[], size: number, before: readonly number[] = []): Promise<number[]> {
  const rounds = sides.map((side, index) => (before[index] === GIVEN_UP ? undefined : runRound(side, size)))
  const tooLate = sleep(PATIENCE_MS, GIVEN_UP, { ref: false })
  const costs = await Promise.all(rounds.map((round) => (round ? Promise.race([round, tooLate]) : GIVEN_UP)))

  for (const [index, side] of sides.entries()) {
    if (!rounds[index] || costs[index] !== GIVEN_UP) continue
    side.process.kill()
    side.process = startProcess(side.root)
  }
  return costs
}

interface Comparison {
  /** The µs of each side for one operation. */
  readonly costs: readonly number[]
  /** The ratio of the first side to the best of the others. */
  readonly ratio: number
}

async function compare(sides: readonly Side[], feature: string, size: number): Promise<Comparison> {
  const closers = await Promise.all(sides.map((side) => open(side, feature, size)))
  // The small size comes first, and warms the code up for both.
  const warmUp = size === SMALL && !isTrial ? await runAll(sides, size) : undefined

  const rounds: number[][] = []
  const costsOf = (side: number): number[] => rounds.map((round) => round[side] as number)
  const endsAt = performance.now() + MAX_MS
  const isUnsure = (ratio: number): boolean =>
    rounds.length < (ratio < DOUBTFUL_RATIO ? ROUNDS : DOUBTFUL_ROUNDS) && performance.now() < endsAt
  let ratio: number
  do {
    rounds.push(await runAll(sides, size, rounds.at(-1) ?? warmUp))
    ratio = Math.max(...commits.map((_, index) => pairedRatio(costsOf(0), costsOf(index + 1)).median))
  } while (rounds.length < minRounds || isUnsure(ratio))

  await Promise.all(closers.map((close) => close()))
  return { costs: sides.map((_, side) => quantile(costsOf(side), 0.5)), ratio }
}

/** Prints a table for each dimension on one store, and returns the marked loads. */
async function report(store: StoreName, roots: readonly string[]): Promise<string[]> {
  const sides = await Promise.all(roots.map((root) => startSide(root, store)))
  const sizes = store === 'memory' ? SIZES : STORED_SIZES
  const marked: string[] = []

  async function rowOf(feature: string): Promise<string[]> {
    const row = [feature]
    for (const size of sizes) {
      const { costs, ratio } = await compare(sides, feature, size)
      const isMarked = ratio >= MARKED_RATIO || !Number.isFinite(costs[0])
      if (isMarked) marked.push(`${store} ${feature} at ${size}`)
      const figures = costs.map((cost) => (Number.isFinite(cost) ? formatNumber(cost) : 'given up'))
      row.push(...figures, `${Number.isFinite(ratio) ? ratio.toFixed(2) : '-'}${isMarked ? ' SLOWER' : ''}`)
    }
    return row
  }

  for (const dimension of new Set(features.map((feature) => feature.dimension))) {
    const rows = [['', ...sizes.flatMap((size) => [`${size}: ${subject}`, ...commits, 'ratio'])]]
    for (const feature of features) if (feature.dimension === dimension) rows.push(await rowOf(feature.name))
    console.log(`\n## ${store}, by ${dimension}\n\n${formatTable(rows)}`)
  }
  await Promise.all(sides.map((side) => side.process.end()))
  return marked
}

installServers()
const roots = [options.subject ? buildInTemp(options.subject) : ROOT, ...commits.map(buildInTemp)]
console.log(
  headerOf({
    title: `The processor time of each feature: ${subject} beside ${commits.join(' and ')}`,
    payload: '200 bytes of JSON; a number for a step',
    durability: 'SQLite and PostgreSQL wait for the disk, and Redis has no persistence',
    packages: ['millrace', 'rxjs'],
    notes: [
      `A load of size n has n operations, such as messages or steps, and n of its dimension. Otherwise it has ${LANES} lanes.`,
      'A figure is the µs of the process and its server for one operation, as the median of the rounds.',
      'A ratio compares with the best earlier build.',
    ],
    scenarios: [],
  }),
)
const marked: string[] = []
for (const name of chosenOf(words, STORE_NAMES, ['memory', 'redis'])) marked.push(...(await report(name, roots)))
console.log(`\nAt least ${MARKED_RATIO} times the processor time: ${marked.join(', ') || 'no load'}.`)
// This also ends the servers.
process.exit()
