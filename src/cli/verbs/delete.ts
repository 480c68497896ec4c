/** The subcommand `delete`: after confirmation, requests the deletion of a workflow run that has ended. */

import type { Command } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import { onWorkflow } from '../../diagnosis/open.ts'
import type { Workflow } from '../../workflow/index.ts'
import { verb, YES } from '../arguments.ts'
import { mayGoOn } from '../confirm.ts'
import { type OutputOptions, print } from '../output.ts'
import { onBackend } from '../store.ts'
import { workflowNamed } from './runs.ts'

const DELETED = {
  deleting: 'will be deleted by a worker of the workflow.',
  open: 'has not ended, and stays. Cancel it first.',
  child: 'stays, because a retry of its parent would repeat its finished steps. Delete the parent first.',
  changed: 'changed while the confirmation prompt was open. Nothing was deleted.',
  unknown: 'is unknown.',
}

export function addDelete(program: Command): void {
  verb(program, 'delete', 'delete a run that has ended, with its history')
    .argument('<workflow>')
    .argument('<id>', 'the run')
    .option(...YES)
    .action((url, given, id, options) =>
      onBackend(url, async (backend) =>
        onWorkflow(backend, await workflowNamed(backend, given), (workflow) => deleteRun(workflow, id, options)),
      ),
    )
}

async function deleteRun(
  workflow: Workflow,
  id: string,
  options: OutputOptions & { readonly yes?: true },
): Promise<void> {
  const status = await workflow.status(id)
  const undos = status?.undoFailed.length ? ', whose failed undos can then never run' : ''
  if (status?.end && !(await mayGoOn(`delete the ${status.state} run ${shellWord(id)}${undos}`, options))) return
  // Check again, because the run may have been retried or replaced while the confirmation prompt was open.
  const isSame = status?.end && (await workflow.status(id))?.endedAt === status.endedAt
  const state = isSame ? await workflow.delete(id) : status?.end ? 'changed' : status ? 'open' : 'unknown'
  print({ id, state }, options, () => `Run ${shellWord(id)} ${DELETED[state]}`)
  if (state !== 'deleting') process.exitCode = 1
}
