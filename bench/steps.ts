/**
 * Runs of three steps: on PostgreSQL beside DBOS and OpenWorkflow, and on Redis beside the flows of BullMQ.
 *
 * Each step gets the result of the one before. Alone, a caller awaits the result of each run before it starts the next. When busy,
 * 16 lanes start runs. With deletion, a round lasts until the store has deleted them all. OpenWorkflow has no call for that.
 * Words choose the scenarios: `steps postgres alone`. `--beside COMMIT` adds an earlier build, and `--beside last` the last release.
 */
import { parseArgs } from 'node:util'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { installPeers, installServers } from './support/peers.ts'
import { type Place, STORES, type Store } from './support/recommended/stores.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { Remote } from './support/remote.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Scenario } from './support/scenario.ts'
import type { Verbs } from './support/steps/contender-process.ts'
import type { Load } from './support/steps/libraries.ts'
import { chosen, ROUNDS, scaled } from './support/trial.ts'

/** The runs of a round are those on PostgreSQL. */
const LOADS = {
  'alone, results of 200 B': { lanes: 1, runs: 50, resultBytes: 200, deletes: false },
  'busy, results of 200 B': { lanes: 16, runs: 300, resultBytes: 200, deletes: false },
  'with deletion, results of 200 B': { lanes: 16, runs: 300, resultBytes: 200, deletes: true },
  'large results of 100 kB': { lanes: 16, runs: 20, resultBytes: 100_000, deletes: false },
}
const TIMES_ON_REDIS = 3
const PEERS = { postgres: ['DBOS', 'OpenWorkflow'], redis: ['BullMQ'] } as const

const { values: options, positionals: words } = parseArgs({
  options: { beside: { type: 'string' } },
  allowPositionals: true,
})
const commit = options.beside === 'last' ? LAST_RELEASE : options.beside
const builds = [{ suffix: '', root: ROOT }]
if (commit) builds.push({ suffix: ` of ${commit}`, root: buildInTemp(commit) })

const stores = new Map<string, Promise<Store>>()
let places = 0

/** Has its own server, so that it does not pay for the upkeep of another. */
function contender(name: string, load: Omit<Load, 'target'>, runs: number): Contender {
  let store: Store
  let place: Place
  let remote: Remote<Verbs>
  const serverCpuUs = async (): Promise<number> => (await store.serverCpuUs?.()) ?? 0
  return {
    name,
    async setUp() {
      store = await stores.getOrInsertComputed(`${load.store} ${name}`, () => STORES[load.store]())
      place = await store.newPlace(`bench_${++places}`)
      remote = new Remote(new URL('support/steps/contender-process.ts', import.meta.url), name)
      await remote.ask('open', { ...load, target: place.target })
    },
    async run() {
      await place.tidy?.()
      const [serverBefore, began] = [await serverCpuUs(), performance.now()]
      const nodeUs = await remote.ask('run', runs)
      const [elapsedMs, serverUs] = [performance.now() - began, (await serverCpuUs()) - serverBefore]
      const amounts = { 'server CPU µs per operation': serverUs / runs }
      return { operations: runs, elapsedMs, cpuUs: nodeUs + serverUs, amounts }
    },
    async tearDown() {
      await remote.end()
      await place.remove?.()
    },
  }
}

function scenariosOn(store: keyof typeof PEERS): Scenario[] {
  return Object.entries(LOADS).map(([title, { runs, ...load }]) => {
    const count = scaled(store === 'redis' ? TIMES_ON_REDIS * runs : runs)
    const ours = builds.flatMap(({ suffix, root }) =>
      (['run.do', 'run.step'] as const).map((library) =>
        contender(library + suffix, { ...load, store, library, root }, count),
      ),
    )
    const peers = PEERS[store]
      .filter((library) => !(load.deletes && library === 'OpenWorkflow'))
      .map((library) => contender(library, { ...load, store, library }, count))
    return { title: `${store}: ${title}`, baseline: 'run.do', contenders: [...ours, ...peers] }
  })
}

installPeers()
installServers()
await runBench({
  title: 'Runs of three steps',
  payload: 'JSON with one text of random words, in ASCII',
  durability: 'PostgreSQL waits for the disk, and Redis has no persistence',
  packages: ['millrace', '@dbos-inc/dbos-sdk', 'openworkflow', 'bullmq'],
  notes: [
    'An operation is one run. Its CPU time is that of Node and the server together.',
    'No library waits for a poll. DBOS runs a workflow in the process that starts it, without a queue.',
  ],
  rounds: ROUNDS,
  scenarios: chosen([...scenariosOn('postgres'), ...scenariosOn('redis')], words),
})
// This also ends the servers.
process.exit()
