/**
 * `npm run earlier-tests -- RELEASE` runs the release's own tests of public behaviour, and its type tests, against today's code.
 *
 *   workspace.ts     puts the tests of the release and today's code into one folder
 *   differences.ts   the tests that are left out, and why
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { Argument, Command } from 'commander'
import type { JsonTestResults } from 'vitest/reporters'
import { ROOT } from '../live/build-release.js'
import { WITH_CLOSURES } from '../versions.js'
import { DIFFERENCES } from './differences.js'
import { makeWorkspace, publicTestsIn } from './workspace.js'

const command = new Command('npm run earlier-tests --')
  .description("Runs the quick tests and the type tests of a release against today's code.")
  .addArgument(new Argument('<release>', 'its commit').choices(WITH_CLOSURES))
  .argument('[paths...]', 'only the files that begin with one of these paths, such as test/workflow')
  .option('--title <pattern>', 'only the tests whose titles match, also listed ones')
  .option('--timeout <ms>', 'when a test counts as hung', '30000')
  .parse()
const [release, paths] = command.processedArgs as [string, string[]]
const { title, timeout } = command.opts<{ title?: string; timeout: string }>()

const listed = DIFFERENCES.flatMap(({ tests }) => tests[release] ?? [])
/** A listed test does not run. It may hang, and its virtual time would then run on in the later tests. */
const unlisted = `^(?!.*(?:${listed.map((part) => part.replace(/[^\w ]/g, '\\$&')).join('|') || '$.'}))`

function checkUpgradingPage(): void {
  const page = readFileSync(join(ROOT, 'docs/manual/upgrading.md'), 'utf8').replace(/\s+/g, ' ')
  for (const { line, reason } of DIFFERENCES)
    if (!page.includes(line)) throw new Error(`the upgrading page lacks "${line}". ${reason}`)
}

function runTests(cwd: string): JsonTestResults {
  const files = publicTestsIn(cwd).filter((file) => paths.length === 0 || paths.some((path) => file.startsWith(path)))
  if (files.length === 0) throw new Error(`${release} has no test of public behaviour in ${paths.join(', ')}`)
  const report = join(cwd, 'report.json')
  const output = ['--reporter=dot', '--reporter=json', `--outputFile.json=${report}`]
  const flags = [...output, `--testTimeout=${timeout}`, `--testNamePattern=${title ?? unlisted}`]
  console.log(`Running ${files.length} files of ${release}`)
  spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...flags, ...files], { cwd, stdio: 'inherit' })
  return JSON.parse(readFileSync(report, 'utf8'))
}

/** A file that cannot be loaded has no failed test. A test stays pending if its process dies. */
function failuresIn({ testResults }: JsonTestResults, cwd: string): string[] {
  return testResults.flatMap(({ name, status, assertionResults }) => {
    const file = relative(cwd, name)
    const failed = assertionResults.filter((test) => test.status === 'failed' || test.status === 'pending')
    if (status === 'failed' && failed.length === 0) return [file]
    return failed.map(({ fullName }) => `${file}: ${fullName.trim()}`)
  })
}

const cwd = mkdtempSync(join(tmpdir(), 'millrace-earlier-'))
try {
  makeWorkspace(release, cwd)
  const results = runTests(cwd)
  const breaks = failuresIn(results, cwd)
  for (const name of breaks) console.log(`BREAK ${name}`)
  console.log(`${results.numPassedTests} passed, ${breaks.length} broke`)
  checkUpgradingPage()
  if (!results.success || breaks.length > 0 || results.numPassedTests === 0) process.exitCode = 1
} finally {
  rmSync(cwd, { recursive: true, force: true })
}
