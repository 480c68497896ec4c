/** Builds the CLI's commander program from all subcommands, and runs it. `main.ts` calls `runCommand`. */

import { readFileSync } from 'node:fs'
import { Command } from 'commander'
import { refuseEmpty, safeError, sorted, verb, warnOfRepeats, YES } from './arguments.ts'
import { addRerun } from './history.ts'
import { addNotes } from './notes.ts'
import { onBackend } from './store.ts'
import { addConfigure } from './verbs/configure.ts'
import { addCopy } from './verbs/copy.ts'
import { addDead } from './verbs/dead.ts'
import { addDelete } from './verbs/delete.ts'
import { addEnqueue } from './verbs/enqueue.ts'
import { addFailedInputs } from './verbs/failed-inputs.ts'
import { addKeyLimits } from './verbs/key-limits.ts'
import { addLimit } from './verbs/limit.ts'
import { addPeek } from './verbs/peek.ts'
import { addPurge } from './verbs/purge.ts'
import { addRemove } from './verbs/remove.ts'
import { addRetries } from './verbs/retries.ts'
import { addRetry } from './verbs/retry.ts'
import { addFailed, addRuns, addSendAndPost } from './verbs/runs.ts'
import { addSchedules } from './verbs/schedules.ts'
import { addServe } from './verbs/serve.ts'
import { addStatus } from './verbs/status.ts'
import { addCancel, addPauseAndResume } from './verbs/steer.ts'
import { addTimeline } from './verbs/timeline.ts'
import { addWhy } from './verbs/why.ts'

/** The functions that register the subcommands, in the order in which `--help` lists them. */
const VERBS = [
  addStatus,
  addServe,
  addPeek,
  addWhy,
  addRetries,
  addDead,
  addRetry,
  addRerun,
  addCancel,
  addPauseAndResume,
  addLimit,
  addEnqueue,
  addPurge,
  addRemove,
  addConfigure,
  addKeyLimits,
  addRuns,
  addTimeline,
  addFailedInputs,
  addFailed,
  addDelete,
  addSendAndPost,
  addSchedules,
  addCopy,
  addUpgrade,
]

/**
 * Parses the command line, and runs its subcommand. Failures set `process.exitCode`. An invalid command line exits the
 * process.
 */
export async function runCommand(words: readonly string[]): Promise<void> {
  const program = programFor(words)
  const sortedWords = sorted(program, words)
  program.hook('preAction', (_, chosen) => warnOfRepeats(chosen, sortedWords))
  await program.parseAsync(sortedWords, { from: 'user' })
}

/**
 * Creates the parser with all subcommands. It needs the command line's `words` to redact secrets from its error
 * messages.
 */
export function programFor(words: readonly string[]): Command {
  const program = new Command('millrace')
    .description('Inspects and manages the queues of a store.')
    .configureOutput({ outputError: (text, write) => write(safeError(text, words)) })
    .hook('preAction', (_, chosen) => refuseEmpty(chosen))
    .option('-V, --version', 'print the version')
    .on('option:version', () => {
      const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
      process.stdout.write(`${version}\n`)
      process.exit()
    })
  for (const add of VERBS) add(program)
  addNotes(program)
  return program
}

function addUpgrade(program: Command): void {
  verb(program, 'upgrade', 'convert a store of Millrace 0.1.0')
    .option(...YES)
    .action(async (url, options) => {
      const { upgradeStore } = await import('./upgrade.ts')
      await onBackend(url, (backend, signal) => upgradeStore(backend, { ...options, signal }))
    })
}
