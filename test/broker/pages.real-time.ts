/** Runs the programs of a page that need the client of a broker. `pages.long.test.ts` compiles them. */
import { execFile } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundle } from '../support/bundle.ts'
import { STEADY } from '../support/child.ts'
import { type Program, writePrograms } from '../support/examples/document-code.ts'

/**
 * Runs the programs in their order. A program that listens for SIGTERM gets that signal when it has printed all that it says.
 *
 * @param prepare Makes the queues that a program needs, and returns its environment.
 */
export function runsPage(page: string, prepare: (program: Program) => Promise<Record<string, string>>): void {
  const { folder, programs } = writePrograms([page], { withBrokers: true })

  describe(`the programs of ${page}`, () => {
    beforeAll(async () => {
      const bundled = await bundle(programs.map(({ file }) => file))
      // Only beside their sources do the bundles find the clients.
      cpSync(bundled.folder, folder, { recursive: true })
      rmSync(bundled.folder, { recursive: true })
    })

    it.each(programs)('$name prints what it says', async (program) => {
      const { name, code, output } = program
      const env = { PATH: process.env['PATH'], ...(await prepare(program)) }
      const running = promisify(execFile)(process.execPath, [STEADY, `${name}.mjs`], { cwd: folder, env })
      onTestFinished(() => void running.child.kill('SIGKILL'))
      let printed = ''
      running.child.stdout?.on('data', (text) => {
        printed += text
        if (code.includes('runWorker') && printed.length >= output.length) running.child.kill('SIGTERM')
      })
      expect((await running).stdout).toBe(output)
    })
  })
}
