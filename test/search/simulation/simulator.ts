/**
 * The simulator plays several processes on one store in virtual time. A seed decides all that happens, so it replays exactly.
 *
 *   command.ts         `npm run simulate`
 *   simulator.ts       bundles `search.ts`, and runs it in a process of its own
 *   search.ts          plays many seeds, or replays and shrinks one
 *   record.ts          shows that a change has moved no call
 *   accepted.ts        the kinds of broken rules that fail no search
 *   scenario.ts        draws the processes and the faults of a seed
 *   play.ts            plays one scenario with the workload of `../workload`, and checks its history
 *   programs/          draws and plays the function of a workflow instead, and checks its effects
 *   pipelines/         draws and plays a tree of operators instead, and checks its effects
 *   isolation/         plays such a tree with and without one troubled key, and compares the other keys
 *   imports/           imports one file through the ordinary mistakes of its user, and checks its rows
 *   outages/           plays a pipeline under `outlastOutages` through outages, deploys and poison
 *   workers/           plays a pipeline that has only `runWorker` through two troubles at once
 *   shrinking.ts       makes the scenarios of these six smaller
 *   hosts/             plays a broken host, a bad deploy and failing tenants, with default settings
 *   opposites/         plays a bad message wherever something waits for it
 *   advice/            applies the remedy of a pipeline's report, and compares the rates
 *   adaptive/          judges an adaptive concurrency against the best fixed one
 *   scale/             plays a large service for hours or days, with tenants that stay down
 *   baseline/          plays ordinary services under `runWorker` and under plain retries, and compares their waits
 *   pairs/             plays each stored setting of a queue with each consumer and each trouble
 *   releases/          plays the same programs on two releases, and compares what their users would see
 *   fleet/             runs the workers of outages/, workers/, hosts/, opposites/, scale/, baseline/ and pairs/
 *   network.ts         the link between a process and the store
 *   world.ts           virtual time
 *   planted-faults.ts  changes to the library that the simulator must find
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import type { PlantedFault } from './planted-faults.ts'
import type { Order, Replayed, Searched } from './search.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

type Options<Task> = Omit<Extract<Order, { task: Task }>, 'task'>

export function search(options: Options<'search'>, planted?: PlantedFault): Promise<Searched> {
  return run({ task: 'search', ...options }, planted)
}

export function replay(options: Options<'replay'>, planted?: PlantedFault): Promise<Replayed> {
  return run({ task: 'replay', ...options }, planted)
}

export function record(options: Options<'record'>, planted?: PlantedFault): Promise<string[]> {
  return run({ task: 'record', ...options }, planted)
}

function run<Result>(order: Order, planted: PlantedFault | undefined): Promise<Result> {
  return runBundled('search.ts', order, { plugins: planted ? [planting(planted)] : [] })
}

/** Bundles a program of this folder, runs it with the order as its argument, and returns its output. */
export async function runBundled<Result>(program: string, order: object, options: BuildOptions): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-simulator-'))
  const outfile = join(folder, 'search.mjs')
  try {
    const entryPoints = [join(ROOT, 'test/search/simulation', program)]
    // By the annotation in package.json, esbuild would drop the import that puts `world.ts` first.
    await build({
      entryPoints,
      outfile,
      ...options,
      ignoreAnnotations: true,
      bundle: true,
      format: 'esm',
      platform: 'node',
      target: 'node26',
    })
    const args = [
      '--single-threaded-gc',
      '--min-semi-space-size=32',
      '--max-semi-space-size=32',
      outfile,
      JSON.stringify(order),
    ]
    const { stdout } = await promisify(execFile)(process.execPath, args, { maxBuffer: 2 ** 30 })
    return JSON.parse(stdout)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

export type Change = Pick<PlantedFault, 'file' | 'changes'>

/** Changes the file on its way into the bundle. */
export function planting({ file, changes }: Change, root = ROOT): Plugin {
  let contents = readFileSync(join(root, file), 'utf8')
  for (const [from, to] of Object.entries(changes)) {
    if (!contents.includes(from)) throw new Error(`the planted fault does not fit any more: ${file} lacks "${from}"`)
    contents = contents.replace(from, to)
  }
  const planted = { contents, loader: 'ts' } as const
  return {
    name: 'planted-fault',
    setup: ({ onLoad }) => onLoad({ filter: /\.ts$/ }, ({ path }) => (path === join(root, file) ? planted : undefined)),
  }
}
