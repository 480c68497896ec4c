/** The last release as a contender. Its build lies in the folder `BENCH_RELEASE_BUILD`, which the worker processes inherit. */
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { buildRelease } from '../../../test/support/releases/live/build-release.js'
import { LAST_RELEASE } from '../release/last.js'
import type { Library } from './millrace.js'

/** Call this before the first worker process starts. The build itself waits for its first use. */
export function reserveReleaseFolder(): void {
  if (process.env['BENCH_RELEASE_BUILD']) return
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-release-')))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  process.env['BENCH_RELEASE_BUILD'] = folder
}

export async function importRelease(): Promise<Library> {
  const folder = process.env['BENCH_RELEASE_BUILD'] as string
  if (!existsSync(join(folder, 'dist'))) buildRelease(LAST_RELEASE, folder)
  const load = (path: string) => import(pathToFileURL(join(folder, 'dist', path)).href)
  return { ...(await load('index.js')), ...(await load('sources/postgres/index.js')) }
}
