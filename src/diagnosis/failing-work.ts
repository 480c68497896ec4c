/**
 * Decides how severe it is that work fails and waits for retries. The same rule serves the messages of a queue, and the
 * `run.do` and `run.step` calls of a workflow.
 *
 * It is a warning if most recent calls failed, or if more items keep failing than succeed per minute. It is a note if
 * fewer keep failing, or if a bug has occurred with no success since. Other first or second failures are not reported,
 * however many there are. Decision 0082 gives the reasons.
 */
import type { Severity } from '../contract/monitoring/finding.ts'
import type { LatestWork } from '../contract/monitoring/report.ts'
import { FEW, MANY } from './rules/facts.ts'

/** The failure counts of a queue's messages, or of a workflow's steps. */
export interface FailingWork {
  /** How many messages or steps have failed, and will be tried again. */
  readonly waiting: number
  /** How many of the waiting ones have failed at least `FEW` times. */
  readonly persistent: number
  readonly latest: LatestWork
  readonly successesPerMinute: number
  /** `true` if the error looks like a programming bug, which a retry cannot fix. */
  readonly isBug: boolean
}

export function severityOf(work: FailingWork): Severity | undefined {
  const { waiting, persistent, successesPerMinute, isBug } = work
  const { failed, succeeded } = work.latest
  const doesMostFail = failed > succeeded && Math.min(waiting, failed) >= FEW
  // If some calls succeed, a few failures may be coincidence, so a warning needs `MANY` of them.
  if (doesMostFail && (succeeded === 0 || failed >= MANY)) return 'warning'
  if (persistent >= MANY && persistent > successesPerMinute) return 'warning'
  const hasOnlyBugs = isBug && failed > 0 && succeeded === 0
  return doesMostFail || hasOnlyBugs || persistent > 0 ? 'note' : undefined
}
