/** Starts servers that end with this process, even when it is killed. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import type { Readable, Writable } from 'node:stream'
import { block } from '../real-time.ts'
import { tick } from '../wait.ts'

/**
 * A shell between this process and the server. It reads from a pipe of this process. When this process ends, even by
 * SIGKILL, the kernel closes the pipe, and the shell kills the server. The server is a child of the shell, so no other
 * process can have its pid. The shell then writes to /dev/null, because a write to the closed output would end it.
 */
const GUARD = `
orphaned=
data=$1
shift
exec 4<&0
"$@" </dev/null 3>&- 4<&- &
server=$!
trap 'orphaned=yes; exec >/dev/null 2>&1; kill -KILL $server' TERM
{ read -r _ <&4; kill -TERM $$; } 3>&- &
guard=$!
echo $server >&3
exec 3>&-
wait $server
code=$?
# 141 is SIGPIPE: the server wrote to the closed output before the shell killed it.
[ $code -eq 141 ] && orphaned=yes
if [ -n "$orphaned" ]; then
  wait $server
  # A child of the server that writes a snapshot outlives it for a moment.
  if [ -n "$data" ]; then for try in $(seq 50); do rm -rf "$data" && break; sleep 0.1; done; fi
fi
kill $guard
exit $code
`

/** Only the last characters of the server's output are kept. */
const OUTPUT_LENGTH = 10_000

/** The pipes of the shells whose servers run. */
const pipes = new Set<Writable>()

// When the test runner is killed, its workers would run their tests to the end. Their servers end at once instead.
process.once('disconnect', () => {
  for (const pipe of pipes) pipe.destroy()
})

/** A server in a process of its own. */
export interface GuardedProcess {
  /** The id of the server, not of the shell. */
  readonly pid: number
  /** Undefined while the server runs. */
  readonly exitCode: number | undefined
  /** Fulfils when the server is gone. */
  readonly exited: Promise<void>
  /** The end of what it wrote to stdout and stderr, for messages. */
  output(): string
  /** Does nothing when the server is gone. */
  signal(signal: NodeJS.Signals): void
  /** Blocks the event loop until the server is gone, and so has closed its connections. Kill it first. */
  blockUntilGone(): void
}

/**
 * Starts a program that is killed when this process ends. Fulfils when it runs, which says nothing about readiness.
 *
 * @param throwaway A folder to remove when this process ends before the server does.
 */
export async function spawnGuarded(
  command: string,
  args: readonly string[],
  throwaway?: string,
): Promise<GuardedProcess> {
  const shell = spawn('sh', ['-c', GUARD, 'guard', throwaway ?? '', command, ...args], {
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    // Ctrl-C of a terminal goes to whole groups; the shell has to outlive the tests to end the server in order.
    detached: true,
  })
  pipes.add(shell.stdin)
  let output = ''
  const keep = (chunk: Buffer) => {
    output = `${output}${chunk}`.slice(-OUTPUT_LENGTH)
  }
  shell.stdout?.on('data', keep)
  shell.stderr?.on('data', keep)
  let exitCode: number | undefined
  const exited = once(shell, 'exit').then(async ([code]) => {
    pipes.delete(shell.stdin)
    // The last output is in the pipe, but this process may not have read it yet.
    await tick()
    exitCode = code ?? 1
  })
  const pid = await pidFrom(shell)
  return {
    pid,
    exited,
    get exitCode() {
      return exitCode
    },
    output: () => output,
    signal: (signal) => {
      if (exitCode === undefined) signalTo(pid, signal)
    },
    blockUntilGone: () => {
      while (exitCode === undefined && exists(pid)) block(1)
    },
  }
}

async function pidFrom(shell: ChildProcess): Promise<number> {
  let said = ''
  for await (const chunk of shell.stdio[3] as Readable) said += chunk
  const pid = Number(said)
  // Signals to 0 or less would go to whole groups.
  if (!(pid > 0)) throw new Error(`the shell did not say which process it had started: ${JSON.stringify(said)}`)
  return pid
}

function signalTo(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
    if (signal === 'SIGSTOP') blockUntilStopped(pid)
  } catch (error) {
    // The server is gone, but its exit event has not arrived yet.
    if (!['ESRCH', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  }
}

function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** One thread takes the signal and stops the others. Until it gets a processor, they go on answering. Linux shows their states. */
function blockUntilStopped(pid: number): void {
  const threads = `/proc/${pid}/task`
  const runs = (thread: string) => !/\) [TZ] /.test(readFileSync(`${threads}/${thread}/stat`, 'utf8'))
  while (existsSync(threads) && readdirSync(threads).some(runs)) block(1)
}
