/**
 * Lets an urgent message skip ahead in a queue that has `ageing` and serves its message keys round-robin. Without this
 * rule, a key with a new message would wait for the next round, however urgent the message is.
 *
 * A key joins the current round if both of these are true:
 *
 * - The new message is the key's first, and no message of the key was claimed since the key was last empty. So a key
 *   with a backlog is never served twice in one round.
 * - The new message is more urgent than a message that is still waiting in the round.
 *
 * A steady stream of new keys could keep the round from ever finishing, and starve the keys with a backlog. So whenever
 * keys join, the first key that they would overtake is moved ahead of them.
 *
 * The comparison treats the new message as arriving now, even if it was due earlier. So only a lower priority number
 * makes it more urgent, not its age.
 *
 * `runWithUpkeep` applies the rule once, at the end of an operation. That gives the same order as Redis and PostgreSQL,
 * which store a whole batch at once.
 */
import { changeKeyQueue, type KeyQueue, NO_KEY } from './key-queues.ts'
import type { Message } from './message.ts'
import { AGEING_RANK, sortKeyOf } from './order.ts'
import type { QueueStore } from './queue-store.ts'

/**
 * Lets a message key join the current round of the round-robin, if it has a sufficiently urgent message that has become
 * ready since the last call.
 */
export function admitUrgentKeys(queue: QueueStore): void {
  if (queue.newlyReady.length === 0) return
  const { keyQueues, gate } = queue
  const overtakenBy = new Map<number, string | undefined>()
  let leastUrgent = -1
  for (const message of queue.newlyReady.splice(0)) {
    const { key = NO_KEY, priority } = message
    if (!mayJoin(keyQueues?.read(key), message, gate.turn)) continue
    if (!overtakenBy.has(priority)) overtakenBy.set(priority, firstKeyBehind(queue, priority))
    if (overtakenBy.get(priority) === undefined) continue
    setTurn(queue, key, gate.turn)
    leastUrgent = Math.max(leastUrgent, priority)
  }
  const overtaken = overtakenBy.get(leastUrgent)
  if (overtaken !== undefined) setTurn(queue, overtaken, gate.turn - 1)
}

/**
 * Whether a key is waiting for the next round of the round-robin, while other keys with the same priority rank are
 * still in the current round. Always `false` without `ageing`.
 */
export function waitsForNextRound({ keyQueues, gate, settings }: QueueStore, key = NO_KEY): boolean {
  const own = settings.ageing ? keyQueues?.read(key) : undefined
  const next = own && own.turn > gate.turn ? keyQueues?.nextRound(1)[0] : undefined
  const first = next && keyQueues?.read(next.key ?? NO_KEY)
  return first !== undefined && first.rank === own?.rank && first.turn < own.turn
}

/**
 * Whether a key may join the current round because of `message`. The message must be the key's first, and no message of
 * the key may have been claimed since the key was last empty. `HAS_HAD_TURN` records such a claim. Older releases do
 * not set it, so a claimed or retrying message also counts as evidence.
 */
function mayJoin(keyQueue: KeyQueue | undefined, message: Message, presentTurn: number): boolean {
  if (!keyQueue?.isOpen || keyQueue.turn <= presentTurn) return false
  const { rank, arrival, restsUntil, claimed, waiting } = keyQueue
  return rank === AGEING_RANK && arrival === message.arrival && restsUntil === 0 && claimed + waiting === 0
}

function firstKeyBehind(
  { keyQueues, gate, settings, counters, now }: QueueStore,
  priority: number,
): string | undefined {
  const arrivedAt = Math.max(now, counters.latestArrivalAt)
  const waitMs = sortKeyOf(priority, 0, settings.ageing).place
  return keyQueues?.firstOpenBehind?.(gate.turn, arrivedAt, waitMs)
}

function setTurn(queue: QueueStore, key: string, turn: number): void {
  changeKeyQueue(queue, key, (keyQueue) => {
    keyQueue.turn = turn
  })
}
