/**
 * Plays the same drawn programs on two releases, and finds those that the later one serves worse.
 *
 *   program.ts   a program as data, which draw.ts draws
 *   pipeline.ts  builds its operators, which call a service.ts
 *   play.ts      plays it on one release, with the memory store of that release
 *   rules.ts     compares the outcomes
 *   accepted.ts  the regressions of the working tree that stay, and why
 *   compare-chains.ts  does the same for chains of RxJS operators around a handler
 *   print.ts     the output of `npm run simulate -- --compare`
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkOutRelease, ROOT } from '../../../support/releases/live/build-release.js'
import { TODAY } from '../../../support/releases/versions.js'
import type { PlantedFault } from '../planted-faults.js'
import { planting, runBundled } from '../simulator.js'
import { isAccepted } from './accepted.js'
import type { Order, Played } from './play.js'
import type { Program } from './program.js'
import { type Outcome, type Regression, regressionsOf } from './rules.js'

export interface Compared {
  readonly program: Program
  readonly before: readonly Outcome[]
  readonly after: readonly Outcome[]
  readonly regressions: readonly Regression[]
}

/**
 * The jitters of each round. Only a program that looks worse gets into the next round. The later release gets other jitters, so a
 * comparison of a release with itself tests the tolerances.
 */
const ROUNDS = [[1], [2, 3], [4, 5, 6, 7, 8]]
const LATER_JITTERS = 100

/** Each release is a commit, or `TODAY` for the working tree, which gets the `planted` fault. */
export async function compare(
  releases: readonly [string, string],
  seeds: readonly number[],
  planted?: PlantedFault,
): Promise<Compared[]> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-compare-'))
  try {
    const roots = releases.map((release) => rootOf(release, folder))
    const bothHave = (file: string) => roots.every((root) => existsSync(join(root, file)))
    const results = new Map<number, Compared>()
    let open = seeds
    for (const jitters of ROUNDS) {
      if (open.length === 0) break
      const playOn = (root: string, side: number) => {
        const order: Order = {
          seeds: open,
          jitters: jitters.map((each) => each + side * LATER_JITTERS),
          hasKeyedLimits: bothHave('src/operators/bulkhead.ts'),
          hasRunWorker: bothHave('src/sinks/run-worker.ts'),
        }
        return runOn<Played[]>(root, 'releases/play.ts', order, planted)
      }
      const [earlier, later] = await Promise.all(roots.map(playOn))
      for (const [at, { program, outcomes }] of earlier.entries()) {
        const before = [...(results.get(program.seed)?.before ?? []), ...outcomes]
        const after = [...(results.get(program.seed)?.after ?? []), ...later[at].outcomes]
        const isBreak = (each: Regression) => releases[1] !== TODAY || !isAccepted(program, each)
        results.set(program.seed, {
          program,
          before,
          after,
          regressions: regressionsOf(program, before, after).filter(isBreak),
        })
      }
      open = open.filter((seed) => results.get(seed)?.regressions.length)
    }
    return [...results.values()]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Runs a program of the simulator with the library of a commit, or of the working tree. */
export async function runOnRelease<Result>(release: string, program: string, order: object): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-release-'))
  try {
    return await runOn(rootOf(release, folder), program, order)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Returns the root of the working tree, or of a commit that it checks out below `folder`. */
function rootOf(release: string, folder: string): string {
  if (release === TODAY) return ROOT
  const root = mkdtempSync(join(folder, 'release-'))
  checkOutRelease(release, root)
  return root
}

/** Runs a program of the simulator with the library that lies below `root`. */
function runOn<Result>(root: string, program: string, order: object, planted?: PlantedFault): Promise<Result> {
  const alias = {
    millrace: join(root, 'src/index.ts'),
    'millrace/memory': join(root, 'src/sources/memory/index.ts'),
    'millrace/testing': join(root, 'src/testing/index.ts'),
    'millrace/workflow': join(root, 'src/workflow/index.ts'),
  }
  const plugins = planted ? [planting(planted)] : []
  return runBundled(program, order, { alias, plugins, logOverride: { 'import-is-undefined': 'silent' } })
}
