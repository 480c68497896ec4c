/**
 * The order of the messages in each state.
 *
 * Ready messages are sorted by `rank`, then `place`, then `arrival`. The stores have columns of these names. `place` is an instant:
 *
 *   without ageing  the rank is the priority, and `place` is the instant of arrival
 *   with ageing     all priorities up to the cap share one rank, and `place` is the arrival plus the waiting time that the
 *                   priority costs. Priorities above the cap keep ranks of their own
 *
 * The sort key never changes while a message waits, so no timer has to raise a priority.
 */
import { type Ageing, MAX_PRIORITY } from '../../contract/settings/settings.ts'
import type { Message } from './message.ts'

/** The rank of all messages that age. */
export const AGEING_RANK = -1

/** About two years. A longer time would change no order, and its multiples would not be exact numbers. */
const MAX_MS_PER_PRIORITY = Math.floor(Number.MAX_SAFE_INTEGER / 2 / MAX_PRIORITY)

/** How long a message has to wait to gain one level of priority. */
export function msPerPriority({ stepMs }: Ageing): number {
  return Math.min(stepMs, MAX_MS_PER_PRIORITY)
}

export interface SortKey {
  readonly rank: number
  readonly place: number
}

export function sortKeyOf(priority: number, arrivedAt: number, ageing: Ageing | null): SortKey {
  if (ageing === null || priority > ageing.cap) return { rank: priority, place: arrivedAt }
  const waitMs = Math.round(priority * msPerPriority(ageing))
  return { rank: AGEING_RANK, place: arrivedAt + waitMs }
}

/** The states whose messages a queue can list. */
export type Listed = 'ready' | 'delayed' | 'claimed' | 'dead'

/** The position of a message in the list of a state. No two messages have the same. */
export function positionIn(state: Listed, message: Message): readonly number[] {
  switch (state) {
    case 'ready':
      return [message.rank, message.place, message.arrival]
    case 'delayed':
      return [message.dueAt, message.arrival]
    case 'claimed':
      return [message.claim?.fence ?? 0]
    case 'dead':
      return [message.ending?.number ?? 0]
  }
}

/** The position of a retry in the index of its state. A retry arrives when its delay ends, unless it has kept its position in its key. */
export function positionOfRetry({
  state,
  dueAt,
  arrivedAt,
  arrival,
}: Message): readonly [dueAt: number, arrival: number] {
  return [state === 'ready' ? arrivedAt : dueAt, arrival]
}

/** Sorts messages by their arrival, whatever their priorities. */
export function byArrival<M extends Pick<Message, 'arrivedAt' | 'arrival'>>(a: M, b: M): number {
  return a.arrivedAt - b.arrivedAt || a.arrival - b.arrival
}

export function bySortKey(a: Message, b: Message): number {
  return a.rank - b.rank || a.place - b.place || a.arrival - b.arrival
}

export function byDueAt(a: Message, b: Message): number {
  return a.dueAt - b.dueAt || a.arrival - b.arrival
}

export function byEnding(a: Message, b: Message): number {
  return (a.ending?.number ?? 0) - (b.ending?.number ?? 0)
}

export function byFence(a: Message, b: Message): number {
  return (a.claim?.fence ?? 0) - (b.claim?.fence ?? 0)
}

export function isAfter(position: readonly number[], other: readonly number[]): boolean {
  const index = position.findIndex((value, at) => value !== other[at])
  return index !== -1 && (position[index] as number) > (other[index] as number)
}
