/** Twenty starts of a worker with many lanes, beside those of the last release. A slow start shows in the range of each column. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { buildRelease, ROOT } from '../test/support/releases/live/build-release.ts'
import { LAST_RELEASE } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Scenario } from './support/scenario.ts'
import type { Start } from './support/starts/child.ts'
import { chosen, scaled } from './support/trial.ts'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-starts-')))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
buildRelease(LAST_RELEASE, folder)
const child = join(folder, 'child.mjs')
const entryPoints = [join(ROOT, 'bench/support/starts/child.ts')]
buildSync({ entryPoints, outfile: child, bundle: true, format: 'esm', platform: 'node' })

function contender(name: string, start: Start): Contender {
  const args = ['--expose-gc', child, JSON.stringify(start)]
  return { name, run: async () => JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) }
}

function scenario(lanes: number, collects: boolean): Scenario {
  const start = { lanes, collects, count: scaled(50_000) }
  return {
    title: `${lanes} lanes, ${collects ? 'with a collection during the first claims' : 'undisturbed'}`,
    contenders: [contender('today', { ...start, root: ROOT }), contender(LAST_RELEASE, { ...start, root: folder })],
    baseline: LAST_RELEASE,
    rounds: collects ? 3 : 20,
    isCold: true,
  }
}

await runBench({
  title: 'starts of a worker in memory, each in a new process',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'rxjs'],
  notes: ['A start is slow if more than a kilobyte of each message reaches the old generation'],
  scenarios: chosen([scenario(100, false), scenario(200, false), scenario(200, true)]),
})
