import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('../../../..', import.meta.url))

/** The scripts that make code in a commit without tsdown, in the order of its build. No release has them all. */
const CODE_SCRIPTS = ['lay-out', 'embed-lua', 'embed', 'join', 'rxjs'].map((name) => `scripts/${name}.ts`)
const NO_TYPES = ['--noCheck', '--declaration', 'false', '--declarationMap', 'false', '--sourceMap', 'false']

/** Builds the ES modules of a commit in the empty folder `cwd`, with today's packages. They are in its `dist`. */
export function buildRelease(release: string, cwd: string): void {
  checkOutRelease(release, cwd)
  // The test of the benches builds a release once for them all.
  const shared = process.env[`MILLRACE_DIST_${release}`]
  if (shared) cpSync(shared, join(cwd, 'dist'), { recursive: true })
  else for (const args of buildSteps(cwd)) execFileSync(process.execPath, args, { cwd, stdio: 'inherit' })
}

/** The arguments of Node for each step that makes a release's ES modules. The steps for types and CommonJS take much longer. */
export function buildSteps(cwd: string): string[][] {
  if (existsSync(join(cwd, 'tsdown.config.ts')))
    return [['node_modules/.bin/tsdown', '--filter=modules', '--no-dts', '--log-level=warn'], ['scripts/rxjs.ts']]
  const scripts = CODE_SCRIPTS.filter((script) => existsSync(join(cwd, script)))
  const compiler = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json', ...NO_TYPES]
  return [compiler, ...scripts.map((script) => ['--import', 'tsx', script])]
}

/** Puts the files of a commit and a link to today's packages into the empty folder `cwd`. */
export function checkOutRelease(release: string, cwd: string): void {
  if (spawnSync('git', ['cat-file', '-e', `${release}^{commit}`], { cwd: ROOT }).status !== 0) {
    const remedy = 'Run `git fetch --unshallow` in a shallow clone, or set `fetch-depth: 0` in a workflow'
    throw new Error(
      `the release ${release} is built from the git history, and this checkout lacks that commit. ${remedy}`,
    )
  }
  execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), release], { cwd: ROOT })
  execFileSync('tar', ['-xf', 'source.tar'], { cwd })
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction')
}
