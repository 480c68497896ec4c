/**
 * The one way in which a diagnosis says that it has not read enough. Each face calls a queue or a workflow healthy only if it has no
 * finding. So a read that fails, or that stops at its bound, must give this finding, and never an empty result.
 */
import { BackendUnavailableError } from '../contract/errors/errors.ts'
import type { Finding } from '../contract/monitoring/finding.ts'
import { printable } from '../contract/text/safe-text.ts'
import { describeReason } from '../engine/observe/causes/describe.ts'
import { headlineOf } from './errors.ts'

export type Unchecked = Pick<Finding, 'severity' | 'sentence' | 'remedy'> & { readonly code: 'unchecked' }

/** `what` is a plural that begins a sentence: `'The open runs'` */
export function partlyRead(what: string, advice: string): Unchecked {
  const sentence = `${what} were read only in part, so they may hide a problem.`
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

/** Leaves the notes of partial reads out where a graver finding calls for a look anyway. */
export function withoutNeedlessNotes<F extends Pick<Finding, 'severity'> & { readonly code: string }>(
  findings: readonly F[],
): F[] {
  const isTroubled = findings.some(({ severity }) => severity !== 'note')
  return findings.filter(({ code, severity }) => !(isTroubled && code === 'unchecked' && severity === 'note'))
}
