/** From Node 22.13 on, most users have `node:sqlite` and no better-sqlite3. Where `npm test` runs on Node 20, it never meets that. */
import { expect, inject, it } from 'vitest'
import { ROOT, run } from '../../support/package/run.js'

const TESTS = ['test/sources/conformance/sqlite', 'test/sources/sqlite']

// The checkout's better-sqlite3 is built for another Node, so it does not load.
it('the quick tests of SQLite pass on Node 24', async () => {
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project=short', '--maxWorkers=1', '--reporter=verbose']
  const output = await run(ROOT, ['node', ...vitest, ...TESTS], { node: inject('nodes')[24], env: { NO_COLOR: '1' } })
  expect(output).toMatch(/✓ .* sqlite \(node:sqlite\)/)
})
