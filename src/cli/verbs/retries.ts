/**
 * The subcommand `retries`: lists the messages that wait for a retry grouped by error, and runs them now or
 * dead-letters them.
 */

import { type Command, Option } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import type { Choice } from '../../diagnosis/matching.ts'
import { describeLetterLoss, describeStillRetried, when } from '../../diagnosis/words.ts'
import type { Queue } from '../../index.ts'
import { readLetterLimit } from '../../steering/confirmed-retries.ts'
import { type ChosenRetries, chooseRetries, countRunning, endChosenRetries } from '../../steering/retries.ts'
import { WholeScan } from '../../steering/scan.ts'
import { queueVerb, YES } from '../arguments.ts'
import { describeLeftOut, flagsOfChoice, IN_TERMINAL, withChoice } from '../choice.ts'
import { mayGoOn } from '../confirm.ts'
import { commandLine, type OutputOptions, print, table } from '../output.ts'
import { describePauses } from '../pauses.ts'
import { type OpenedQueue, onQueue } from '../store.ts'

interface RetriesOptions extends OutputOptions, Omit<Choice, 'id'> {
  readonly url: string
  readonly run?: true
  readonly giveUp?: true
  readonly yes?: true
}

interface Found {
  readonly queue: string
  readonly count: number
  /** The error groups. `dueAt` is the time of each group's next retry, and `id` is one of its messages. */
  readonly groups: readonly { error: string; count: number; id: string; dueAt: number }[]
  readonly ungrouped?: number
  /** The number of retries in other groups whose error contains the text of `--error`. */
  readonly others?: number
}

const RUN = { end: 'ready', verb: 'run', field: 'ran', done: 'made ready' } as const
const GIVE_UP = { end: 'dead', verb: 'give up', field: 'gaveUp', done: 'given up, and kept as dead letters' } as const

export function addRetries(program: Command): void {
  const description = 'show pending retries grouped by error, run them now, or dead-letter them'
  withChoice(queueVerb(program, 'retries', description))
    .addOption(new Option('--run', 'make them ready now').conflicts('giveUp'))
    .option('--give-up', 'make them dead letters')
    .option(...YES)
    .action((url, name, options) => onQueue(url, name, (opened) => retries(opened, { ...options, url })))
}

/** Prints the selected retries by error. With `--run` or `--give-up`, it then changes exactly these messages. */
async function retries(opened: OpenedQueue, options: RetriesOptions): Promise<void> {
  const { queue } = opened
  const scan = new WholeScan(queue)
  const { endedRetriesTotal = 0 } = await queue.stats()
  const chosen = await chooseRetries(scan, options, { grouping: IN_TERMINAL })
  const found = describe(queue, chosen)
  const action = options.run ? RUN : options.giveUp && GIVE_UP
  if (action && found.count === 0 && found.others) process.exitCode = 1
  if (!action || found.count === 0) return print(found, options, () => textOf(found, options))
  // With `--json`, skip this preview, because the output must be a single JSON document.
  if (!options.json) print(found, options, () => textOf(found, options))
  const loss = options.giveUp && describeLetterLoss(found.count, await readLetterLimit(scan.open))
  if (loss) process.stderr.write(`${loss}\n`)
  if (!(await mayGoOn(`${action.verb} ${found.count} of the retries of ${shellWord(queue.name)}`, options))) return
  const confirmed = { retries: chosen.retries, choice: options, endedRetriesTotal }
  const { count: changed } = await endChosenRetries(scan, confirmed, action.end)
  const gone = changed < found.count ? ` The other ${found.count - changed} had changed state in the meantime.` : ''
  const missed = options.giveUp && !gone ? await describeMissed(scan, options) : ''
  const pauses = options.run && changed > 0 ? await describePauses(opened, options.url, options.key) : ''
  print({ ...found, [action.field]: changed }, options, () => `\n${changed} ${action.done}.${gone}${missed}${pauses}`)
}

async function describeMissed(scan: WholeScan, choice: RetriesOptions): Promise<string> {
  const missed = (await countRunning(scan, choice)) + (await chooseRetries(scan, choice, {})).retries.length
  return missed > 0 ? ` ${describeStillRetried(missed)}` : ''
}

function describe(queue: Queue, { groups: all, leftOut: others }: ChosenRetries): Found {
  const { groups: largest, ...ungrouped } = all.largest()
  const groups = largest.map(({ line, error, count, sample, firstAt }) => {
    return { error: line ?? error, count, id: sample.id, dueAt: firstAt }
  })
  return { queue: queue.name, count: all.count, groups, ...ungrouped, ...(others > 0 && { others }) }
}

function textOf({ queue, count, groups, ungrouped, others = 0 }: Found, options: RetriesOptions): string {
  const [{ url }, flags, leftOut] = [options, flagsOfChoice(options), describeLeftOut(others)]
  if (count === 0) return `No ${flags.length > 0 ? 'such ' : ''}message waits for a retry. ${leftOut}`.trimEnd()
  const rows = groups.map((group) => [group.count, when(group.dueAt), shellWord(group.id), group.error])
  const next = [
    `Next: look at one: ${commandLine('why', url, [queue, groups[0]?.id ?? ''])}`,
    `Or, after the fix, run them now: ${commandLine('retries', url, [queue], [...flags, '--run'])}`,
  ]
  const parts = [
    `Retries: ${count}`,
    table(['COUNT', 'NEXT', 'AN ID', 'LAST ERROR'], rows),
    ungrouped && `${ungrouped} more have other errors: select them with --contains.`,
    leftOut,
    !options.run && !options.giveUp && next.join('\n'),
  ]
  return parts.filter(Boolean).join('\n\n')
}
