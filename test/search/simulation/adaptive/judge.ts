/**
 * Judges `adaptive` against the best fixed concurrency for a drawn service, under `run` and under `runWorker`.
 *
 *   scenario.ts    draws a service.ts, its workers and their supply
 *   play.ts        measures one rule, on the pipeline of worker.ts
 *   best-fixed.ts  finds the yardstick
 *   program.ts     plays the seeds in a process of its own
 */
import { runBundled } from '../simulator.ts'
import type { Figures } from './play.ts'
import type { Scenario } from './scenario.ts'
import type { Sink } from './worker.ts'

const MIN_GOOD_SHARE = 0.85

/** Its `goodput` is a share of that of the best fixed concurrency. */
export interface Verdict extends Figures {
  readonly sink: Sink
  readonly scenario: Scenario
  readonly bestLanes: number
}

export function judge(seeds: readonly number[]): Promise<Verdict[]> {
  return runBundled('adaptive/program.ts', seeds, {})
}

export function isGood({ goodput, latency, refused, dead }: Verdict): boolean {
  return goodput >= 0.8 && latency <= 2 && refused <= 0.1 && dead === 0
}

/** Returns the number of sinks under which too few plays of `adaptive` were good. */
export async function printVerdicts(seeds: readonly number[]): Promise<number> {
  const all = await judge(seeds)
  let broken = 0
  for (const sink of new Set(all.map((each) => each.sink))) {
    const verdicts = all.filter((each) => each.sink === sink)
    console.log(`Under ${sink}: ${summarise(verdicts)}`)
    for (const each of verdicts.filter((verdict) => seeds.length === 1 || !isGood(verdict)))
      console.log(`  ${describe(each)}, best with ${each.bestLanes} lanes: ${JSON.stringify(each.scenario)}`)
    if (verdicts.filter(isGood).length >= MIN_GOOD_SHARE * seeds.length) continue
    console.log(`BROKEN adaptive is good in ${100 * MIN_GOOD_SHARE} % of the plays under ${sink}`)
    broken += 1
  }
  return broken
}

function summarise(verdicts: readonly Verdict[]): string {
  const sorted = (field: keyof Figures) => verdicts.map((each) => each[field]).sort((one, other) => one - other)
  const figuresAt = (index: number): Figures => ({
    goodput: sorted('goodput').reverse().at(index) as number,
    latency: sorted('latency').at(index) as number,
    refused: sorted('refused').at(index) as number,
    dead: sorted('dead').at(index) as number,
  })
  const [median, worst] = [Math.floor(verdicts.length / 2), -1].map(figuresAt).map(describe)
  return `good in ${verdicts.filter(isGood).length} of ${verdicts.length}. Median: ${median}. Worst: ${worst}`
}

function describe({ goodput, latency, refused, dead }: Figures): string {
  return `goodput ${goodput.toFixed(2)}, latency ${latency.toFixed(1)}, ${Math.round(100 * refused)} % refused, ${dead} dead`
}
