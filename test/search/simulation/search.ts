/** The program that `simulator.ts` bundles and starts. It needs a process of its own, because `world.ts` replaces Node's timers. */
import './world.ts'
import * as fc from 'fast-check'
import type { Violation } from '../workload/checker/check.ts'
import { withoutAccepted } from './accepted.ts'
import { playAdvice } from './advice/play.ts'
import { ADVICE_SCENARIOS } from './advice/scenario.ts'
import { drawService } from './baseline/draw-service.ts'
import { playService } from './baseline/play.ts'
import { ChangePlay } from './changes/play.ts'
import { CHANGE_SCENARIOS } from './changes/scenario.ts'
import { playHosts } from './hosts/play.ts'
import { HOST_SCENARIOS } from './hosts/scenario.ts'
import { IMPORT_SCENARIOS } from './imports/draw-scenario.ts'
import { ImportPlay } from './imports/play.ts'
import { ISOLATION_SCENARIOS } from './isolation/draw-scenario.ts'
import { playPair } from './isolation/play.ts'
import { type Delay, MAX_DELAY_MS } from './isolation/rules.ts'
import { playOutage } from './outages/play.ts'
import { OUTAGE_SCENARIOS } from './outages/scenario.ts'
import { CHAIN_SCENARIOS, PIPELINE_SCENARIOS, SERVICE_SCENARIOS } from './pipelines/draw-scenario.ts'
import { PipelinePlay } from './pipelines/play.ts'
import type { Pace } from './pipelines/progress-rules.ts'
import type { PipelineScenario } from './pipelines/scenario.ts'
import { Play, type Played, type Trial } from './play.ts'
import { ProgramPlay } from './programs/play.ts'
import { PROGRAM_SCENARIOS, type ProgramScenario, TURN_SCENARIOS } from './programs/scenario.ts'
import { recordsOf } from './record.ts'
import { RUN_SCENARIOS, SCENARIOS, type Scenario } from './scenario.ts'
import { WORKER_SCENARIOS } from './workers/draw-scenario.ts'
import { playWorkers } from './workers/play.ts'
import { world } from './world.ts'

const asQueues = (scenario: Scenario) => new Play(scenario).run()
const asProgram = (scenario: ProgramScenario) => new ProgramPlay(scenario).run()
const asPipeline = (scenario: PipelineScenario) => new PipelinePlay(scenario).run()

/** The scenarios of each search, and their player. */
const FAMILIES = {
  queues: [SCENARIOS, asQueues],
  runs: [RUN_SCENARIOS, asQueues],
  programs: [PROGRAM_SCENARIOS, asProgram],
  turns: [TURN_SCENARIOS, asProgram],
  pipelines: [PIPELINE_SCENARIOS, asPipeline],
  services: [SERVICE_SCENARIOS, asPipeline],
  chains: [CHAIN_SCENARIOS, asPipeline],
  isolation: [ISOLATION_SCENARIOS, playPair],
  advice: [ADVICE_SCENARIOS, playAdvice],
  changes: [CHANGE_SCENARIOS, (scenario) => new ChangePlay(scenario).run()],
  imports: [IMPORT_SCENARIOS, (scenario) => new ImportPlay(scenario).run()],
  outages: [OUTAGE_SCENARIOS, playOutage],
  workers: [WORKER_SCENARIOS, playWorkers],
  hosts: [HOST_SCENARIOS, playHosts],
} satisfies Record<string, [fc.Arbitrary<object>, (scenario: never) => Promise<Played>]>

/** The kind of scenario that a seed draws. Default `'queues'`. */
export type Family = keyof typeof FAMILIES

export type Order = { readonly family?: Family | undefined } & (
  | { readonly task: 'search'; readonly from: number; readonly seeds: number; readonly untilBroken?: string }
  | { readonly task: 'replay'; readonly seed: number; readonly shrinks: boolean; readonly rule?: string }
  | { readonly task: 'record'; readonly seeds: readonly number[]; readonly isBaseline: boolean }
)

export interface Searched {
  seeds: number
  readonly counts: Record<string, number>
  simulatedMs: number
  /** The seeds that break each rule. */
  readonly broken: Record<string, number[]>
  /** For each shape of chain: how many were played, and the one that stayed furthest below its limit. */
  readonly slowest: Record<string, { count: number; ratio: number; seed: number }>
  /** For each kind of trouble: how many pairs were played, how many delayed another key, and the longest delay. */
  readonly delays: Record<string, { count: number; delayed: number; ms: number; seed: number }>
  /** For each kind of remedy: the seeds with each effect. */
  readonly trials: Record<string, Record<Trial['effect'], number[]>>
}

