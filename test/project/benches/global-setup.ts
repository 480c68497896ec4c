/** Builds the package and the last release, and installs the peers, once for all benches. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { installPeers } from '../../../bench/support/peers.ts'
import { LAST_RELEASE } from '../../../bench/support/release/last.ts'
import { packed } from '../../support/package/pack.ts'
import { buildRelease } from '../../support/releases/live/build-release.ts'

export async function setup(): Promise<void> {
  await packed()
  installPeers()
  // The temporary folder goes with the run.
  const folder = mkdtempSync(join(tmpdir(), 'millrace-release-'))
  buildRelease(LAST_RELEASE, folder)
  process.env[`MILLRACE_DIST_${LAST_RELEASE}`] = join(folder, 'dist')
}
