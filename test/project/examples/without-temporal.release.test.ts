/** Some builds of Node 26 have no `Temporal`, such as that of conda-forge. The README's samples and all times must work there too. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isMissing, NODE_WITHOUT_TEMPORAL } from '../../../scripts/programs.js'
import { bundled } from '../../support/bundled.ts'
import { bundleCommand } from '../../support/cli/running.ts'
import { run } from '../../support/package/run.ts'
import { playsReadme } from './readme-samples.real-time.ts'

const folder = mkdtempSync(join(tmpdir(), 'without-temporal-'))
const node = (...args: string[]) => run(folder, [NODE_WITHOUT_TEMPORAL.binary, ...args])

if (isMissing(NODE_WITHOUT_TEMPORAL)) it.skip('the Node of conda-forge is not installed', () => {})
else {
  it('this build is a Node 26 without Temporal', async () => {
    expect(await node('--print', '[process.version, typeof Temporal].join()')).toMatch(/^v26\..*,undefined\n$/)
  })

  describe('a time as a string', () => {
    it('works for a message, a sleep, a schedule and under marbles', async () => {
      const output = await node(await bundled(new URL('children/string-times.ts', import.meta.url)))
      const at = '2100-03-01T09:00:00.000Z'
      expect(JSON.parse(output)).toEqual({ runAt: at, startAt: at, sleepUntil: at })
    })

    it('works in the CLI', async () => {
      const { program } = await bundleCommand()
      await node(program, 'enqueue', 'sqlite:jobs.db', 'jobs', '1', '--create', '--run-at', '2100-03-01 10:00 +0100')
      expect(JSON.parse(await node(program, 'status', 'sqlite:jobs.db', '--json'))).toMatchObject([{ delayed: 1 }])
    })
  })

  await playsReadme(NODE_WITHOUT_TEMPORAL.binary)
}
