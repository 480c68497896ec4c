/**
 * The promise that a program which follows the docs of the last release keeps working.
 *
 * The release comes from git, and gets today's `src` and `conformance`. Its own tests then run its samples and examples, so neither
 * depends on what today's docs show. `-t documents` runs one kind of samples.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, it } from 'vitest'
import tsconfig from '../../../../tsconfig.json' with { type: 'json' }
import { ProcessGroup } from '../../../support/process-group.real-time.ts'
import { checkOutRelease, ROOT } from '../../../support/releases/live/build-release.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { EXCEPTIONS } from './exceptions.ts'

/** The tests of the release that run its samples. Those that compare a sample with another library are left out. */
const TESTS = {
  documents: 'project/examples/documents.long',
  readme: 'project/examples/readme-samples.long',
  production: 'project/examples/readme.gate',
  'production-days': 'project/examples/readme.long',
  'readme-sentences': 'project/examples/readme-sentences.long',
  'guide-worker': 'project/examples/guide-worker.long',
  recipes: 'project/examples/recipes/recipes.gate',
  cancels: 'project/examples/recipes/cancels.long',
  services: 'project/examples/recipes/services.gate',
  'progress-bar': 'project/examples/progress-bar.long',
  'broker-pages': 'broker/pages.long',
  numbered: 'project/examples/examples.long',
  agent: 'project/examples/agent.long',
  'bad-day': 'project/examples/bad-day.long',
  'broker-examples': 'broker/examples.long',
  chat: 'project/examples/chat.long',
  'fan-out': 'project/examples/fan-out.long',
  import: 'project/examples/import.long',
  'import-files': 'project/examples/import',
  ingest: 'project/examples/ingest/ingest.long',
  jobs: 'project/examples/jobs.long',
  'job-recipes': 'project/examples/job-recipes.long',
  python: 'http/other-languages.long',
  threads: 'project/examples/threads.long',
  webhooks: 'project/examples/webhooks.long',
}
const RUNNER = fileURLToPath(new URL('children/run-tests.mjs', import.meta.url))
/** A sample that hangs takes the whole timeout of its own test. */
const timeout = 1_800_000

const cwd = mkdtempSync(join(tmpdir(), 'millrace-samples-'))
afterAll(() => rmSync(cwd, { recursive: true, force: true }))
checkOutRelease(NEWEST, cwd)
// A file that `src` has lost stays, because a helper of the tests may import it.
for (const path of ['src', 'conformance', 'package.json', 'test/support/compiled-sources.ts'])
  cpSync(join(ROOT, path), join(cwd, path), { recursive: true })
// A user's program may have syntax that Node cannot strip.
const compilerOptions = { ...tsconfig.compilerOptions, erasableSyntaxOnly: false }
writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify({ ...tsconfig, compilerOptions }))
mkdirSync(join(cwd, '.cache'))
for (const path of ['.cache/servers', 'test/support/clients/node_modules'])
  symlinkSync(join(ROOT, path), join(cwd, path))

function expectOnlyExceptions(name: string, breaks: readonly string[], output: string): void {
  const parts = EXCEPTIONS.filter(([samples]) => samples === name).map(([, part]) => part)
  const unexpected = breaks.filter((each) => !parts.some((part) => each.includes(part)))
  const needless = parts.filter((part) => !breaks.some((each) => each.includes(part)))
  expect({ unexpected, needless }, output).toEqual({ unexpected: [], needless: [] })
}

it.for(Object.entries(TESTS))(
  '%s: the samples work, but for the exceptions',
  { timeout },
  async ([name, file], test) => {
    const report = join(cwd, `${name}.json`)
    const env = { ...process.env, MILLRACE_OLD_SAMPLES: '1' }
    const tests = new ProcessGroup(test, [process.execPath, RUNNER, `test/${file}.test.ts`, report], { cwd, env })
    expect(await tests.ended, tests.output).toBe(0)

    const { breaks, errors, passed } = JSON.parse(readFileSync(report, 'utf8'))
    expect(errors, tests.output).toEqual([])
    expectOnlyExceptions(name, breaks, tests.output)
    expect(passed + breaks.length, tests.output).toBeGreaterThan(0)
  },
)

it('types: the examples compile, but for the exceptions', async (test) => {
  const settings = { extends: './tsconfig.json', include: ['examples'] }
  writeFileSync(join(cwd, 'tsconfig.examples.json'), JSON.stringify(settings))
  const command = [process.execPath, 'node_modules/typescript/bin/tsc', '-p', 'tsconfig.examples.json']
  const compiler = new ProcessGroup(test, command, { cwd })
  await compiler.ended
  expectOnlyExceptions('types', compiler.output.match(/^\S.*/gm) ?? [], compiler.output)
})

it('each exception names its samples, and an upgrade step of the changelog', () => {
  const [, newest = ''] = readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8').split(/^## /m)
  const steps = newest.split(/^### /m).find((section) => section.startsWith('Upgrade steps')) ?? ''
  for (const [samples, , step] of EXCEPTIONS) {
    expect([...Object.keys(TESTS), 'types']).toContain(samples)
    expect(step).not.toBe('')
    expect(steps.replace(/\s+/g, ' ')).toContain(step)
  }
})
