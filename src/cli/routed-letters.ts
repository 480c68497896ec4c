/**
 * Formats the dead letters that `deadLetter({ to })` has moved from one queue to another, for `millrace dead` and
 * `millrace purge`. For a given queue, it covers both directions: dead letters that failed in that queue (their
 * "home"), and dead letters that were moved into it (their "holder").
 */
import { shellWord } from '../contract/text/safe-text.ts'
import { payloadWarnings } from '../diagnosis/dead/advice.ts'
import { asDeadLetter, beginsWithLetters, type HeldLetter } from '../diagnosis/dead/follow.ts'
import type { LettersOfHome } from '../diagnosis/dead/groups.ts'
import type { LetterState } from '../diagnosis/dead/routed.ts'
import type { Choice } from '../diagnosis/matching.ts'
import { exists, readable } from '../diagnosis/open.ts'
import { ago } from '../diagnosis/words.ts'
import type { Queue } from '../index.ts'
import { groupByHolder } from '../steering/routed-letters.ts'
import { flagsOfChoice, IN_TERMINAL } from './choice.ts'
import { describeLetter } from './letter.ts'
import { commandLine, flagsOf, table } from './output.ts'
import type { OpenedQueue } from './store.ts'

const GROUPING = { ...IN_TERMINAL, maxGroups: 100 }

type Options = Choice & { readonly url: string; readonly purge?: true }

/**
 * An example from a group of dead letters that `deadLetter({ to })` has moved: its original id, and with `--id` its
 * details.
 */
interface Sample {
  readonly id: string
  readonly details: string | false
  /** The command that deletes this dead letter. */
  readonly purge: string
}

/**
 * After a requeue or a purge of a queue's own dead letters, lists the matching ones that were not touched, because
 * `deadLetter({ to })` has moved them to another queue. Resolves to `''` if there are none.
 */
export async function describeStaying(opened: OpenedQueue, options: Options): Promise<string> {
  const routed = await describeRouted(opened, options)
  return (
    routed &&
    'This command affects only the dead letters in the queue itself. The following dead letters stay, because ' +
      `deadLetter({ to }) has moved them to another queue.\n\n${routed}`
  )
}

/**
 * Returns a warning for a deletion prompt, if the first messages in any of these states include dead letters of other
 * queues.
 */
export async function warnOfLetters(queue: Queue, states: readonly LetterState[]): Promise<string> {
  return (await beginsWithLetters(queue, states)) ? ', among them dead letters of other queues' : ''
}

/**
 * Returns the command that deletes a dead letter that `deadLetter({ to })` has moved to another queue. It uses the id
 * in that queue, because two dead letters may have the same original id.
 */
export function purgeLine({ holder, id, state }: Pick<HeldLetter, 'holder' | 'id' | 'state'>, url: string): string {
  return state === 'dead'
    ? commandLine('dead', url, [holder], ['--id', id, '--purge'])
    : commandLine('cancel', url, [holder, id])
}

/**
 * Formats the matching dead letters that `deadLetter({ to })` has moved, with one block of text for each pair of
 * original queue and target queue. Resolves to `''` if there are none.
 */
export async function describeRouted({ backend, queue }: OpenedQueue, options: Options): Promise<string> {
  const holders = await groupByHolder(backend, queue.name, options, GROUPING, (letter) => ({
    id: letter.origin.id,
    details: options.id !== undefined && detailsOf(letter),
    purge: purgeLine(letter, options.url),
  }))
  const texts: string[] = []
  for (const [holder, { homes }] of holders)
    for (const ofHome of homes)
      texts.push(textOf(holder, ofHome, await exists(backend, ofHome.home).catch(() => true), options))
  return texts.join('\n\n')
}

function detailsOf(letter: HeldLetter): string {
  const { holder, id, bytes, codec } = letter
  const format = `The payload has the format of the codec ${shellWord(codec)}. A new payload must be the producer's input.`
  const { headers = {}, ...dead } = asDeadLetter(letter)
  return [
    describeLetter({ ...dead, headers, payload: readable(bytes) }),
    `Id in ${shellWord(holder)}: ${shellWord(id)}`,
    ...(codec === 'json' || codec === 'bytes' ? [] : [format]),
    ...payloadWarnings(letter),
  ].join('\n')
}

function textOf(holder: string, ofHome: LettersOfHome<Sample>, isHomeHere: boolean, options: Options): string {
  const { home, areRows, letters } = ofHome
  const { url, id, key } = options
  const { groups, ungrouped } = letters.largest()
  const sample = groups[0]?.sample
  const rows = groups.map((each) => [each.count, ago(each.lastAt), shellWord(each.sample.id), each.line ?? each.error])
  const [homeUrl, fromUrl] = isHomeHere ? [url, []] : ['URL', ['--from-url', url]]
  const retry = (ids: string[], flags: string[]) =>
    commandLine('retry', homeUrl, [home, ...ids], ['--from', holder, ...fromUrl, ...flags])
  const nextOf = (): string => {
    const purgeAll = commandLine('dead', url, [home], ['--from', holder, ...flagsOfChoice(options), '--purge'])
    if (options.purge && sample && !areRows)
      return id === undefined
        ? `Next: delete them: ${purgeAll}`
        : `Next: delete ${shellWord(sample.id)}: ${sample.purge}`
    if (areRows) return `Next: look at the rows: ${commandLine('peek', url, [holder], flagsOf({ key }))}`
    if (id !== undefined) return `Next: send it back, also with a new --payload: ${retry([id], [])}`
    const look = commandLine('dead', url, [holder], flagsOf({ id: sample?.id }))
    return `Next: look at one: ${look}\nOr send them back: ${retry([], ['--all', ...flagsOfChoice(options)])}`
  }
  const parts = [
    `${areRows ? 'Rows' : 'Dead letters'} of ${shellWord(home)} in ${shellWord(holder)}: ${letters.count}`,
    table(['COUNT', 'LAST', 'LAST ID', 'ERROR'], rows),
    ungrouped && `${ungrouped} more have other errors: select them with --contains.`,
    sample?.details,
    !(isHomeHere || areRows || options.purge) &&
      `${shellWord(home)} is not in this store. Below, replace URL with the URL of its store. If it was removed, add --create.`,
    nextOf(),
  ]
  return parts.filter(Boolean).join('\n\n')
}
