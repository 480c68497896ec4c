/**
 * Judges `adaptive` against the best fixed concurrency for a drawn service, and beside two numbers that a user might guess.
 *
 *   scenario.ts    draws a service.ts, its workers and their supply
 *   play.ts        measures one rule, on the pipeline of worker.ts
 *   best-fixed.ts  finds the yardstick
 *   program.ts     plays the seeds in a process of its own
 */
import { runBundled } from '../simulator.js'
import type { Figures } from './play.js'
import type { Scenario } from './scenario.js'
import type { Rule, Sink } from './worker.js'

interface Entrant {
  readonly rule: Rule
  readonly sink: Sink
}

export const ADAPTIVE: readonly Entrant[] = [
  { rule: 'adaptive', sink: 'run' },
  { rule: 'adaptive', sink: 'runWorker' },
]
const GUESSES: readonly Entrant[] = [8, 64].map((rule) => ({ rule, sink: 'run' }))
const MIN_GOOD_SHARE = 0.85

export interface Order {
  readonly seeds: readonly number[]
  readonly entrants: readonly Entrant[]
}

/** Its `goodput` is a share of that of the best fixed concurrency. */
export interface Verdict extends Figures, Entrant {
  readonly scenario: Scenario
  readonly bestLanes: number
}

export function judge(order: Order): Promise<Verdict[]> {
  return runBundled('adaptive/program.ts', order, {})
}

export function isGood({ goodput, latency, refused, dead }: Verdict): boolean {
  return goodput >= 0.8 && latency <= 2 && refused <= 0.1 && dead === 0
}

/** Returns the number of sinks under which too few plays of `adaptive` were good. */
export async function printVerdicts(seeds: readonly number[]): Promise<number> {
  const all = await judge({ seeds, entrants: [...ADAPTIVE, ...GUESSES] })
  const verdictsOf = ({ rule, sink }: Entrant) => all.filter((each) => each.rule === rule && each.sink === sink)
  for (const verdict of ADAPTIVE.flatMap(verdictsOf).filter((each) => seeds.length === 1 || !isGood(each)))
    console.log(
      `${verdict.sink}: ${describe(verdict)}, best with ${verdict.bestLanes}: ${JSON.stringify(verdict.scenario)}`,
    )
  for (const each of [...ADAPTIVE, ...GUESSES])
    console.log(`${each.rule} under ${each.sink}: ${summarise(verdictsOf(each))}`)
  const broken = ADAPTIVE.filter((each) => verdictsOf(each).filter(isGood).length < MIN_GOOD_SHARE * seeds.length)
  for (const { sink } of broken)
    console.log(`BROKEN adaptive is good in ${100 * MIN_GOOD_SHARE} % of the plays under ${sink}`)
  return broken.length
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
