/**
 * Runs contenders against each other and reports medians, spread and ratios.
 *
 * Each file at the top of `bench/` is a bench, and calls `runBench`; `npm run bench -- NAME` runs it against a
 * fresh build. The list of benches shows the first line of the comment at its head.
 *
 * ```ts
 * // bench/memory-consume.ts
 * await runBench({
 *   title: 'consume from memory',
 *   payload: '64 bytes of JSON',
 *   durability: 'none',
 *   packages: ['millrace', 'rxjs'],
 *   scenarios: [
 *     {
 *       title: '10 000 messages, 10 handlers',
 *       baseline: 'hand-written loop',
 *       contenders: [
 *         { name: 'millrace', run: () => timed(10_000, consumeAll) },
 *         { name: 'hand-written loop', run: () => timed(10_000, loopOverAll) },
 *       ],
 *     },
 *   ],
 * })
 * ```
 *
 * The contenders of a scenario take turns, A B A B …, so a busy host slows down all of them. The first round warms up and does
 * not count. Garbage is collected before each run.
 *
 * A run returns a throughput with its processor time, which `timed` measures, or latencies, and perhaps `amounts` of
 * other quantities. A contender may leave out a quantity of the baseline. A ratio is the median of the ratios within each
 * round, against the scenario's `baseline`.
 */
import { headerOf } from './header.ts'
import { formatScenario } from './report.ts'
import { record } from './results.ts'
import type { Bench, Contender, Sample, Samples, Scenario } from './scenario.ts'
import { isTrial } from './trial.ts'

const DEFAULT_ROUNDS = 7
/** `BENCH_ROUNDS=3 npm run bench -- stages` ends sooner, and its medians vary more. */
const MAX_ROUNDS = isTrial ? 1 : Number(process.env['BENCH_ROUNDS']) || Number.POSITIVE_INFINITY
/** `BENCH_SECONDS=30` bounds the measured rounds of each scenario by their time, so a slow machine runs fewer. */
const MAX_MS = 1_000 * Number(process.env['BENCH_SECONDS']) || Number.POSITIVE_INFINITY

/** Yields for each measured round, and at least once. Leaves out a round that would probably end too late. */
export function* roundsUpTo(count: number): Generator<void> {
  const beganAt = performance.now()
  for (let done = 1; ; done += 1) {
    yield
    if (done >= Math.min(count, MAX_ROUNDS) || ((performance.now() - beganAt) * (done + 1)) / done > MAX_MS) return
  }
}

/** Runs all scenarios one after the other and prints the report. Rejects when a contender does. */
export async function runBench(bench: Bench): Promise<void> {
  for (const scenario of bench.scenarios) checkScenario(scenario)
  console.log(headerOf(bench))
  for (const scenario of bench.scenarios) {
    const samples = await measure(scenario, scenario.rounds ?? bench.rounds ?? DEFAULT_ROUNDS)
    console.log(formatScenario(scenario, samples))
    record(scenario.title, samples)
  }
}

/** Runs one scenario: a warm-up round, then the measured ones, the contenders taking turns in each. */
async function measure(scenario: Scenario, rounds: number): Promise<Samples> {
  const { contenders, isCold } = scenario
  const samples = new Map<string, Sample[]>(contenders.map(({ name }) => [name, []]))
  const ready: Contender[] = []
  try {
    for (const contender of contenders) {
      ready.push(contender)
      await contender.setUp?.()
    }
    if (!isCold && !isTrial) await runRound(scenario)
    for (const _ of roundsUpTo(rounds)) {
      for (const [name, sample] of await runRound(scenario)) samples.get(name)?.push(sample)
    }
    return samples
  } finally {
    for (const contender of ready) await contender.tearDown?.()
  }
}

async function runRound({ contenders, staysWarm }: Scenario): Promise<[name: string, sample: Sample][]> {
  const round: [string, Sample][] = []
  for (const { name, run } of contenders) {
    // Otherwise a contender pays for the garbage of the one before. `npm run bench` sets --expose-gc.
    if (!staysWarm) globalThis.gc?.()
    round.push([name, await run()])
  }
  return round
}

function checkScenario({ title, contenders, baseline }: Scenario): void {
  const names = contenders.map(({ name }) => name)
  if (new Set(names).size < names.length) throw new Error(`${title}: two contenders have the same name`)
  if (!names.includes(baseline)) throw new Error(`${title}: the baseline ${baseline} is none of ${names.join(', ')}`)
}
