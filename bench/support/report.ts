/** Turns the samples of a scenario into a table that reads well in a terminal and in Markdown. */
import type { Sample, Samples, Scenario } from './scenario.ts'
import { pairedRatio, quantile, type Spread, spreadOf } from './statistics.ts'

/** One quantity of a scenario: its value in a sample, or undefined for samples of another kind. */
interface Measure {
  readonly title: string
  readonly of: (sample: Sample) => number | undefined
}

const SPEED: Measure = {
  title: 'operations/s',
  of: (sample) => ('operations' in sample ? (sample.operations * 1000) / sample.elapsedMs : undefined),
}

const CPU: Measure = {
  title: 'CPU µs per operation',
  of: (sample) => ('operations' in sample && sample.cpuUs !== undefined ? sample.cpuUs / sample.operations : undefined),
}

const MEASURES: readonly Measure[] = [
  SPEED,
  CPU,
  { title: 'p50 ms', of: (sample) => ('latenciesMs' in sample ? quantile(sample.latenciesMs, 0.5) : undefined) },
  { title: 'p99 ms', of: (sample) => ('latenciesMs' in sample ? quantile(sample.latenciesMs, 0.99) : undefined) },
]

/** One table per quantity that the samples carry: median, spread over the rounds, ratio to the baseline. */
export function formatScenario(scenario: Scenario, samples: Samples): string {
  const tables = quantitiesOf(samples).map(([title, values]) => tableOf(title, values, scenario.baseline))
  return [`\n## ${scenario.title}`, ...tables, ...goalOf(scenario, samples)].join('\n\n')
}

/** The title of each quantity that the samples carry, and its values for each contender that has some. */
export function quantitiesOf(samples: Samples): [title: string, values: Map<string, number[]>][] {
  return [...MEASURES, ...amountsOf(samples)].flatMap(({ title, of }) => {
    const values = new Map(
      [...samples].map(([name, own]) => [name, valuesOf(own, of)] as const).filter(([, own]) => own.length > 0),
    )
    return values.size === 0 ? [] : [[title, values]]
  })
}

function goalOf({ goal, baseline }: Scenario, samples: Samples): string[] {
  if (!goal) return []
  const [own = [], base = []] = [goal.contender, baseline].map((name) => valuesOf(samples.get(name) ?? [], SPEED.of))
  const reached = pairedRatio(own, base).median.toFixed(2)
  return [`Goal: ${goal.contender} does ${goal.ratio} times the operations of ${baseline}. Reached: ${reached}.`]
}

/** The quantities in `amounts`, in the order in which they appear. */
function amountsOf(samples: Samples): Measure[] {
  const titles = new Set([...samples.values()].flat().flatMap(({ amounts }) => Object.keys(amounts ?? {})))
  return [...titles].map((title) => ({ title, of: ({ amounts }) => amounts?.[title] }))
}

function valuesOf(samples: readonly Sample[], of: Measure['of']): number[] {
  return samples.map(of).filter((value) => value !== undefined)
}

function tableOf(title: string, values: ReadonlyMap<string, readonly number[]>, baseline: string): string {
  const base = values.get(baseline) ?? []
  const rows = [...values].map(([name, own]) => {
    const { median, min, max } = spreadOf(own)
    const ratio = name === baseline ? '1 (baseline)' : formatRatio(pairedRatio(own, base))
    return [name, formatNumber(median), `${formatNumber(min)} - ${formatNumber(max)}`, ratio]
  })
  return formatTable([['', title, 'min - max', `x ${baseline}`], ...rows])
}

/** A baseline of 0 has no ratio. */
function formatRatio({ median, min, max }: Spread): string {
  if (!Number.isFinite(median)) return '-'
  return `${median.toFixed(2)} (${min.toFixed(2)} - ${max.toFixed(2)})`
}

/** Three digits, because a bench is not more exact. */
export function formatNumber(value: number): string {
  if (value === 0) return '0'
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))))
  return value >= 1000
    ? Math.round(value).toLocaleString('en').replaceAll(',', ' ')
    : value.toFixed(Math.min(digits, 6))
}

export function formatTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  const [head, ...body] = rows.map(
    (row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`,
  )
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|`
  return [head, rule, ...body].join('\n')
}
