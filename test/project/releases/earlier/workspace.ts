/** The tests of a release, on top of today's code. */
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { checkOutRelease, ROOT } from '../../../support/releases/live/build-release.js'

/** The conformance suite lies in `src`, but it is a test of the release too. */
const SUITE = join('src', 'testing', 'conformance')
const QUICK_TEST = /(?<!\.system|\.timed|\.release)\.test(-d)?\.ts$/
/** These folders test the repository, its tools, its page and its exact costs. Before 0.14.0 they lie directly in `test`. */
const NOT_THE_LIBRARY = /^test\/(project\/|search\/)?(house|package|releases|simulation|demo|page|budget)\//
/** An import of a value from `src`, other than an entry point or a helper of the conformance suite. */
const INNER_IMPORT = /^import (?!type )[^']*'(\.\.\/)+src\/(?!index\.js|testing\/conformance\/)/m

/** Fills the empty folder `cwd`. A file that `src` has lost since the release stays, because a helper of a test may import it. */
export function makeWorkspace(release: string, cwd: string): void {
  checkOutRelease(release, cwd)
  const isCode = (path: string) => !path.startsWith(join(ROOT, SUITE))
  cpSync(join(ROOT, 'src'), join(cwd, 'src'), { recursive: true, filter: isCode })
  // Today's other suites may import a helper that the release lacks.
  cpSync(join(ROOT, SUITE), join(cwd, SUITE), { recursive: true, force: false })
  cpSync(join(ROOT, 'package.json'), join(cwd, 'package.json'))
}

/** The quick tests and the type tests that reach the library only through its entry points. */
export function publicTestsIn(cwd: string): string[] {
  return readdirSync(join(cwd, 'test'), { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path.replaceAll(sep, '/')}`)
    .filter((file) => QUICK_TEST.test(file) && !NOT_THE_LIBRARY.test(file))
    .filter((file) => !INNER_IMPORT.test(readFileSync(join(cwd, file), 'utf8')))
}
