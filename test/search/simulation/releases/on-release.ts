/** Runs a program of the simulator with the library of a commit, or of the working tree. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkOutRelease, ROOT } from '../../../support/releases/live/build-release.ts'
import { TODAY } from '../../../support/releases/versions.ts'
import { type Change, planting, runBundled } from '../simulator.ts'

export async function runOnRelease<Result>(
  release: string,
  program: string,
  order: object,
  planted?: Change,
): Promise<Result> {
  if (release === TODAY) return runBelow(ROOT, program, order, planted)
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
  try {
    checkOutRelease(release, root)
    return await runBelow(root, program, order, planted)
  } finally {
    rmSync(root, { recursive: true })
  }
}

function runBelow<Result>(root: string, program: string, order: object, planted?: Change): Promise<Result> {
  const alias = {
    millrace: join(root, 'src/index.ts'),
    'millrace/memory': join(root, 'src/sources/memory/index.ts'),
    'millrace/testing': join(root, 'src/testing/index.ts'),
    'millrace/workflow': join(root, 'src/workflow/index.ts'),
  }
  const plugins = planted ? [planting(planted, root)] : []
  return runBundled(program, order, { alias, plugins, logOverride: { 'import-is-undefined': 'silent' } })
}
