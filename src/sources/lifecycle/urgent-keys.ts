/**
 * Lets an urgent message go first in a queue with `ageing`, although its key would wait for the next round.
 *
 * A key joins the present round if both of these hold:
 *
 *   - It has had no turn since it last was empty, and a new message has become its first.
 *   - That message is more urgent than one that still waits in the round.
 *
 * So a key with a backlog never gets two turns in a round. In return, the first less urgent key of the round goes before the keys that
 * join. Otherwise a steady stream of new keys would keep the round from ending, and each key with a backlog would starve.
 *
 * The message counts as if it arrived now, even if it was due earlier. So only a lower priority number lets a key join.
 * The rule applies at the end of an operation, because Redis and PostgreSQL store all messages of a batch at once.
 */
import { changeKeyQueue, type KeyQueue, NO_KEY } from './key-queues.ts'
import type { Message } from './message.ts'
import { AGEING_RANK, sortKeyOf } from './order.ts'
import type { QueueStore } from './queue-store.ts'

/** Applies the rule to the messages that have become ready since the last call. */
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

/** Whether other keys have their turn in the present round, while this open key queue waits for the next. */
export function waitsForNextRound({ keyQueues, gate, settings }: QueueStore, key = NO_KEY): boolean {
  const own = settings.ageing ? keyQueues?.read(key) : undefined
  const next = own && own.turn > gate.turn ? keyQueues?.nextRound(1)[0] : undefined
  const first = next && keyQueues?.read(next.key ?? NO_KEY)
  return first !== undefined && first.rank === own?.rank && first.turn < own.turn
}

/** Earlier releases leave no mark of a turn in `restsUntil`, so the claimed and waiting messages count too. */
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
