/** Lets promtool evaluate the alerts and the scaling rules on scraped metrics. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ALERTS, pathOf, SCALING } from './prometheus-files.ts'

/** Returns the firing alerts, and the wanted workers and lanes, at the last of these scrapes. */
export function evaluateRules(
  scrapes: readonly string[],
  everyMs: number,
): { alerts: string[]; workers?: number; lanes?: number } {
  const [interval, eval_time] = [`${everyMs}ms`, `${(scrapes.length - 1) * everyMs}ms`]
  // promtool prints a result only if a test has not expected it.
  const promql_expr_test = ['{__name__=~"queue:.*"}', 'ALERTS{alertstate="firing"}'].map((expr) => ({
    expr,
    eval_time,
  }))
  const tests = [{ interval, input_series: seriesOf(scrapes), promql_expr_test }]
  const folder = mkdtempSync(join(tmpdir(), 'rules-'))
  const file = join(folder, 'cases.json')
  writeFileSync(
    file,
    JSON.stringify({ rule_files: [pathOf(SCALING), pathOf(ALERTS)], evaluation_interval: interval, tests }),
  )
  const { output, error } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  const text = output?.join('') ?? ''
  if (!text.includes('got:')) throw error ?? new Error(text)
  const wanted = [...text.matchAll(/wanted_(\w+):max[^}]*\} ([^,\s]+)/g)].map(([, name, value]) => [
    name,
    Number(value),
  ])
  return { alerts: text.match(/(?<=alertname=")\w+/g) ?? [], ...Object.fromEntries(wanted) }
}

function seriesOf(scrapes: readonly string[]): object[] {
  const series = new Map<string, string[]>()
  for (const [index, text] of scrapes.entries())
    for (const [, name, value] of text.matchAll(/^(millrace.*) (\S+)$/gm))
      series.set(name, (series.get(name) ?? Array(scrapes.length).fill('stale')).with(index, value))
  return [...series].map(([name, values]) => ({ series: name, values: values.join(' ') }))
}
