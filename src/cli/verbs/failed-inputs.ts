/**
 * The subcommand failed-inputs: shows the failed inputs of a step, grouped by error and page by page.
 */
import type { Command } from 'commander'
import { printable, shellWord } from '../../contract/text/safe-text.ts'
import { quoted } from '../../diagnosis/advice.ts'
import {
  findFailures,
  groupFailedInputs,
  type InputErrors,
  type InputPage,
  readFailedInputs,
} from '../../diagnosis/failed-inputs.ts'
import { onRecords } from '../../diagnosis/open.ts'
import { verb } from '../arguments.ts'
import { cut, print, table } from '../output.ts'
import { onBackend } from '../store.ts'
import { wholeNumber } from '../values.ts'
import { workflowNamed } from './runs.ts'

export function addFailedInputs(program: Command): void {
  verb(program, 'failed-inputs', 'show the failed inputs of a map by error, with their values')
    .argument('<workflow>')
    .argument('<id>', 'the run')
    .option('--step <name>', 'the map. Needed if several steps have failed inputs')
    .option('--error <text>', 'only the inputs of this group')
    .option('--from <index>', 'begin at the input with this index', wholeNumber(0))
    .option('--limit <number>', 'show at most this many inputs', wholeNumber(1), 50)
    .action((url, given, id, options) =>
      onBackend(url, async (backend) =>
        onRecords(backend, await workflowNamed(backend, given), async (records) => {
          const found = await findFailures(records, id, options.step)
          if (!found) throw new Error(`workflow ${shellWord(given)} has no run ${shellWord(id)}`)
          const { failures } = found
          const choice = { ...options, show: (reason: string) => reason.replace(/[^\r\n]+/g, printable) }
          // The groups need the reports of all failed inputs, so only the first page shows them.
          const errors = options.from === undefined ? await groupFailedInputs(failures, choice) : undefined
          const page = await readFailedInputs(failures, choice)
          print({ id, step: failures?.step.name, ...errors, ...page }, options, () => describe(errors, page))
        }),
      ),
    )
}

function describe(errors: InputErrors | undefined, { inputs, next }: InputPage): string {
  const groups = errors?.groups.map(({ count, error }) => [count, error]) ?? []
  if (errors?.ungrouped) groups.push([errors.ungrouped, '(other errors)'])
  const rows = inputs.map(({ index, input, reason }) => [
    index,
    input === undefined ? '-' : cut(quoted(input)),
    cut(reason),
  ])
  const parts = [
    groups.length > 0 && table(['INPUTS', 'ERROR'], groups),
    rows.length > 0 ? table(['INDEX', 'VALUE', 'ERROR'], rows) : 'No failed inputs found.',
    next !== undefined && `More inputs have failed. For the next page, add --from ${next}.`,
  ]
  return parts.filter(Boolean).join('\n\n')
}
