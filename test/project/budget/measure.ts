/** Counts what a message and a row cost. Unlike a time, a count does not depend on the load of the machine. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'

export type Cost = Partial<Record<'calls' | 'promises' | 'promotedBytes', number>>

export interface Budget {
  /** Each version of V8 has other counts. */
  readonly node: number
  readonly reasonOfLastRise: string
  readonly costs: Record<string, Cost>
}

export const BUDGET_FILE = new URL('budget.json', import.meta.url)
export const BUDGET: Budget = JSON.parse(readFileSync(BUDGET_FILE, 'utf8'))
export const NODE = Number.parseInt(process.versions.node, 10)

interface Case {
  readonly args: readonly string[]
  /** As a user's bundler may compile the source. Each named closure then costs a slow call. */
  readonly keepNames?: boolean
}

export const CASES: Record<string, Case> = {
  'a message': { args: ['message', 'run'] },
  'a message with a key under runWorker': { args: ['message', 'runWorker'] },
  'a message on the recommended path, whose handler waits': { args: ['waiting'] },
  'a row': { args: ['row', 'run'] },
  'a row under runWorker': { args: ['row', 'runWorker'] },
  'a row with keepNames': { args: ['row', 'run'], keepNames: true },
}

/** V8 then compiles and collects on one thread, and at the same points of each run. No full collection disturbs the count. */
const PREDICTABLE = [
  '--predictable',
  '--expose-gc',
  '--no-minor-gc-task',
  '--no-incremental-marking',
  '--min-semi-space-size=16',
  '--max-semi-space-size=16',
  '--initial-old-space-size=1024',
]

/** Any change of the code moves the collections, and so a few bytes. A lost young object, as in decision 0036, costs a thousand. */
const SPARE_BYTES = 50

export async function measure({ args, keepNames = false }: Case): Promise<Cost> {
  const outdir = mkdtempSync(join(tmpdir(), 'millrace-budget-'))
  async function run(meter: string): Promise<Cost> {
    const command = [...PREDICTABLE, join(outdir, 'count.mjs'), meter, ...args]
    // Node passes this variable on unless it is given.
    const { stdout } = await promisify(execFile)(process.execPath, command, { env: { NODE_V8_COVERAGE: '' } })
    return JSON.parse(stdout, (_, value) => (typeof value === 'number' ? Math.round(10 * value) / 10 : value))
  }
  try {
    await build({
      entryPoints: [fileURLToPath(new URL('children/count.ts', import.meta.url))],
      outdir,
      outExtension: { '.js': '.mjs' },
      chunkNames: 'millrace-chunk-[hash]',
      bundle: true,
      splitting: true,
      format: 'esm',
      platform: 'node',
      target: 'node26',
      keepNames,
    })
    return { ...(await run('counts')), ...(!keepNames && (await run('heap'))) }
  } finally {
    rmSync(outdir, { recursive: true })
  }
}

/** Describes each figure that exceeds its budget by more than 1 %. */
export function risesOf(name: string, cost: Cost): string[] {
  return Object.entries(cost).flatMap(([figure, value]) => {
    const budget = BUDGET.costs[name]?.[figure as keyof Cost] ?? 0
    const max = 1.01 * budget + (figure === 'promotedBytes' ? SPARE_BYTES : 0)
    return value <= max ? [] : [`${name}: ${figure} rose from ${budget} to ${value}`]
  })
}
