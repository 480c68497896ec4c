/**
 * Judges `runWorker` at the size of a service, in which some tenants are always down. It uses only the public API.
 *
 *   load.ts     describes a service. draw-load.ts draws one, and named-loads.ts has one for each known danger
 *   play.ts     sends the messages to the workers of worker.ts, which call endpoints.ts
 *   ledger.ts   records what happens, and rules.ts judges that record
 *   program.ts  plays one load in a process of its own, so that its heap can be measured
 */
import type { Violation } from '../../workload/checker/check.ts'
import { runBundled } from '../simulator.ts'
import { MINUTE, SECOND } from '../units.ts'
import type { Figures, Load } from './load.ts'

export interface Order {
  readonly load: Load
  /** Also plays `work` where no rule needs that play. */
  readonly showsWork: boolean
}

export interface Verdict {
  /** The first hour, the middle and the last hour, or the thirds of a short play. Then the last period of each variant. */
  readonly periods: readonly (Figures & { readonly play: string; readonly endMs: number })[]
  readonly messages: number
  /** The most failed calls of one webhook or row that may have had an effect. */
  readonly mostEffects: number
  readonly processorMs: number
  readonly violations: readonly Violation[]
}

export function judge(load: Load, { showsWork = false } = {}): Promise<Verdict> {
  return runBundled('scale/program.ts', { load, showsWork } satisfies Order, {})
}

/** Returns the number of loads that break a rule. */
export async function printLoads(loads: readonly (readonly [name: string, Load])[]): Promise<number> {
  const broken: string[] = []
  for (const [name, load] of loads) {
    const { periods, messages, mostEffects, processorMs, violations } = await judge(load, { showsWork: true })
    const cost = `${(processorMs / SECOND).toFixed(1)} s of processor time`
    console.log(`${name}: ${messages} messages, at most ${mostEffects} repeated effects of one, ${cost}`)
    console.log(JSON.stringify(load).replaceAll('"', ''))
    console.log(tableOf(periods.map(({ play, endMs, ...figures }) => ({ play, minute: endMs / MINUTE, ...figures }))))
    for (const { rule, detail } of violations) console.log(`BROKEN ${rule}: ${detail}`)
    console.log()
    if (violations.length > 0) broken.push(name)
  }
  if (broken.length > 0) console.log(`${broken.length} of ${loads.length} loads broke a rule: ${broken.join(', ')}`)
  return broken.length
}

export function tableOf(rows: readonly Record<string, string | number>[]): string {
  const textOf = (value: string | number) => (typeof value === 'string' ? value : String(Math.round(10 * value) / 10))
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row).map(textOf))]
  const widthOf = (column: number) => Math.max(...lines.map((cells) => cells[column].length))
  return lines.map((cells) => cells.map((cell, column) => cell.padStart(widthOf(column))).join('  ')).join('\n')
}
