import { execFileSync, spawnSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/** Builds a commit of this repository in the empty folder `cwd`, with today's packages. The build is in its `dist`. */
export function buildRelease(release: string, cwd: string): void {
  checkOutRelease(release, cwd)
  execFileSync('npm', ['run', '--silent', 'build'], { cwd, stdio: 'inherit' })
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
