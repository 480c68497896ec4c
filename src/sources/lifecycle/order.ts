/**
 * Defines the sort order of the messages in each state. The backends use it for their indexes and for page cursors, so
 * that all of them deliver and list messages in the same order.
 *
 * Ready messages are sorted by `rank`, then `place`, then `arrival`. The stores have columns with these names. `place`
 * is a timestamp:
 *
 *   without ageing  `rank` is the priority, and `place` is the time of arrival
 *   with ageing     all priorities up to the cap share one rank, and `place` is the time of arrival plus `stepMs` for
 *                   each level of priority. Priorities above the cap keep their own ranks
 *
 * The passage of time does not change the sort key of a waiting message, so ageing needs no timer.
 */
import { type Ageing, MAX_PRIORITY } from '../../contract/settings/settings.ts'
import type { Message } from './message.ts'

/** The `rank` (the first sort field) that all messages share whose priority improves with `ageing`. */
export const AGEING_RANK = -1

/**
 * Caps `stepMs` at about two years. A longer step would not change the order in practice, and its multiples would
 * exceed the safe integers.
 */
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

/** Returns the sort key of a message within the list of a state. It is unique, so it also serves as a page cursor. */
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

/**
 * Returns the sort key of a message in the index of retries. A ready retry is sorted by `arrivedAt`, which is the end
 * of its delay unless it has kept its original position.
 */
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
