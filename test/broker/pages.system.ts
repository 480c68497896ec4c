/** Compiles and runs the programs of a page that need the client of a broker. */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type Program, writePrograms } from '../examples/document-code.js'

const COMPILER = fileURLToPath(new URL('../../node_modules/typescript/bin/tsc', import.meta.url))

/**
 * Runs the programs in their order. A program that listens for SIGTERM gets that signal when it has printed all that it says.
 *
 * @param prepare Makes the queues that a program needs, and returns its environment.
 */
export function runsPage(page: string, prepare: (program: Program) => Promise<Record<string, string>>): void {
  const { folder, programs } = writePrograms([page], { withBrokers: true })

  describe(`the programs of ${page}`, () => {
    it('compile', async () => {
      expect(programs).not.toEqual([])
      const compiling = promisify(execFile)(process.execPath, [COMPILER, '-p', folder])
      expect((await compiling.catch((error) => ({ stdout: `${error}${error.stdout}` }))).stdout).toBe('')
    })

    it.each(programs)('$name prints what it says', async (program) => {
      const { file, code, output } = program
      const env = { PATH: process.env['PATH'], ...(await prepare(program)) }
      const running = promisify(execFile)(process.execPath, ['--import=tsx', fileURLToPath(file)], { cwd: folder, env })
      onTestFinished(() => void running.child.kill('SIGKILL'))
      let printed = ''
      running.child.stdout?.on('data', (text) => {
        printed += text
        if (code.includes('SIGTERM') && printed.length >= output.length) running.child.kill('SIGTERM')
      })
      expect((await running).stdout).toBe(output)
    })
  })
}
