/** Most users have no better-sqlite3, while the other tests of SQLite take it. */
import { expect, it } from 'vitest'
import { ROOT, run } from '../../support/package/run.ts'

const TESTS = ['test/sources/conformance/sqlite', 'test/sources/sqlite']

it('the short tests of SQLite pass on node:sqlite', async () => {
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project=short', '--maxWorkers=1', '--reporter=verbose']
  // Without addons, the binary of better-sqlite3 does not load.
  const output = await run(ROOT, ['node', ...vitest, '--execArgv=--no-addons', ...TESTS], { env: { NO_COLOR: '1' } })
  expect(output).toMatch(/✓ .* sqlite \(node:sqlite\)/)
  expect(output).not.toMatch(/✓ .* > sqlite > /)
})
