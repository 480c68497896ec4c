import type { Command } from 'commander'
import { WORKFLOW } from '../../contract/reserved/names.js'
import { shellWord } from '../../contract/text/safe-text.js'
import { exists, onWorkflow, openQueue } from '../../diagnosis/open.js'
import { count } from '../../diagnosis/words.js'
import { type Backend, NotEmptyError } from '../../index.js'
import { STATES, verb, YES } from '../arguments.js'
import { mayGoOn } from '../confirm.js'
import { type OutputOptions, print } from '../output.js'
import { warnOfLetters } from '../routed-letters.js'
import { checkQueue, onBackend, WORKFLOW_HINT } from '../store.js'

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

/** A plain name never means a workflow. Otherwise a repeated command would remove the workflow after the queue of its name. */
async function removeQueue(backend: Backend, name: string, options: RemoveOptions): Promise<void> {
  const { force = false } = options
  await checkQueue(backend, name, WORKFLOW_HINT)
  const { queue } = await openQueue(backend, name)
  const stats = await queue.stats()
  const held = STATES.reduce((sum, state) => sum + stats[state], 0)
  if (held > 0 && !force) throw new NotEmptyError(name)
  const letters = options.yes ? '' : await warnOfLetters(queue, STATES)
  const content = force ? `, its ${count(held, 'message')}${letters}, and those that come meanwhile` : ''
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
