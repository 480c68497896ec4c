import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { FROM_SOURCES } from '../../support/entry-files.ts'
import { register } from './tests.ts'

const FOR_VITEST = fileURLToPath(new URL('./vitest.ts', import.meta.url))
const FOR_NODE = fileURLToPath(new URL('./node-test.ts', import.meta.url))
const NO_RUNNER = fileURLToPath(new URL('./no-runner.ts', import.meta.url))
const VITEST = `import { startVitest } from 'vitest/node'
  const options = { config: false, watch: false, testTimeout: 0, include: [${JSON.stringify(FOR_VITEST)}], reporters: ['tap-flat'] }
  await startVitest('test', [], options, { resolve: { tsconfigPaths: true } })`

function node(...args: string[]) {
  const cwd = fileURLToPath(new URL('../../..', import.meta.url))
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8', timeout: 100_000 })
}

describe('a marble test without await', () => {
  it.each([
    ['Vitest', ['--input-type=module', '--eval', VITEST]],
    ['node:test', [FROM_SOURCES, '--test', '--test-reporter=tap', FOR_NODE]],
  ])('fails its own test and no other under %s', (_runner, args) => {
    const expected: string[] = []
    register((title) => expected.push(`${title.startsWith('passes') ? 'ok' : 'not ok'} ${title}`))

    const { stdout, stderr, status } = node(...args)

    const results = [...stdout.matchAll(/^(ok|not ok) \d+ - (?:.* > )?(.*?)(?: # time.*)?$/gm)]
    expect(results.map(([, result, title]) => `${result} ${title}`)).toEqual(expected)
    expect(stdout).toContain('marbles differ')
    expect(stdout + stderr).not.toMatch(/unhandled/i)
    expect(status).toBe(1)
  })

  it('ends a program that has no test runner with its error', () => {
    const { stderr, status } = node(FROM_SOURCES, NO_RUNNER)
    expect(stderr).toContain('marbles differ')
    expect(status).toBe(1)
  })
})
