import { expect, inject, it } from 'vitest'
import { ROOT, run } from './run.js'

it('passes the whole conformance suite on node:sqlite', async () => {
  const vitest = ['node', 'node_modules/vitest/vitest.mjs', 'run', '--project=conformance']
  const scenarios = ['test/sources/sqlite.test.ts', '--testNamePattern=\\(node:sqlite\\)']
  const report = await run(ROOT, [...vitest, ...scenarios], { node: inject('nodes')[24], env: { MILLRACE_WHOLE: '1' } })
  // A pattern that matches nothing would pass too.
  expect(Number(/^(\d+) passed, 0 failed/m.exec(report)?.[1])).toBeGreaterThan(500)
})
