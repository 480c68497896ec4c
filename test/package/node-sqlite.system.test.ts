import { expect, inject, it } from 'vitest'
import { IS_WHOLE } from '../support/whole.js'
import { ROOT, run } from './run.js'

it('passes the conformance suite on node:sqlite', async () => {
  const vitest = ['node', 'node_modules/vitest/vitest.mjs', 'run', '--project=conformance']
  const scenarios = ['test/sources/sqlite.test.ts', '--testNamePattern=\\(node:sqlite\\)']
  const report = await run(ROOT, [...vitest, ...scenarios], { node: inject('nodes')[24] })
  // A pattern that matches nothing would pass too.
  expect(Number(/^(\d+) passed, 0 failed/m.exec(report)?.[1])).toBeGreaterThan(IS_WHOLE ? 500 : 33)
})
