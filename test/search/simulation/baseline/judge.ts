/**
 * Plays ordinary services under `runWorker` and under plain retries, and counts which style serves them better. A new rule of outages
 * must move that count: see `docs/decisions/0042-outages.md`.
 *
 *   service.ts  describes a service and its trouble, and draw-service.ts draws one
 *   play.ts     sends the messages to the workers of worker.ts, which call targets.ts
 *   ledger.ts   records what happens
 */
import { TODAY } from '../../../support/releases/versions.ts'
import { runOnRelease } from '../releases/on-release.ts'
import { tableOf } from '../scale/judge.ts'
import type { Figures } from './ledger.ts'
import type { Service } from './service.ts'

export interface Draw {
  readonly service: Service
  readonly runWorker: Figures
  readonly plain: Figures
}

type Measure = keyof Figures

/** A difference is clear if one figure is so many `times` the other, and also so much `more`. */
const CLEAR: Record<Measure, { times: number; more: number }> = {
  mean: { times: 2, more: 2 },
  p99: { times: 2, more: 10 },
  healthy: { times: 2, more: 10 },
  catchUp: { times: 2, more: 30 },
  unfinished: { times: 2, more: 1 },
  calls: { times: 1.5, more: 20 },
  repeats: { times: 2, more: 5 },
}
const MEASURES = Object.keys(CLEAR) as Measure[]
/** These measures decide a draw. The others are its costs. */
const WAITS: readonly Measure[] = ['mean', 'p99', 'healthy', 'catchUp', 'unfinished']
const VERDICTS = ['better', 'same', 'mixed', 'worse'] as const

/** `release` is a commit, or `TODAY` for the working tree. */
export function judge(seeds: readonly number[], release = TODAY): Promise<Draw[]> {
  return runOnRelease(release, 'baseline/program.ts', seeds)
}

/** How `runWorker` compares with plain retries. */
export function verdictOf({ runWorker, plain }: Draw, measures = WAITS): (typeof VERDICTS)[number] {
  const exceeds = (one: Figures, other: Figures) =>
    measures.some((name) => one[name] >= Math.max(other[name] * CLEAR[name].times, other[name] + CLEAR[name].more))
  if (exceeds(runWorker, plain)) return exceeds(plain, runWorker) ? 'mixed' : 'worse'
  return exceeds(plain, runWorker) ? 'better' : 'same'
}

/** Prints each loss, and then the table. A longer wait breaks no rule, so this returns only the draws that leave more messages unfinished. */
export function printDraws(draws: readonly Draw[]): number {
  const isLoss = (draw: Draw) => ['mixed', 'worse'].includes(verdictOf(draw))
  for (const { service, ...styles } of draws.length === 1 ? draws : draws.filter(isLoss)) {
    console.log(JSON.stringify(service).replaceAll('"', ''))
    console.log(tableOf(Object.entries(styles).map(([style, figures]) => ({ style, ...figures }))), '\n')
  }
  const rowsBy = (nameOf: (service: Service) => string) =>
    [...new Set(draws.map(({ service }) => nameOf(service)))].sort().map((name) =>
      tally(
        name,
        draws.filter(({ service }) => nameOf(service) === name),
      ),
    )
  const rows = [
    tally('all', draws),
    ...rowsBy(({ kind, run }) => `kind: ${run?.isBad === false ? 'newsletter' : kind}`),
    ...rowsBy(({ trouble }) => `trouble: ${trouble.name}`),
    ...MEASURES.map((name) => tally(`measure: ${name}`, draws, [name])),
  ]
  if (draws.length > 1) console.log(tableOf(rows))
  const broken = draws.filter((draw) => verdictOf(draw, ['unfinished']) === 'worse')
  for (const { service } of broken)
    console.log(`BROKEN runWorker finishes what plain retries finish: --seed ${service.seed}`)
  return broken.length
}

function tally(name: string, draws: readonly Draw[], measures = WAITS): Record<string, string | number> {
  const countOf = (verdict: string) => draws.filter((draw) => verdictOf(draw, measures) === verdict).length
  return { 'runWorker is': name, ...Object.fromEntries(VERDICTS.map((verdict) => [verdict, countOf(verdict)])) }
}
