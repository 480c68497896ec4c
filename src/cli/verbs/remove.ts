/** The subcommand `remove`: after confirmation, deletes a queue or a workflow with its settings. */

import type { Command } from 'commander'
import { WORKFLOW } from '../../contract/reserved/names.ts'
import { shellWord } from '../../contract/text/safe-text.ts'
import { exists, onWorkflow, openQueue } from '../../diagnosis/open.ts'
import { count } from '../../diagnosis/words.ts'
import { type Backend, NotEmptyError } from '../../index.ts'
import { STATES, verb, YES } from '../arguments.ts'
import { mayGoOn } from '../confirm.ts'
import { type OutputOptions, print } from '../output.ts'
import { warnOfLetters } from '../routed-letters.ts'
import { checkQueue, onBackend, WORKFLOW_HINT } from '../store.ts'

interface RemoveOptions extends OutputOptions {
  readonly force?: true
  readonly yes?: true
}

export function addRemove(program: Command): void {
  verb(program, 'remove', 'delete an empty queue or workflow, with its settings and counters')
    .argument('<queue>', `a queue, or ${WORKFLOW}NAME`)
    .option('--force', 'also delete its messages or its runs')
    .option(...YES)
    .action((url, name, options) =>
      onBackend(url, (backend) => (name.startsWith(WORKFLOW) ? removeWorkflow : removeQueue)(backend, name, options)),
    )
}

/**
 * Removes a queue. A name without `@workflow/` never means a workflow here, because repeating the command would
 * otherwise remove a workflow of the same name too.
 */
async function removeQueue(backend: Backend, name: string, options: RemoveOptions): Promise<void> {
  const { force = false } = options
  await checkQueue(backend, name, WORKFLOW_HINT)
  const { queue } = await openQueue(backend, name)
  const stats = await queue.stats()
  const held = STATES.reduce((sum, state) => sum + stats[state], 0)
  if (held > 0 && !force) throw new NotEmptyError(name)
  const letters = options.yes ? '' : await warnOfLetters(queue, STATES)
  const content = force ? `, its ${count(held, 'message')}${letters}, and any that arrive in the meantime` : ''
  if (!(await mayGoOn(`remove ${shellWord(name)}${content}`, options))) return
  const purged = await queue.remove({ force })
  print({ queue: name, purged }, options, () => `Removed ${shellWord(name)}, with ${count(purged, 'message')}.`)
}

async function removeWorkflow(backend: Backend, name: string, options: RemoveOptions): Promise<void> {
  const { force = false } = options
  const workflow = name.slice(WORKFLOW.length)
  const shown = `workflow ${shellWord(workflow)}`
  if (!(await exists(backend, name))) throw new Error(`there is no ${shown}`)
  if (!(await mayGoOn(`remove ${shown}${force ? ' and all its runs, without their undos' : ''}`, options))) return
  await onWorkflow(backend, workflow, (opened) => opened.remove({ force }))
  print({ workflow }, options, () => `Removed ${shown}.`)
}
