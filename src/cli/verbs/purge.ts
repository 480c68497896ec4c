/**
 * The subcommand `purge`: after confirmation, deletes the messages of a queue or of one key, in the selected states.
 */

import { type Command, InvalidArgumentError } from 'commander'
import { shellWord } from '../../contract/text/safe-text.ts'
import type { PurgeState, Queue } from '../../index.ts'
import { queueVerb, STATES, YES } from '../arguments.ts'
import { mayGoOn } from '../confirm.ts'
import { type OutputOptions, print } from '../output.ts'
import { describeRouted, warnOfLetters } from '../routed-letters.ts'
import { type OpenedQueue, onQueue } from '../store.ts'

interface PurgeOptions extends OutputOptions {
  readonly url: string
  readonly state?: readonly PurgeState[]
  readonly key?: string
  readonly yes?: true
}

export function addPurge(program: Command): void {
  queueVerb(program, 'purge', 'delete the ready and delayed messages of a queue for good')
    .option('--state <states>', `delete these states instead: ${STATES.join(',')}`, moreStates)
    .option('--key <key>', 'only messages with this key')
    .option(...YES)
    .action((url, name, options) => onQueue(url, name, (opened) => purge(opened, { ...options, url })))
}

function moreStates(text: string, before: readonly PurgeState[] = []): PurgeState[] {
  const given = text.split(',').map((state) => state.trim() as PurgeState)
  if (!given.every((state) => STATES.includes(state)))
    throw new InvalidArgumentError(`Choose from ${STATES.join(', ')}.`)
  return STATES.filter((state) => given.includes(state) || before.includes(state))
}

async function purge(opened: OpenedQueue, options: PurgeOptions): Promise<void> {
  const { queue } = opened
  const { state: states = ['ready', 'delayed'] as const, key, url, json } = options
  await (key === undefined ? purgeAll(queue, states, options) : purgeKey(queue, key, states, options))
  if (json || process.exitCode || !states.includes('dead')) return
  const routed = await describeRouted(opened, { url, purge: true, ...(key !== undefined && { key }) })
  if (routed) process.stdout.write(`\nThese dead letters were routed to another queue, so they stay.\n\n${routed}\n`)
}

async function purgeAll(queue: Queue, states: readonly PurgeState[], options: PurgeOptions): Promise<void> {
  const stats = await queue.stats()
  const count = states.reduce((sum, state) => sum + stats[state], 0)
  const found = { queue: queue.name, states, count }
  const counted = `${states.map((state) => `${stats[state]} ${state}`).join(' and ')} messages of ${shellWord(queue.name)}`
  if (count === 0) return print({ ...found, purged: 0 }, options, () => `Nothing to purge: ${counted}.`)
  const letters = options.yes ? '' : await warnOfLetters(queue, states)
  if (!(await mayGoOn(`purge ${counted}${letters}, and any that arrive in the meantime`, options))) return
  const purged = await queue.purge({ state: states })
  print({ ...found, purged }, options, () => `${purged} purged, of ${counted}.`)
}

async function purgeKey(
  queue: Queue,
  key: string,
  states: readonly PurgeState[],
  options: PurgeOptions,
): Promise<void> {
  const ofKey = `messages of key ${shellWord(key)} in ${shellWord(queue.name)}`
  const chosen = `the ${states.join(' and ')} ${ofKey}`
  if (!options.yes) {
    const counts = await Promise.all(states.map(async (state) => `${await countKey(queue, key, state)} ${state}`))
    if (!(await mayGoOn(`purge ${counts.join(' and ')} ${ofKey}, and any that arrive in the meantime`, options))) return
  }
  const purged = await queue.purge({ key, state: states })
  const note = states.includes('claimed')
    ? ''
    : '\nClaimed messages of this key are not purged, and return to the queue if their handler fails. In that case, purge again.'
  print({ queue: queue.name, key, states, purged }, options, () => `${purged} purged, of ${chosen}.${note}`)
}

/** Counts the messages of one key in one state. It reads the messages of all keys, because no store has that count. */
async function countKey(queue: Queue, key: string, state: PurgeState): Promise<number> {
  let count = 0
  for await (const message of state === 'dead' ? queue.deadLetters : queue.peek({ state }))
    if (message.key === key) count += 1
  return count
}