export interface Replayed {
  readonly scenario: object
  readonly lines: readonly string[]
  readonly violations: readonly Violation[]
}

function drawing(seed: number) {
  return { seed, numRuns: 1 }
}

async function scenarioOf(seed: number): Promise<object> {
  return (await fc.sample(fc.noBias(scenarios), drawing(seed)))[0]
}

async function play(scenario: object): Promise<Played> {
  return withoutAccepted(family, scenario, await player(scenario as never))
}

async function search({ from, seeds, untilBroken }: Extract<Order, { task: 'search' }>): Promise<Searched> {
  const total: Searched = { seeds: 0, counts: {}, simulatedMs: 0, broken: {}, slowest: {}, delays: {}, trials: {} }
  for (let seed = from; seed < from + seeds; seed++) {
    const scenario = await scenarioOf(seed)
    const { violations, counts, pace, delay, trial } = await play(scenario)
    total.seeds += 1
    for (const [name, count] of Object.entries(counts)) total.counts[name] = (total.counts[name] ?? 0) + count
    total.simulatedMs += world.elapsedMs
    for (const rule of new Set(violations.map(({ rule }) => rule)))
      total.broken[rule] = [...(total.broken[rule] ?? []), seed]
    if (pace) addPace(total, pace, seed)
    if (delay) addDelay(total, delay, seed)
    addTrial(total, trial, seed)
    if (untilBroken && untilBroken in total.broken) break
  }
  return total
}

function addPace({ slowest }: Searched, { shape, ratio }: Pace, seed: number): void {
  const before = slowest[shape] ?? { count: 0, ratio, seed }
  slowest[shape] = { ...(ratio < before.ratio ? { ratio, seed } : before), count: before.count + 1 }
}

function addDelay({ delays }: Searched, { shape, ms }: Delay, seed: number): void {
  const before = delays[shape] ?? { count: 0, delayed: 0, ms, seed }
  const delayed = before.delayed + Number(ms > MAX_DELAY_MS)
  delays[shape] = { ...(ms > before.ms ? { ms, seed } : before), count: before.count + 1, delayed }
}

function addTrial({ trials }: Searched, trial: Trial | undefined, seed: number): void {
  if (!trial) return
  const { remedy, effect } = trial
  trials[remedy] ??= { raised: [], kept: [], lowered: [] }
  trials[remedy][effect].push(seed)
}

/** Returns the smallest scenario that fast-check finds to break the wanted rule, or else the first rule that the seed breaks. */
async function shrunk(seed: number, wanted: string | undefined): Promise<object> {
  let rule = wanted
  const keepsRule = async (scenario: object) => {
    const { violations } = await play(scenario)
    rule ??= violations[0]?.rule
    return !violations.some((violation) => violation.rule === rule)
  }
  let smallest: object | undefined
  function onAllRunsComplete({ counterexample }: fc.RunDetails<[object]>): void {
    smallest = counterexample?.[0]
  }
  const options = { ...drawing(seed), plugins: [() => ({ onAllRunsComplete })] }
  await fc.assert(fc.property(fc.noBias(scenarios), keepsRule), options).catch((error) => {
    if (!smallest) throw error
  })
  return smallest ?? scenarioOf(seed)
}

async function replay({ seed, shrinks, rule }: Extract<Order, { task: 'replay' }>): Promise<Replayed> {
  const scenario = await (shrinks ? shrunk(seed, rule) : scenarioOf(seed))
  Error.stackTraceLimit = 12
  const { violations, lines } = await play(scenario)
  return { scenario, lines: lines(), violations }
}

function record({ seeds, isBaseline }: Extract<Order, { task: 'record' }>): Promise<string[]> {
  return recordsOf(seeds, async (seed) => {
    if (isBaseline) return [JSON.stringify(await playService(drawService(seed), 'runWorker'))]
    return (await play(await scenarioOf(seed))).lines()
  })
}

// Stacks would take most of the time of a search.
Error.stackTraceLimit = 0
const order: Order = JSON.parse(process.argv[2] as string)
const { family = 'queues' } = order
const [scenarios, player] = FAMILIES[family]
const result = await (order.task === 'search' ? search(order) : order.task === 'replay' ? replay(order) : record(order))
process.stdout.write(JSON.stringify(result))
