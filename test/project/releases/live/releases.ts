/** Builds releases from the history of this repository, and unpacks today's tarball. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'esbuild'
import { packed } from '../../../support/package/pack.ts'
import { run } from '../../../support/package/run.ts'
import { buildSteps, checkOutRelease, ROOT } from '../../../support/releases/live/build-release.ts'
import { TODAY } from '../../../support/releases/versions.ts'

/** The modules that the tests load. The older releases lack some. */
const ENTRIES = [
  'index',
  'cli/main',
  'http/index',
  'sources/sqlite/index',
  'sources/redis/index',
  'sources/etcd/index',
  'sources/postgres/index',
  'workflow/index',
]

export async function buildReleases(releases: readonly string[]): Promise<{ folder: string; remove(): void }> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-releases-'))
  const folderOf = (release: string) => mkdirSync(join(folder, release), { recursive: true }) as string
  await Promise.all(
    releases.map((each) => (each === TODAY ? unpackToday(folderOf(each)) : compile(each, folderOf(each)))),
  )
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) }
}

async function compile(release: string, cwd: string): Promise<void> {
  checkOutRelease(release, cwd)
  for (const args of buildSteps(cwd)) await run(cwd, ['node', ...args])
  await bundle(cwd)
}

async function unpackToday(cwd: string): Promise<void> {
  await run(cwd, ['tar', '-xzf', await packed(), '--strip-components', '1'])
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction')
  await bundle(cwd)
}

/** The tests start a hundred processes. With all the files of `dist` and RxJS, each would take twice as long to start. */
async function bundle(cwd: string): Promise<void> {
  await build({
    entryPoints: ENTRIES.map((entry) => join(cwd, 'dist', `${entry}.js`)).filter(existsSync),
    outbase: join(cwd, 'dist'),
    outdir: join(cwd, 'bundle'),
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    logOverride: { 'ignored-bare-import': 'silent' },
    alias: { rxjs: join(ROOT, 'node_modules/rxjs/dist/esm') },
    // The releases up to 0.14.0 load prom-client, but only for `/metrics`.
    external: ['better-sqlite3', 'ioredis', 'etcd3', 'pg', 'prom-client'],
    banner: {
      js: "import { createRequire as requireAt } from 'node:module'; const require = requireAt(import.meta.url)",
    },
  })
}
