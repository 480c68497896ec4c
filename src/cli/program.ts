import { readFileSync } from 'node:fs'
import { Command } from 'commander'
import { refuseEmpty, safeError, sorted, verb, warnOfRepeats, YES } from './arguments.js'
import { addRerun } from './history.js'
import { addNotes } from './notes.js'
import { onBackend } from './store.js'
import { addConfigure } from './verbs/configure.js'
import { addCopy } from './verbs/copy.js'
import { addDead } from './verbs/dead.js'
import { addDelete } from './verbs/delete.js'
import { addEnqueue } from './verbs/enqueue.js'
import { addKeyLimits } from './verbs/key-limits.js'
import { addLimit } from './verbs/limit.js'
import { addPeek } from './verbs/peek.js'
import { addPurge } from './verbs/purge.js'
import { addRemove } from './verbs/remove.js'
import { addRetries } from './verbs/retries.js'
import { addRetry } from './verbs/retry.js'
import { addFailed, addRuns, addSendAndPost } from './verbs/runs.js'
import { addSchedules } from './verbs/schedules.js'
import { addServe } from './verbs/serve.js'
import { addStatus } from './verbs/status.js'
import { addCancel, addPauseAndResume } from './verbs/steer.js'
import { addTimeline } from './verbs/timeline.js'
import { addWhy } from './verbs/why.js'

/** In the order of the help. */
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
  addFailed,
  addDelete,
  addSendAndPost,
  addSchedules,
  addCopy,
  addUpgrade,
]

/** Runs the subcommand that the words name. Sets `process.exitCode`, and exits if they are no valid command. */
export async function runCommand(words: readonly string[]): Promise<void> {
  const program = programFor(words)
  const sortedWords = sorted(program, words)
  program.hook('preAction', (_, chosen) => warnOfRepeats(chosen, sortedWords))
  await program.parseAsync(sortedWords, { from: 'user' })
}

/** The parser, with all subcommands. It needs the words to keep their secrets out of its errors. */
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
      const { upgradeStore } = await import('./upgrade.js')
      await onBackend(url, (backend, signal) => upgradeStore(backend, { ...options, signal }))
    })
}
