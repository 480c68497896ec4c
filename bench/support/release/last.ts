/** The release that the benches compare today's build with. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { buildRelease } from '../../../test/releases/live/build-release.js'

/** 0.9.0 */
export const LAST_RELEASE = 'd6b27d38'

/** Builds a commit, and returns a function that imports a folder of its `dist`. */
export function importRelease(commit: string): <Module>(entry: string) => Promise<Module> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  buildRelease(commit, folder)
  return (entry) => import(pathToFileURL(join(folder, 'dist', entry, 'index.js')).href)
}
