/**
 * Writes the ends of attempts, and their emitted values, into the history.
 */
import { failure } from '../../engine/claims/report.js'
import type { Draft } from '../runs/draft.js'
import { STOPPED, type Step } from '../steps/step.js'
import type { AttemptEnd } from './attempt.js'
import type { GroupReport } from './group.js'

/** A turn waits so long for a closure. A closure that takes longer is slow. */
export const QUICK_MS = 50

const LOST = failure('its worker was lost')

/** Ignores the updates of an attempt that the run has given up. */
export function onGroupReport(draft: Draft, { group, updates, isLast }: GroupReport): void {
  const ofGroup = () => draft.openSteps.filter(({ running }) => running?.group === group)
  const steps = new Map(ofGroup().map((step) => [step.name, step]))
  for (const update of updates) {
    const step = steps.get(update.name)
    if (!step) continue
    if ('end' in update) {
      endAttempt(draft, step, update)
      if (update.tookMs >= QUICK_MS) draft.closuresBegin = 'beside'
    } else draft.append({ type: 'emitted', name: step.name, attempt: step.attempt ?? 1, value: update.value })
  }
  if (isLast) for (const step of ofGroup()) loseAttempt(draft, step, true)
}

/** Ends an attempt whose worker will not report. It does not count if the worker has stopped in good order. */
export function loseAttempt(draft: Draft, step: Step, isCounted: boolean): void {
  endAttempt(
    draft,
    step,
    isCounted ? { end: LOST, delayMs: step.running?.delayMs } : { end: LOST, delayMs: 0, isReleased: true },
  )
}

function endAttempt(draft: Draft, step: Step, { end, delayMs, isReleased }: AttemptEnd): void {
  if (end.state === 'done' || delayMs === undefined) return draft.endStep(step, end)
  if (step.stopped !== undefined) return draft.endStep(step, STOPPED)
  const { name, attempt = 1 } = step
  const counted = end === LOST ? 'lost' : 'failed'
  const dueAt = draft.now + Math.ceil(delayMs)
  draft.append({ type: 'requeued', name, attempt, how: isReleased ? 'released' : counted, reason: end.reason, dueAt })
}
