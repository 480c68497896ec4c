/**
 * Chooses the severity with which the diagnosis reports failed work that is waiting for retries. The same rule serves
 * the messages of a queue, and the `run.do` and `run.step` calls of a workflow.
 *
 * The severity is `warning` in two cases:
 *
 * - Most recent calls have failed. That needs at least `FEW` failures, or `MANY` if some calls succeed.
 * - At least `MANY` messages or steps fail repeatedly, and they outnumber the successes per minute.
 *
 * Otherwise it is `note` if any message or step fails repeatedly, if most recent calls (at least `FEW`) have failed, or
 * if an error looks like a programming bug and no recent call has succeeded. Other failures are not reported. Decision
 * 0082 gives the reasons.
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
