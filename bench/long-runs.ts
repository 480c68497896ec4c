/**
 * The cost of a late step in long runs with results of 20 kB, beside the last release. The runs do not fit into the worker's cache.
 *
 * The arguments choose the stores and the scenarios, as in `long-runs postgres three-workers`. By default, all scenarios except
 * `small-heap` run on Redis. `small-heap` stores 2 GB, so run it on `sqlite`. It measures only the current build.
 *
 * Each build has its own processes and its own server.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { WorkflowWorkOptions } from 'millrace/workflow'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { headerOf } from './support/header.ts'
import type { RunShape, Verbs } from './support/long-runs/worker-process.ts'
import { numbers, sum } from './support/numbers.ts'
import { installServers } from './support/peers.ts'
import { STORES } from './support/recommended/stores.ts'
import { buildInTemp, LAST_RELEASE } from './support/release/last.ts'
import { Remote } from './support/remote.ts'
import { formatNumber, formatTable } from './support/report.ts'
import { chosenOf, refuseUnknown, scaled } from './support/trial.ts'

interface Scenario extends RunShape {
  readonly runs: number
  readonly workers: number
  readonly options: WorkflowWorkOptions
  readonly heapMb: number
}

const USUAL = {
  runs: scaled(60),
  steps: Math.max(4, scaled(100)),
  slowSteps: Math.max(4, scaled(25)),
  workers: 1,
  heapMb: 4_096,
}
const SCENARIOS = {
  'one-worker': { ...USUAL, options: { concurrency: 64 } },
  'three-workers': { ...USUAL, workers: 3, options: { concurrency: 64, maxCachedBytes: 4_000_000 } },
  'small-heap': { ...USUAL, runs: scaled(1_000), slowSteps: 2, heapMb: 256, options: {} },
} satisfies Record<string, Scenario>
const SCENARIO_NAMES = Object.keys(SCENARIOS) as (keyof typeof SCENARIOS)[]
const STORE_NAMES = ['sqlite', 'redis', 'postgres'] as const
/** The measurement begins after this share of the slow steps, when all runs are past their quick steps. */
const SKIPPED_SHARE = 0.4
const SAMPLE_MS = 50

interface Figures {
  readonly stepMs: number
  readonly replayShare: number
  /** The share of steps that run in another worker than the step before. */
  readonly moveShare: number
  readonly mostHeapBytes: number
}

async function measure(root: string, name: (typeof STORE_NAMES)[number], scenario: Scenario): Promise<Figures> {
  const { runs, steps, slowSteps, options, heapMb } = scenario
  const store = await STORES[name]()
  const { target, remove } = await store.newPlace('bench')
  process.env['NODE_OPTIONS'] = `--max-old-space-size=${heapMb}`
  const program = new URL('support/long-runs/worker-process.ts', import.meta.url)
  const workers = numbers(scenario.workers).map(() => new Remote<Verbs>(program, root))
  for (const worker of workers) await worker.ask('open', { root, store: name, backendArgs: [target] }, options)

  async function sampleAfter(count: number) {
    for (;;) {
      const samples = await Promise.all(workers.map((worker) => worker.ask('sample')))
      const total = (field: keyof (typeof samples)[number]): number => sum(samples.map((each) => each[field]))
      const done = total('slowSteps')
      if (done >= count) {
        const cpuUs = total('cpuUs') + ((await store.serverCpuUs?.()) ?? 0)
        return {
          done,
          cpuUs,
          calls: total('calls'),
          moves: total('moves'),
          mostHeapBytes: total('mostHeapBytes') / workers.length,
        }
      }
      await sleep(SAMPLE_MS)
    }
  }

  await workers[0]?.ask('start', runs, { steps, slowSteps })
  const first = await sampleAfter(Math.floor(SKIPPED_SHARE * runs * slowSteps))
  const last = await sampleAfter(runs * slowSteps)
  await workers[0]?.ask('awaitEnds', runs, { steps, slowSteps })
  await Promise.all(workers.map((worker) => worker.end()))
  await remove?.()
  const measured = Math.max(1, last.done - first.done)
  return {
    stepMs: (last.cpuUs - first.cpuUs) / measured / 1_000,
    replayShare: (last.calls - first.calls) / measured,
    moveShare: (last.moves - first.moves) / measured,
    mostHeapBytes: last.mostHeapBytes,
  }
}

const words = process.argv.slice(2)
refuseUnknown(words, [...STORE_NAMES, ...SCENARIO_NAMES])
installServers()
console.log(
  headerOf({
    title: `A late step of long runs: today beside ${LAST_RELEASE}`,
    payload: '20 kB of text for each step',
    durability: 'SQLite and PostgreSQL wait for the disk, and Redis has no persistence',
    packages: ['millrace'],
    notes: ['The figures are those of the last slow steps. A CPU time is that of the workers and the server.'],
    scenarios: [],
  }),
)
for (const store of chosenOf(words, STORE_NAMES, ['redis'])) {
  for (const name of chosenOf(words, SCENARIO_NAMES, ['one-worker', 'three-workers'])) {
    const scenario = SCENARIOS[name]
    const rows = [
      [
        'build',
        'CPU ms for a step',
        'steps that replay',
        'steps that change the worker',
        'most heap of a worker, in MB',
      ],
    ]
    for (const build of name === 'small-heap' ? ['today'] : ['today', LAST_RELEASE]) {
      const figures = await measure(build === 'today' ? ROOT : buildInTemp(build), store, scenario)
      const shares = [figures.replayShare, figures.moveShare].map((share) => `${Math.round(100 * share)} %`)
      rows.push([build, formatNumber(figures.stepMs), ...shares, formatNumber(figures.mostHeapBytes / 2 ** 20)])
    }
    console.log(`\n## ${store}, ${name}: ${scenario.runs} runs of ${scenario.steps} steps\n\n${formatTable(rows)}`)
  }
}
// This also ends the servers.
process.exit()
