/**
 * Lets queue operations read sorted lists of messages, such as the ready or the delayed messages, from a snapshot of a
 * PostgreSQL queue. `ExactSet` uses it. The snapshot has only the first rows of each list, which a `Window` keeps in
 * order while the operations move messages.
 */

import { NO_KEY } from '../../lifecycle/key-queues.ts'
import { type Message, NEVER } from '../../lifecycle/message.ts'
import {
  byArrival,
  byDueAt,
  byEnding,
  byFence,
  bySortKey,
  isAfter,
  type Listed,
  positionIn,
} from '../../lifecycle/order.ts'
import { fromText } from './rows.ts'
import { idOfList, type ListName, type MessageList } from './snapshot.ts'
import { type Order, Window } from './window.ts'
import type { WorkingSet } from './working-set.ts'

const inState = (state: Listed, compare: Order<Message>['compare']): Order<Message> => ({
  compare,
  includes: (message) => message.state === state,
})

const ORDERS: Readonly<Partial<Record<ListName['list'], Order<Message>>>> = {
  ready: inState('ready', bySortKey),
  oldest: inState('ready', byArrival),
  oldestOfKey: inState('ready', byArrival),
  delayed: inState('delayed', byDueAt),
  claimed: inState('claimed', byFence),
  dead: inState('dead', byEnding),
  lastDead: inState('dead', (a, b) => byEnding(b, a)),
  due: { compare: byDueAt, includes: ({ dueAt }: Message) => dueAt !== NEVER },
} satisfies Record<MessageList, unknown>

/** The lists of messages that a snapshot has loaded, kept up to date while operations move messages. */
export class MessageLists {
  readonly queue: WorkingSet
  readonly #windows = new Map<string, Window<Message>>()

  constructor(queue: WorkingSet) {
    this.queue = queue
    const { lists, rows } = queue.snapshot
    for (const [listId, { name, items, isComplete }] of lists) {
      const order = orderOf(name)
      if (!order) continue
      const ids = (items as readonly string[]).map(fromText)
      const end = isComplete ? undefined : rows.get(ids.at(-1) as string)?.message
      const messages = ids.map((id) => queue.read(id) as Message)
      this.#windows.set(listId, new Window(order, messages, end, (limit) => queue.miss().addList(name, limit)))
    }
  }

  /**
   * Returns the loaded part of a list. If the list is not loaded, returns `undefined`, and requests its first `limit`
   * messages for the next snapshot.
   */
  windowOf(name: ListName, limit: number): Window<Message> | undefined {
    const window = this.#windows.get(idOfList(name))
    if (!window) this.queue.miss().addList(name, limit)
    return window
  }

  first(name: ListName, limit: number): readonly Message[] {
    return limit > 0 ? (this.windowOf(name, limit)?.first(limit) ?? []) : []
  }

  add(message: Message): void {
    for (const window of this.#windows.values()) window.add(message)
  }

  remove(message: Message): void {
    for (const window of this.#windows.values()) window.remove(message)
  }
}

function orderOf({ list, position, key }: ListName): Order<Message> | undefined {
  const order = ORDERS[list]
  if (order && key !== undefined)
    return { ...order, includes: (message) => order.includes(message) && (message.key ?? NO_KEY) === key }
  if (!order || !position) return order
  const isBehind = (message: Message): boolean => isAfter(positionIn(list as Listed, message), position)
  return { ...order, includes: (message) => order.includes(message) && isBehind(message) }
}
