/**
 * `npm run earlier-tests -- RELEASE` runs the release's own tests of public behaviour, and its type tests, against today's code.
 *
 *   workspace.ts     puts the tests of the release and today's code into one folder
 *   reporter.ts      ends a run at a test that hangs. A new run then takes the other tests
 *   differences.ts   the tests that are left out, and why
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { Argument, Command } from 'commander'
import { ETCD, isMissing, POSTGRES, pathOf, REDIS } from '../../../../scripts/programs.js'
import { ROOT } from '../../../support/releases/live/build-release.js'
import { WITH_CLOSURES } from '../../../support/releases/versions.js'
import { DIFFERENCES } from './differences.js'
import { REPORT_FILE, type Report } from './reporter.js'
import { makeWorkspace, publicTestsIn } from './workspace.js'

const command = new Command('npm run earlier-tests --')
  .description("Runs the quick tests and the type tests of a release against today's code.")
  .addArgument(new Argument('<release>', 'its commit').choices(WITH_CLOSURES))
  .argument('[paths...]', 'only the files that begin with one of these paths, such as test/workflow')
  .option('--title <pattern>', 'only the tests whose titles match, also listed ones')
  .option('--timeout <ms>', 'when a test counts as hung', '120000')
  .parse()
const [release, paths] = command.processedArgs as [string, string[]]
const { title, timeout } = command.opts<{ title?: string; timeout: string }>()

const listed = DIFFERENCES.flatMap(({ tests }) => tests[release] ?? [])

function checkUpgradingPages(): void {
  const pages = ['upgrading', 'upgrading-older'].map((name) => readFileSync(join(ROOT, `docs/manual/${name}.md`)))
  const text = pages.join(' ').replace(/\s+/g, ' ')
  for (const { line, reason } of DIFFERENCES)
    if (!text.includes(line)) throw new Error(`the upgrading pages lack "${line}". ${reason}`)
}

/** Matches the wanted titles, except those that contain one of the `parts`. */
function patternWithout(parts: readonly string[]): string {
  const patterns = parts.map((part) => part.replace(/[^\w >]/g, '\\$&').replaceAll(' > ', ' (?:> )?'))
  return `^${patterns.map((each) => `(?!.*${each})`).join('')}.*(?:${title ?? ''})`
}

function runVitest(cwd: string, files: readonly string[], leftOut: readonly string[]): Report {
  const reporters = ['--reporter=dot', `--reporter=${join(ROOT, 'test/project/releases/earlier/reporter.ts')}`]
  const flags = [...reporters, `--testTimeout=${timeout}`, `--testNamePattern=${patternWithout(leftOut)}`]
  console.log(`Running ${files.length} files of ${release}`)
  rmSync(join(cwd, REPORT_FILE), { force: true })
  spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...flags, ...files], { cwd, stdio: 'inherit' })
  return JSON.parse(readFileSync(join(cwd, REPORT_FILE), 'utf8'))
}

function runTests(cwd: string): { readonly passed: number; readonly breaks: readonly string[] } {
  let left = publicTestsIn(cwd).filter((file) => paths.length === 0 || paths.some((path) => file.startsWith(path)))
  if (left.length === 0) throw new Error(`${release} has no test of public behaviour in ${paths.join(', ')}`)
  const leftOut = title === undefined ? [...listed] : []
  const breaks: string[] = []
  let passed = 0
  for (;;) {
    const { files, failures, errors, hasHung } = runVitest(cwd, left, leftOut)
    passed += files.reduce((sum, each) => sum + each.passed, 0)
    breaks.push(...failures.map((test) => `${test.file}: ${test.title}`))
    breaks.push(...errors.filter((error) => !listed.some((part) => error.includes(part))))
    breaks.push(...files.flatMap(({ file, error }) => (error === undefined ? [] : `${file}: ${error}`)))
    leftOut.push(...failures.map((test) => test.title))
    left = left.filter((file) => !files.some((each) => each.file === file))
    if (!hasHung) return { passed, breaks: [...breaks, ...left.map((file) => `${file} has not run to its end`)] }
  }
}

// The tests of a release do not look for the servers that the set-up has unpacked.
for (const server of [REDIS, ETCD, POSTGRES])
  if (!isMissing(server)) process.env['PATH'] += `${delimiter}${dirname(pathOf(server))}`

const cwd = mkdtempSync(join(tmpdir(), 'millrace-earlier-'))
try {
  makeWorkspace(release, cwd)
  const { passed, breaks } = runTests(cwd)
  for (const name of breaks) console.log(`BREAK ${name}`)
  console.log(`${passed} passed, ${breaks.length} broke`)
  checkUpgradingPages()
  if (breaks.length > 0 || passed === 0) process.exitCode = 1
} finally {
  rmSync(cwd, { recursive: true, force: true })
}
