/**
 * The one rule for work that fails and waits for retries: the messages of a queue, and the calls of a `run.do` or a `run.step`.
 *
 * Work is failing if most of the latest has failed, or if more keeps failing than succeeds in a minute. Less that keeps failing is a note,
 * and so is a bug with no success behind it. Any other first or second failure is nothing, however many wait. Decision 0082 has the reasons.
 */
import type { Severity } from '../contract/monitoring/finding.ts'
import type { LatestWork } from '../contract/monitoring/report.ts'
import { FEW, MANY } from './rules/facts.ts'

/** Counts messages, or the steps of runs. */
export interface FailingWork {
  /** How many messages or steps have failed, and will be tried again. */
  readonly waiting: number
  /** How many of the waiting ones have failed at least `FEW` times. */
  readonly persistent: number
  readonly latest: LatestWork
  readonly successesPerMinute: number
  /** The error is a bug, which no retry cures. */
  readonly isBug: boolean
}

export function severityOf(work: FailingWork): Severity | undefined {
  const { waiting, persistent, successesPerMinute, isBug } = work
  const { failed, succeeded } = work.latest
  const doesMostFail = failed > succeeded && Math.min(waiting, failed) >= FEW
  // Beside successes, a few failures may be chance.
  if (doesMostFail && (succeeded === 0 || failed >= MANY)) return 'warning'
  if (persistent >= MANY && persistent > successesPerMinute) return 'warning'
  const hasOnlyBugs = isBug && failed > 0 && succeeded === 0
  return doesMostFail || hasOnlyBugs || persistent > 0 ? 'note' : undefined
}
