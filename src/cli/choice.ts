/** The filter flags `--error`, `--contains` and `--key`, which `dead`, `retries` and `retry --all` share. */
import type { Command } from 'commander'
import { printable } from '../contract/text/safe-text.ts'
import type { Grouping } from '../diagnosis/error-groups.ts'
import { type Choice, lineOf } from '../diagnosis/matching.ts'
import { flagsOf } from './output.ts'

/**
 * How the CLI groups errors. Passwords are masked before grouping, because a URL is no longer recognised once its port
 * has become `#`.
 */
export const IN_TERMINAL: Grouping = { maxGroups: 1_000, show: (reason) => printable(lineOf(reason)) }

export function withChoice(command: Command, condition = ''): Command {
  return command
    .option('--error <text>', `${condition}only the error group with exactly this text`)
    .option('--contains <text>', `${condition}only those whose error contains this text`)
    .option('--key <key>', `${condition}only those with this key`)
}

export function flagsOfChoice({ error, contains, key }: Choice): string[] {
  return flagsOf({ error, contains, key })
}

export function describeLeftOut(others: number): string {
  const cure = 'To select those, use --contains instead of --error.'
  return others > 0
    ? `Not selected: ${others} more whose errors contain this text, but do not match it exactly. ${cure}`
    : ''
}
