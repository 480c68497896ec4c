/**
 * Formats the details of one dead letter for `millrace dead --id`. The layout is the same whether the dead letter is in
 * its own queue or was routed to another.
 */
import { printable, shellWord } from '../contract/text/safe-text.ts'
import type { DeadLetter } from '../index.ts'
import { linesOfLog } from './history.ts'
import { jsonOf } from './output.ts'

export interface LetterDetails
  extends Pick<DeadLetter<unknown>, 'payload' | 'attempts' | 'errors' | 'headers' | 'log'> {
  readonly key?: string | undefined
  readonly stack?: string | undefined
  readonly parts?: string
}

export function describeLetter({ key, attempts, headers, payload, errors, stack, log, parts }: LetterDetails): string {
  const lines = [
    `Attempts: ${attempts}`,
    key !== undefined && `Key: ${shellWord(key)}`,
    block(
      'Headers:',
      Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ),
    `Payload: ${jsonOf(payload)}`,
    parts && `Progress: ${parts}`,
    block('Errors, oldest first:', errors),
    block('Stack of the last error:', stack?.split('\n') ?? []),
    ...linesOfLog(log).map(printable),
  ]
  return lines.filter(Boolean).join('\n')
}

function block(title: string, lines: readonly string[]): string | false {
  return lines.length > 0 && [title, ...lines.map(printable)].join('\n  ')
}
