/** Runs each bench as a tiny trial, so that none dies unnoticed. The figures mean nothing at this size. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { ROOT, run } from '../../support/package/run.ts'

/** `figures.ts` runs other benches, and has its own test. */
const BENCHES = readdirSync(join(ROOT, 'bench')).filter((file) => file.endsWith('.ts') && file !== 'figures.ts')
const env = { BENCH_SHARE: '0.001' }
/** A row of a table, with a number in its second column. */
const ROW = /^\|[^|]+\| -?\d/m

// Each bench keeps its own servers busy. Beside many others, it would spend its time limit waiting for a core.
vi.setConfig({ maxConcurrency: 2 })

it.concurrent.each(BENCHES)('%s reports figures for each of its scenarios', async (file) => {
  const report = await run(ROOT, ['node', '--expose-gc', `bench/${file}`], { env })
  const [head, ...scenarios] = report.split(/^## /m)

  expect(head).toMatch(/^# .*\n\nhost /m)
  expect(scenarios).not.toEqual([])
  expect(scenarios.filter((scenario) => !ROW.test(scenario))).toEqual([])
  expect(report).not.toMatch(/NaN|undefined|not installed|going on without/)
})
