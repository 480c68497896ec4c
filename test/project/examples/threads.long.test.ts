import { execFile } from 'node:child_process'
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { expectation } from '../../support/examples/expectation.ts'

const FIRST_TIME_LIMIT = `--import=${new URL('children/first-time-limit.js', import.meta.url)}`
const source = new URL('../../../examples/threads/main.ts', import.meta.url)
const program = await bundled(source)
copyFileSync(new URL('thread.mjs', source), join(program, '../thread.mjs'))

it('a worker with threads outlives an endless loop, a crash and a full heap', async () => {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [STEADY, FIRST_TIME_LIMIT, program])
  expect(stdout + stderr).toBe(expectation(readFileSync(source, 'utf8')))
})
