/**
 * The files and the terminal sessions of the guide.
 *
 * A `ts` block is a file, and its first line has the name. A `console` block has commands with their output. A line `^C` there
 * interrupts the command when the lines above have come, so no test waits for a time.
 */
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { onTestFinished } from 'vitest'
import { STEADY } from '../../support/child.ts'
import { blocksOf } from '../../support/examples/document-code.ts'

interface Command {
  readonly file: URL
  readonly output: string
}

export const CTRL_C = '^C\n'
const VITEST = fileURLToPath(new URL('../../../node_modules/vitest/vitest.mjs', import.meta.url))

/** Writes the files of a page into the folder. Returns the commands of the page. */
export function writeLesson(page: string, folder: string): Command[] {
  const text = readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8')
  for (const code of blocksOf(text, 'ts')) {
    const [, name] = /^\/\/ (\S+\.ts)\n/.exec(code) ?? []
    if (name === undefined) throw new Error(`${page} has a ts block without a file name`)
    // The reader keeps all files in one folder too, so no name may repeat.
    writeFileSync(join(folder, name), code, { flag: 'wx' })
  }
  const [, ...commands] = blocksOf(text, 'console').join('').split(/^\$ /m)
  return commands.map((command) => {
    const [, name, output = ''] = /^(?:node|npx vitest run) (\S+)\n(.*)$/s.exec(command) ?? []
    if (name === undefined) throw new Error(`${page} has a command that the test cannot run: ${command}`)
    return { file: pathToFileURL(join(folder, name)), output }
  })
}

/** Runs a program, and presses Ctrl-C where the expected output says so. Fulfils with the text of the terminal. */
export async function transcriptOf(program: string, expected: string, cwd: string): Promise<string> {
  const running = promisify(execFile)(process.execPath, [STEADY, program], { cwd })
  onTestFinished(() => void running.child.kill('SIGKILL'))
  const linesBeforeCtrlC = expected.split(/^/m).indexOf(CTRL_C)
  let transcript = ''
  running.child.stdout?.on('data', (text) => {
    transcript += text
    const lines = transcript.split('\n').length - 1
    if (linesBeforeCtrlC === -1 || lines < linesBeforeCtrlC || running.child.killed) return
    transcript += CTRL_C
    running.child.kill('SIGINT')
  })
  await running.catch((error) => (transcript += error.message))
  return transcript
}

/** Runs a bundled test in Vitest. Fulfils with the line of that file, without its duration. Rejects if a test fails. */
export async function vitestLineOf(bundle: string, cwd: string): Promise<string> {
  const name = `${basename(bundle, '.mjs').replace(/\.test$/, '')}.test.ts`
  writeFileSync(join(cwd, name), `import ${JSON.stringify(bundle)}`)
  const args = [VITEST, 'run', name, '--reporter=default', '--no-color', '--no-cache', '--testTimeout=0']
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd })
  return `${/^ ✓ .*\)/m.exec(stdout)?.[0]}\n`
}
