/** Formats the table of a queue's failing keys (keys whose service is down) for `millrace status`. */
import { printable, shellWord } from '../contract/text/safe-text.ts'
import type { Details } from '../diagnosis/evidence.ts'
import { ago, describeKeyList } from '../diagnosis/words.ts'
import { commandLine, table } from './output.ts'

/**
 * Returns the table, or `''` if no key is failing. The rows are indented, because scripts find a queue's row in the
 * output by its first word.
 */
export function failingKeysText(
  queue: string,
  { failingKeys: list, settings }: Pick<Details, 'failingKeys' | 'settings'>,
  url: string,
): string {
  if (!list) return ''
  const rows = list.items.map(({ key, since, messages, error }) => [
    shellWord(key),
    ago(since),
    messages,
    printable(error),
  ])
  const command = (verb: string): string => printable(commandLine(verb, url, [queue], ['--key', 'KEY']))
  return [
    `Failing keys of ${shellWord(queue)}. ${describeKeyList(list)}:`,
    ...table(['KEY', 'SINCE', 'WAITING', 'ERROR'], rows).split('\n'),
    ...(settings.perKey ? [`To test the service of a key now: ${command('resume')}`] : []),
    `If a key is gone for good: ${command('purge')}`,
  ].join('\n  ')
}
