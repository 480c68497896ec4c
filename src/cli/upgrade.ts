/**
 * Implements `millrace upgrade`, which converts the store of an older release. `program.ts` loads this file on demand.
 */

import { shellWord } from '../contract/text/safe-text.ts'
import type { Backend } from '../index.ts'
import { planUpgrade, type Upgraded, type UpgradePlan, type UpgradeProgress, upgrade } from '../upgrade/index.ts'
import { isConfirmed } from './confirm.ts'
import { type OutputOptions, print, table } from './output.ts'
import { ProgressLine } from './progress.ts'
import { URLS } from './store.ts'

const INTERRUPTED = '\nInterrupted. Nothing is lost. Run the upgrade again: it counts and converts what is left.\n'

interface Options extends OutputOptions {
  readonly yes?: true
  readonly signal: AbortSignal
}

/** Prints what an upgrade converts, asks, and then converts it. */
export async function upgradeStore(backend: Backend, options: Options): Promise<void> {
  const plan = await planUpgrade(backend)
  if (!plan) return sayThatNothingIsOld(backend, options)
  // With `--json`, print the plan to stderr, because stdout must contain only one JSON document: the result.
  const output = options.json ? process.stderr : process.stdout
  output.write(`${textOf(plan)}\n\n`)
  if (!options.yes && !(await isConfirmed('upgrade the store'))) {
    process.exitCode = 1
    return
  }
  if (!options.yes) await checkNoOtherQueue(backend, plan)
  options.signal.addEventListener('abort', () => process.stderr.write(INTERRUPTED))
  const line = new ProgressLine()
  const onProgress = ({ queue, done, total }: UpgradeProgress): void =>
    line.show(`${done} of ${total} converted (${shellWord(queue)})`, done, total)
  const upgraded = await upgrade(backend, { onProgress }).finally(() => line.clear())
  // Another process may have upgraded the store in the meantime.
  const result = upgraded ?? { ...plan, renamed: 0 }
  print(result, options, () => resultOf(result))
}

/**
 * Throws if a queue is missing from the confirmed plan. A process of the old release may have created one while the
 * prompt was open.
 */
async function checkNoOtherQueue(backend: Backend, confirmed: UpgradePlan): Promise<void> {
  const names = new Set(confirmed.queues.map(({ name }) => name))
  const other = (await planUpgrade(backend))?.queues.find(({ name }) => !names.has(name))
  if (!other) return
  const problem = `nothing was changed, because the queue ${shellWord(other.name)} has appeared meanwhile`
  throw new Error(`${problem}. Stop the old processes, and run the upgrade again`)
}

/**
 * Reports that no upgrade is needed. For an empty store it adds a hint, because the URL often points to a different
 * store than the application uses.
 */
async function sayThatNothingIsOld(backend: Backend, options: OutputOptions): Promise<void> {
  const { length } = await backend.queues()
  if (length === 0) process.stderr.write(`The store has no queues. If you expected some, check the URL: ${URLS}\n`)
  print({ queues: [], renamed: 0 }, options, () => `The store needs no upgrade. Queues in today's format: ${length}.`)
}

function textOf({ from, to, queues }: UpgradePlan): string {
  const rows = queues.map(({ name, messages, outcomes }) => [shellWord(name), messages, outcomes])
  return [
    `The upgrade converts these queues from format ${from} to format ${to}:`,
    table(['QUEUE', 'MESSAGES', 'OUTCOMES'], rows),
    'Stop their processes first. The old release cannot use them afterwards, and only a backup can undo the upgrade.',
  ].join('\n\n')
}

function resultOf({ to, renamed }: Upgraded): string {
  const ids =
    renamed > 0
      ? ` Old messages with ~old added to their id, because a newer message already had that id: ${renamed}.`
      : ''
  return `The store has format ${to} now.${ids}`
}
