/**
 * Decides whether a database call has changed anything that waiting consumers need to know, such as a message that has
 * become ready. `Executor` calls these functions with the computed changes and the server's reply. They pass the result
 * to `PostgresHints`, which wakes the consumers.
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
    // Wake other consumers only if a message is still claimable. The same database call may have made a message ready,
    // and then claimed it.
    changes.isReady = (changes.isReady || wasHeldBack || hasWoken) && isClaimable
    const unsent = hasNotified ? { ...changes, isReady: false, dueAt: hasDelay ? NEVER : changes.dueAt } : changes
    const dueAt = changes.dueAt + (reply.queues[index]?.hasPassedRetryOn ? RETRIER_MS : 0)
    hints.publish(name, { ...changes, dueAt }, now, isWatched, unsent)
  }
}

export function publishExact(hints: PostgresHints, plan: ExactPlan): void {
  for (const { name, changes, counters, snapshot, now, watchedUntil, isOutdated } of plan.sets.values()) {
    // Also wake the consumers if a delay or a lease has expired and made a message ready. Only one idle process has a
    // timer for that exact time.
    if (counters.ready > snapshot.state.counters.ready && snapshot.state.hasWaiters) changes.isReady = true
    if (counters.ready === 0 && plan.claims > 0) changes.isReady = false
    // The settings that order the messages have changed, or the queue was removed. The server applies that itself, so
    // this process cannot tell which messages are claimable now. Wake the consumers, so that they find out by claiming.
    if (isOutdated) changes.isReady = true
    hints.publish(name, changes, now, watchedUntil > now)
  }
}
