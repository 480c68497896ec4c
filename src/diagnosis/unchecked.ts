/**
 * Builds the `unchecked` finding, which says that a diagnosis could not read everything. The CLI, the dashboard and the
 * metrics treat "no findings" as healthy. So a read that fails or stops at its limit must produce this finding, never
 * an empty result.
 */
import { BackendUnavailableError } from '../contract/errors/errors.ts'
import type { Finding } from '../contract/monitoring/finding.ts'
import { printable } from '../contract/text/safe-text.ts'
import { describeReason } from '../engine/observe/causes/describe.ts'
import { headlineOf } from './errors.ts'

export type Unchecked = Pick<Finding, 'severity' | 'sentence' | 'remedy'> & { readonly code: 'unchecked' }

/**
 * Builds the note for a read that stopped at its limit. `what` is a plural that starts the sentence, such as
 * `'The open runs'`.
 */
export function partlyRead(what: string, advice: string): Unchecked {
  const sentence = `${what} were read only in part, so a problem in them may have been missed.`
  return { code: 'unchecked', severity: 'note', sentence, remedy: { text: advice } }
}

export function unreadable(what: string, error: unknown): Unchecked {
  const rights = error instanceof BackendUnavailableError ? '' : ', and the permissions of this store user'
  return {
    code: 'unchecked',
    severity: 'warning',
    sentence: `${what} cannot be read: ${printable(headlineOf(describeReason(error)))}`,
    remedy: { text: `Check the store${rights}.` },
  }
}

/**
 * Drops the notes about partial reads if there is a warning or an alarm, because the operator has to investigate
 * anyway.
 */
export function withoutNeedlessNotes<F extends Pick<Finding, 'severity'> & { readonly code: string }>(
  findings: readonly F[],
): F[] {
  const isTroubled = findings.some(({ severity }) => severity !== 'note')
  return findings.filter(({ code, severity }) => !(isTroubled && code === 'unchecked' && severity === 'note'))
}
