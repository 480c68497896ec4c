/**
 * The subcommand `copy`: copies a stopped service's store to another store with `copyStore`, and reports what was not
 * copied.
 */

import type { Command } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import { type CopyReport, copyStore } from '../../copy/copy.ts'
import type { Backend } from '../../index.ts'
import { type OutputOptions, print, table } from '../output.ts'
import { ProgressLine } from '../progress.ts'
import { onBackend, URLS } from '../store.ts'

const LEFT_BEHIND: Readonly<Record<keyof CopyReport['leftBehind'], string>> = {
  ephemeral: 'Ephemeral queues, with their messages',
  outcomes: 'The results of finished messages, so their ids can be enqueued again',
  history: 'The history of finished messages',
  rates: 'The recent message starts that count towards a rate limit',
}
const ALWAYS_LEFT = [
  '- The totals and cooldowns of all queues',
  '- The counted calls and the cooldowns of each shared rateLimit',
]
const MAX_NAMES = 10

export function addCopy(program: Command): void {
  program
    .command('copy')
    .description('copy all queues, schedules and runs of a stopped service to another store')
    .argument('<from>', `the source: ${URLS.replace(/, (\S+) or etcd:.*/, ' or $1')}`)
    .argument('<to>', 'the target store, which must not contain other messages')
    .option('--json', 'print JSON')
    .action((from: string, to: string, options: OutputOptions) =>
      onBackend(from, async (source) => {
        if (from === to) throw new Error('the source and the target are the same store')
        await onBackend(to, (target) => copy(source, target, options), { mayCreate: true })
      }),
    )
}

async function copy(source: Backend, target: Backend, options: OutputOptions): Promise<void> {
  const line = new ProgressLine()
  const report = await copyStore(source, target, ({ phase, done, total }) =>
    line.show(`${done} of ${total} messages ${phase}`, done, total),
  ).finally(() => line.clear())
  print(report, options, () => textOf(report))
}

function textOf({ queues, leftBehind }: CopyReport): string {
  const rows = queues.map(({ name, ready, delayed, claimed, dead }) => [shellWord(name), ready, delayed, claimed, dead])
  const left = Object.entries(LEFT_BEHIND).flatMap(([kind, text]) => {
    const names = leftBehind[kind as keyof typeof LEFT_BEHIND]
    const more = names.length > MAX_NAMES ? `, and ${names.length - MAX_NAMES} more` : ''
    return names.length > 0 ? `- ${text}: ${names.slice(0, MAX_NAMES).map(shellWord).join(', ')}${more}` : []
  })
  return [
    table(['QUEUE', 'READY', 'DELAYED', 'CLAIMED', 'DEAD'], rows),
    ['Left behind:', ...left, ...ALWAYS_LEFT].join('\n'),
    'Both stores have the same messages. Start the service on the target.',
  ].join('\n\n')
}
