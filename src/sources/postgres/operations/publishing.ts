/**
 * Turns the reply to a call into hints.
 */
import { noChanges } from '../../lifecycle/changes.ts'
import { NEVER } from '../../lifecycle/message.ts'
import type { PostgresHints } from '../hints.ts'
import { RETRIER_MS } from '../sql/waking.ts'
import { fromText } from '../working-set/rows.ts'
import type { Conflict, Stored } from './calls.ts'
import type { ExactPlan } from './exact-plan.ts'
import type { QuickPlan } from './quick-plan.ts'

export function publishQuick(hints: PostgresHints, plan: QuickPlan, reply: Stored | Conflict): void {
  const hasNotified = 'hasNotified' in reply && reply.hasNotified
  for (const [queue, acked] of Object.entries(reply.taken ?? {})) {
    const changes = { ...noChanges(), isReady: true, ended: acked.map(fromText) }
    hints.publish(fromText(queue), changes, 0, true, { ...changes, isReady: !hasNotified })
  }
  if ('conflict' in reply) return
  for (const [index, { name, changes, now, hasDelay }] of [...plan.sets.values()].entries()) {
    const { wasHeldBack = true, hasWoken = false, isClaimable = true, isWatched = true } = reply.queues[index] ?? {}
    // If this call has claimed the message that it made ready, no other consumer need wake.
    changes.isReady = (changes.isReady || wasHeldBack || hasWoken) && isClaimable
    const unsent = hasNotified ? { ...changes, isReady: false, dueAt: hasDelay ? NEVER : changes.dueAt } : changes
    const dueAt = changes.dueAt + (reply.queues[index]?.hasPassedRetryOn ? RETRIER_MS : 0)
    hints.publish(name, { ...changes, dueAt }, now, isWatched, unsent)
  }
}

export function publishExact(hints: PostgresHints, plan: ExactPlan): void {
  for (const { name, changes, counters, snapshot, now, watchedUntil, isOutdated } of plan.sets.values()) {
    // The end of a delay or a lease needs a notice too, because most processes have no exact timer for it.
    if (counters.ready > snapshot.state.counters.ready && snapshot.state.hasWaiters) changes.isReady = true
    if (counters.ready === 0 && plan.claims > 0) changes.isReady = false
    // The server applies new settings of keys after the rules have run, so only a claim can tell which keys are open now.
    if (isOutdated) changes.isReady = true
    hints.publish(name, changes, now, watchedUntil > now)
  }
}
