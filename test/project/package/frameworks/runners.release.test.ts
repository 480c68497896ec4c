/** Runs the tests of the guide, and marble tests without `await`, in the runners other than Vitest. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { beforeAll, describe, expect, inject, it } from 'vitest'
import { blocksOf } from '../../../support/examples/document-code.ts'
import { ROOT } from '../../../support/package/run.ts'
import { HANG_MS } from '../../../support/real-time.ts'
import { Project } from '../project.ts'

const read = (path: string) => readFileSync(join(ROOT, path), 'utf8')
const GUIDE = blocksOf(read('docs/guide/8-tests.md'), 'ts').map((code) => ({ file: code.split(/\s/)[1] ?? '', code }))
const UNAWAITED = read('test/testing/unawaited/tests.ts')

const JEST = ['node_modules/.bin/jest', '--json', `--testTimeout=${HANG_MS}`]
const MOCHA = ['node_modules/.bin/mocha', '--reporter=json', `--timeout=${HANG_MS}`]

interface Results {
  readonly titles: string[]
  readonly failed: string[]
}

type Titled = { title: string; status?: string }
const titlesOf = (tests: Titled[]): string[] => tests.map(({ title }) => title)

function ofJest(output: string): Results {
  const files: { assertionResults: Titled[] }[] = JSON.parse(output).testResults
  const tests = files.flatMap(({ assertionResults }) => assertionResults)
  return { titles: titlesOf(tests), failed: titlesOf(tests.filter(({ status }) => status !== 'passed')) }
}

function ofMocha(output: string): Results {
  const { tests, failures } = JSON.parse(output)
  return { titles: titlesOf(tests), failed: titlesOf(failures) }
}

function ofTap(output: string): Results {
  const titlesAfter = (start: string) => output.match(new RegExp(`(?<=^${start} \\d+ - ).*`, 'gm')) ?? []
  return { titles: [...titlesAfter('(not )?ok')], failed: [...titlesAfter('not ok')] }
}

const project = new Project()

beforeAll(async () => {
  await project.install('--ignore-scripts', inject('tarball'), 'rxjs', 'jest@30', 'expect@30', 'mocha@11')
  for (const { file, code } of GUIDE) project.write(file, code)
  project.write('tests.ts', UNAWAITED)
  project.write('unawaited.ts', "import { test } from 'vitest'; import { register } from './tests.js'; register(test)")
  // Jest starts workers only for several files.
  project.write('other.ts', "import { test } from 'vitest'; test('passes: another file', () => {})")
})

describe.each([
  ['the workers of Jest', [...JEST, '--maxWorkers=2', '--no-cache'], 'globalThis.test', ofJest],
  ['Jest with --forceExit', [...JEST, '--runInBand', '--forceExit'], 'globalThis.test', ofJest],
  ['Mocha', MOCHA, 'globalThis.it', ofMocha],
  ['Mocha with --exit and its style TDD', [...MOCHA, '--exit', '--ui=tdd'], 'globalThis.test', ofMocha],
  ['node:test', ['--test', '--test-reporter=tap'], "require('node:test').test", ofTap],
])('in %s', (_, command, test, resultsOf) => {
  /** Runs files whose import of Vitest gets the functions of this runner. */
  function play(files: string[]) {
    project.write('runner.js', `exports.test = ${test}; exports.expect = require('expect').expect`)
    buildSync({
      absWorkingDir: project.folder,
      entryPoints: files,
      outdir: '__tests__',
      bundle: true,
      platform: 'node',
      packages: 'external',
      alias: { vitest: './runner.js' },
    })
    const built = files.map((file) => `__tests__/${file.replace(/ts$/, 'js')}`)
    const { stdout, status } = spawnSync(process.execPath, [...command, ...built], {
      cwd: project.folder,
      encoding: 'utf8',
    })
    return { ...resultsOf(stdout), stdout, status }
  }

  it('the tests of the guide pass', () => {
    const tests = GUIDE.filter(({ file }) => file.endsWith('.test.ts'))
    const { titles, failed, status } = play(tests.map(({ file }) => file))
    expect({ failed, status }).toEqual({ failed: [], status: 0 })
    expect(titles).toHaveLength(tests.flatMap(({ code }) => code.match(/^test\(/gm) ?? []).length)
  })

  it('a marble test without await fails its own test and no other', () => {
    const { titles, failed, stdout, status } = play(['unawaited.ts', 'other.ts'])
    expect(failed).toEqual(UNAWAITED.match(/fails: [^']+/g))
    expect(titles).toEqual(expect.arrayContaining(UNAWAITED.match(/passes: [^']+/g) ?? []))
    expect(stdout).toContain('marbles differ')
    expect(status).not.toBe(0)
  })
})
