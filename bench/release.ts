/**
 * The processor time of each feature beside the last release, at a usual size and at ten times that.
 *
 * The default run is in memory and on Redis. Words choose the stores and the loads of `support/release/features.ts`, as
 * in `release memory fan-out` or `release postgres`. `--commit` names another build. A ratio of 1.5 or more is marked.
 * Processor time suffers little from a busy machine, but confirm a marked load by running it alone.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.js'
import { headerOf } from './support/header.js'
import { installServers } from './support/peers.js'
import { STORES, type Store } from './support/recommended/stores.js'
import type { Verbs } from './support/release/feature-process.js'
import { FEATURES, type Feature, LANES } from './support/release/features.js'
import { buildInTemp, LAST_RELEASE } from './support/release/last.js'
import { Remote } from './support/remote.js'
import { formatNumber, formatTable } from './support/report.js'
import { pairedRatio, quantile } from './support/statistics.js'
import { chosenOf, isTrial, refuseUnknown, scaled } from './support/trial.js'

const STORE_NAMES = ['memory', 'sqlite', 'redis', 'postgres'] as const
type StoreName = (typeof STORE_NAMES)[number]

const SIZES = [scaled(100), 10 * scaled(100)]
const MARKED_RATIO = 1.5
/** A round repeats a load until it has taken this processor time, so that one garbage collection changes little. */
const ROUND_US = scaled(80_000)
const ROUNDS = isTrial ? 1 : 3
/** A ratio from `DOUBTFUL_RATIO` on gets more rounds, because the compiler and the collector can double a short round. */
const [DOUBTFUL_RATIO, DOUBTFUL_ROUNDS] = [1.25, isTrial ? 1 : 9]
/** No further round of a size begins after this time. */
const MAX_MS = 10_000

const { values: options, positionals: words } = parseArgs({
  options: { commit: { type: 'string', default: LAST_RELEASE } },
  allowPositionals: true,
})
const features = Object.keys(FEATURES) as Feature[]
refuseUnknown(words, [...STORE_NAMES, ...features])

/** One build, with its own process and its own server. */
interface Side {
  readonly root: string
  readonly name: StoreName
  readonly store: Store
  readonly process: Remote<Verbs>
}

let places = 0

async function startSide(root: string, name: StoreName): Promise<Side> {
  const program = new URL('support/release/feature-process.ts', import.meta.url)
  return { root, name, store: await STORES[name](), process: new Remote(program, root) }
}

/** Opens a load on an empty store. Returns the function that closes it. */
async function open({ root, name, store, process }: Side, feature: Feature, size: number): Promise<() => unknown> {
  const { target, remove } = await store.newPlace(`bench_${++places}`)
  await process.ask('open', { root, store: name, backendArgs: target ? [target] : [] }, feature, size)
  return () => process.ask('close').then(remove)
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

/** Both builds run at the same time, so a busy machine slows down both. */
async function compare(sides: readonly Side[], feature: Feature, size: number): Promise<[number, number, number]> {
  const closers = await Promise.all(sides.map((side) => open(side, feature, size)))
  const runBoth = (): Promise<number[]> => Promise.all(sides.map((side) => runRound(side, size)))
  // The usual size comes first, and warms the code up for both sizes.
  if (size === SIZES[0] && !isTrial) await runBoth()
  const [today, earlier]: [number[], number[]] = [[], []]
  const endsAt = performance.now() + MAX_MS
  let ratio: number
  do {
    const [own = 0, other = 0] = await runBoth()
    today.push(own)
    earlier.push(other)
    ratio = pairedRatio(today, earlier).median
  } while (today.length < (ratio < DOUBTFUL_RATIO ? ROUNDS : DOUBTFUL_ROUNDS) && performance.now() < endsAt)
  await Promise.all(closers.map((close) => close()))
  return [quantile(today, 0.5), quantile(earlier, 0.5), ratio]
}

/** Prints the table of one store, and returns its marked loads. */
async function report(name: StoreName, roots: readonly string[]): Promise<string[]> {
  const sides = await Promise.all(roots.map((root) => startSide(root, name)))
  const rows = [['', ...SIZES.flatMap((size) => [`${size}: today`, options.commit, 'ratio'])]]
  const marked: string[] = []
  for (const feature of chosenOf(words, features)) {
    const row: string[] = [feature]
    for (const size of SIZES) {
      const [today, earlier, ratio] = await compare(sides, feature, size)
      const isMarked = ratio >= MARKED_RATIO
      if (isMarked) marked.push(`${name} ${feature} at ${size}`)
      row.push(formatNumber(today), formatNumber(earlier), `${ratio.toFixed(2)}${isMarked ? ' SLOWER' : ''}`)
    }
    rows.push(row)
  }
  await Promise.all(sides.map((side) => side.process.end()))
  console.log(`\n## ${name}\n\n${formatTable(rows)}`)
  return marked
}

installServers()
const roots = [ROOT, buildInTemp(options.commit)]
console.log(
  headerOf({
    title: `The processor time of each feature, today and in ${options.commit}`,
    payload: '200 bytes of JSON; a number for a step',
    durability: 'SQLite and PostgreSQL wait for the disk, and Redis has no persistence',
    packages: ['millrace', 'rxjs'],
    notes: [
      `A load has ${SIZES.join(' or ')} operations, such as messages or steps, and mostly ${LANES} lanes of empty handlers.`,
      'A figure is the µs of the process and its server for one operation, as the median of the rounds.',
    ],
    scenarios: [],
  }),
)
const marked: string[] = []
for (const name of chosenOf(words, STORE_NAMES, ['memory', 'redis'])) marked.push(...(await report(name, roots)))
console.log(`\nAt least ${MARKED_RATIO} times the processor time: ${marked.join(', ') || 'no load'}.`)
// This also ends the servers.
process.exit()
