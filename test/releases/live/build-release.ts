import { execFileSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/** Builds a commit of this repository in the empty folder `cwd`, with today's packages. The build is in its `dist`. */
export function buildRelease(release: string, cwd: string): void {
  execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), release], { cwd: ROOT })
  execFileSync('tar', ['-xf', 'source.tar'], { cwd })
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction')
  execFileSync('npm', ['run', '--silent', 'build'], { cwd, stdio: 'inherit' })
}
