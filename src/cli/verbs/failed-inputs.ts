/**
 * The subcommand `failed-inputs`: shows the inputs for which a step of a workflow run has failed, one page at a time,
 * and groups the failures by error.
 */
import type { Command } from 'commander'
import { quoted } from '../../diagnosis/advice.ts'
import { type FailurePage, pageOfFailures } from '../../diagnosis/failed-inputs.ts'
import { onRecords } from '../../diagnosis/open.ts'
import { verb } from '../arguments.ts'
import { cut, print, table } from '../output.ts'
import { onBackend } from '../store.ts'
import { wholeNumber } from '../values.ts'
import { workflowNamed } from './runs.ts'

export function addFailedInputs(program: Command): void {
  verb(program, 'failed-inputs', 'show the failed inputs of a map step, grouped by error')
    .argument('<workflow>')
    .argument('<id>', 'the run')
    .argument('<step>', 'the name of the map')
    .option('--from <index>', 'begin at the input with this index, and omit the summary by error', wholeNumber(0))
    .option('--limit <number>', 'show at most this many inputs', wholeNumber(1), 50)
    .action((url, given, id, step, options) =>
      onBackend(url, async (backend) => {
        const workflow = await workflowNamed(backend, given)
        const choice = { ...options, step, show: String }
        const page = await onRecords(backend, workflow, (records) => pageOfFailures(records, id, choice))
        print(page, options, () => describe(page))
      }),
    )
}

function describe({ groups, inputs, next }: FailurePage): string {
  const errors = groups.map(({ count, firstIndex, error }) => [count, firstIndex, error])
  const rows = inputs.map((each) => [each.index, 'input' in each ? cut(quoted(each.input)) : '-', cut(each.reason)])
  const parts = [
    errors.length > 0 && table(['INPUTS', 'FIRST INDEX', 'ERROR'], errors),
    rows.length > 0 ? table(['INDEX', 'VALUE', 'ERROR'], rows) : 'No failed inputs.',
    next !== undefined && `More inputs have failed. For the next page, add --from ${next}.`,
  ]
  return parts.filter(Boolean).join('\n\n')
}
