/**
 * Describes routed letters for the subcommand dead: those that have left a queue, and those that the queue holds.
 */
import { printable, shellWord } from '../contract/safe-text.js'
import { payloadWarnings } from '../diagnosis/dead/advice.js'
import type { Choice } from '../diagnosis/dead/choice.js'
import { followLetters, type HeldLetter } from '../diagnosis/dead/follow.js'
import { RoutedGroups } from '../diagnosis/dead/groups.js'
import { fitsError, lineOf } from '../diagnosis/matching.js'
import { exists, readable } from '../diagnosis/open.js'
import { ago } from '../diagnosis/words.js'
import { commandLine, flagsOf, jsonOf, table } from './output.js'
import type { OpenedQueue } from './store.js'

const MAX_GROUPS = 100

type Options = Choice & { readonly url: string }

/** The id of a letter in its home. With `--id`, also the lines that show the letter. */
interface Sample {
  readonly id: string
  readonly details: string | false
}

/** Fulfils with one text for each pair of a home and a holder. */
export async function describeRouted({ backend, queue }: OpenedQueue, options: Options): Promise<string[]> {
  const holders = new Map<string, RoutedGroups<Sample>>()
  for await (const letter of followLetters(backend, queue.name)) {
    if (!fits(letter, options)) continue
    const { holder, origin, enqueuedAt } = letter
    const groups = holders.get(holder) ?? new RoutedGroups(MAX_GROUPS)
    const sample = { id: origin.id, details: options.id !== undefined && detailsOf(letter) }
    groups.add(origin, enqueuedAt, sample, printable(lineOf(origin.reason)))
    holders.set(holder, groups)
  }
  const texts: string[] = []
  for (const [holder, { homes }] of holders)
    for (const ofHome of homes)
      texts.push(textOf(holder, ofHome, await exists(backend, ofHome.home).catch(() => true), options))
  return texts
}

function fits(letter: HeldLetter, { id = letter.id, key = letter.key, error }: Choice): boolean {
  const { origin } = letter
  const hasError = fitsError(origin.reason, { error }) || fitsError(origin.reason, { text: error })
  return hasError && key === letter.key && (id === letter.id || id === origin.id)
}

function detailsOf(letter: HeldLetter): string {
  const { holder, id, key, bytes } = letter
  return [
    `Id in ${shellWord(holder)}: ${shellWord(id)}`,
    ...(key === undefined ? [] : [`Key: ${shellWord(key)}`]),
    `Payload: ${jsonOf(readable(bytes))}`,
    ...payloadWarnings(letter),
  ].join('\n')
}

function textOf(
  holder: string,
  ofHome: RoutedGroups<Sample>['homes'][number],
  isHomeHere: boolean,
  options: Options,
): string {
  const { home, areRows, letters } = ofHome
  const { url, id, error, key } = options
  const { groups, ungrouped } = letters.largest()
  const sample = groups[0]?.newest
  const rows = groups.map((each) => [
    each.count,
    ago(each.lastDeadAt),
    shellWord(each.newest.id),
    each.line ?? each.error,
  ])
  const [homeUrl, fromUrl] = isHomeHere ? [url, []] : ['URL', ['--from-url', url]]
  const retry = (ids: string[], flags: string[]) =>
    commandLine('retry', homeUrl, [home, ...ids], ['--from', holder, ...fromUrl, ...flags])
  const nextOf = (): string => {
    if (areRows) return `Next: look at the rows: ${commandLine('peek', url, [holder], flagsOf({ key }))}`
    if (id !== undefined) return `Next: send it back, also with a new --payload: ${retry([id], [])}`
    const look = commandLine('dead', url, [holder], flagsOf({ id: sample?.id }))
    return `Next: look at one: ${look}\nOr send them back: ${retry([], ['--all', ...flagsOf({ error, key })])}`
  }
  const parts = [
    `${areRows ? 'Rows' : 'Dead letters'} of ${shellWord(home)} in ${shellWord(holder)}: ${letters.count}`,
    table(['COUNT', 'LAST', 'LAST ID', 'ERROR'], rows),
    ungrouped && `${ungrouped} more have other errors: select them with --error.`,
    sample?.details,
    !(isHomeHere || areRows) &&
      `${shellWord(home)} is not in this store. Below, replace URL with the URL of its store.`,
    nextOf(),
  ]
  return parts.filter(Boolean).join('\n\n')
}
