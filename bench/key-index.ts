/**
 * The cost of the index of keys: runs of one step with and without a `key`, beside those of 0.19.0, which has no such index.
 *
 * A round starts its runs with 16 callers, waits for their outcomes, and counts the CPU time of this process and of the server.
 */
import { pathToFileURL } from 'node:url'
import type { Backend } from 'millrace'
import type { Workflow } from 'millrace/workflow'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { installServers } from './support/peers.ts'
import { type Place, STORES, type Store } from './support/recommended/stores.ts'
import { buildInTemp } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import { type Contender, type Scenario, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'

const WITHOUT_INDEX = '27ee7ad5'
const CALLERS = 16
const RUNS_PER_CALLER = scaled(15)

const roots = { today: ROOT, [WITHOUT_INDEX]: buildInTemp(WITHOUT_INDEX) }
const stores = new Map<string, Promise<Store>>()
let places = 0

function contender(kind: 'sqlite' | 'redis' | 'postgres', name: string, root: string, hasKey: boolean): Contender {
  const load = (path: string) => import(pathToFileURL(`${root}/dist/${path}/index.js`).href)
  let [store, place, backend, workflow] = [] as unknown as [Store, Place, Backend, Workflow<null, void>]
  let working: Promise<unknown>
  const stop = new AbortController()
  async function call(caller: number): Promise<void> {
    for (let left = RUNS_PER_CALLER; left > 0; left -= 1) {
      const { id } = await workflow.start(null, hasKey ? { key: `tenant ${caller}` } : {})
      await workflow.outcome(id)
    }
  }
  return {
    name,
    async setUp() {
      store = await stores.getOrInsertComputed(`${kind} ${name}`, () => STORES[kind]())
      place = await store.newPlace(`bench_${++places}`)
      backend = (await load(`sources/${kind}`))[`${kind}Backend`](place.target)
      workflow = new (await load('workflow')).Workflow('bench', { backend })
      working = workflow.work((run) => run.do('step', () => {}), { signal: stop.signal, concurrency: CALLERS })
    },
    async run() {
      await place.tidy?.()
      const serverBefore = (await store.serverCpuUs?.()) ?? 0
      const callers = Array.from({ length: CALLERS }, (_, caller) => caller)
      const sample = await timed(CALLERS * RUNS_PER_CALLER, () => Promise.all(callers.map(call)))
      return { ...sample, cpuUs: sample.cpuUs + ((await store.serverCpuUs?.()) ?? 0) - serverBefore }
    },
    async tearDown() {
      stop.abort()
      await working
      await backend.close()
      await place.remove?.()
    },
  }
}

const scenarios = (['sqlite', 'redis', 'postgres'] as const).flatMap((kind) =>
  [true, false].map(
    (hasKey): Scenario => ({
      title: `${kind}, ${hasKey ? 'with' : 'without'} a key`,
      contenders: Object.entries(roots).map(([name, root]) => contender(kind, name, root, hasKey)),
      baseline: WITHOUT_INDEX,
    }),
  ),
)

await installServers()
await runBench({
  title: 'runs of one step, with and without a key',
  payload: 'none',
  durability: 'the default of each store',
  packages: ['millrace'],
  scenarios: chosen(scenarios),
})
process.exit()
