/** Runs the command in a process of its own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import { bundled } from '../bundled.ts'
import { STEADY } from '../child.ts'

interface Ended {
  readonly code: number | NodeJS.Signals | null
  readonly out: string
  readonly err: string
}

export function start(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  // Passes no other variables on. `CI`, `NO_COLOR` and `FORCE_COLOR` of the test run would decide on the colours.
  const child = spawn(command, args, { env: { PATH: process.env['PATH'], NODE_OPTIONS: STEADY, ...env } })
  onTestFinished(() => void child.kill('SIGKILL'))
  const printed = { out: '', err: '' }
  child.stdout.on('data', (chunk) => (printed.out += chunk))
  child.stderr.on('data', (chunk) => (printed.err += chunk))
  const ended = once(child, 'close').then(([code, signal]): Ended => ({ ...printed, code: signal ?? code }))
  return { child, ended }
}

/** The program and the arguments that run a command under `script`. The one of util-linux takes a line, and BSD's takes words. */
function inTerminal(words: readonly string[]): [string, string[]] {
  const line = words.map((word) => `'${word}'`).join(' ')
  if (process.platform === 'linux') return ['script', ['--quiet', '--command', line, '/dev/null']]
  // Node gives a child a socket as its input, which BSD's `script` refuses. `cat` makes a pipe of it.
  return ['bash', ['--norc', '-c', 'exec script -q /dev/null "$@" < <(cat)', 'bash', ...words]]
}

export async function bundleCommand() {
  const program = await bundled(new URL('../../../src/cli/main.ts', import.meta.url))

  function millrace(...args: readonly string[]): Promise<Ended> {
    return start(process.execPath, [program, ...args]).ended
  }

  /** Prints what the command prints at a terminal. The person there types `answer`, after `meanwhile`. */
  async function atTerminal(
    args: readonly string[],
    { answer = '', env = {}, meanwhile = async () => {} } = {},
  ): Promise<string> {
    const { child, ended } = start(...inTerminal([process.execPath, program, ...args]), {
      TERM: 'xterm-256color',
      ...env,
    })
    child.stdout.on(
      'data',
      (chunk) => String(chunk).includes('[y/N]') && meanwhile().then(() => child.stdin.write(answer)),
    )
    return (await ended).out
  }

  return { program, millrace, atTerminal }
}
