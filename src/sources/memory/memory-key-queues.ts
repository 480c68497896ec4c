import { type Compare, SortedList } from '../backend/sorted-list.js'
import { byDueAtAndKey, byTurn, type KeyQueue, type KeyQueueStore, NO_KEY } from '../lifecycle/key-queues.js'
import { type Message, NEVER } from '../lifecycle/message.js'

/** The key queues of a queue in memory: the records, and the ready messages of each key. */
export class MemoryKeyQueues implements KeyQueueStore {
  readonly #keyQueues = new Map<string, KeyQueue>()
  readonly #ready = new Map<string, SortedList<Message>>()
  readonly #open = new SortedList<KeyQueue>(byTurn)
  readonly #due = new SortedList<KeyQueue>(byDueAtAndKey)

  constructor(readonly order: Compare<Message>) {}

  read(key: string): KeyQueue | undefined {
    return this.#keyQueues.get(key)
  }

  write(keyQueue: KeyQueue): void {
    this.delete(keyQueue.key)
    this.#keyQueues.set(keyQueue.key, keyQueue)
    if (keyQueue.isOpen) this.#open.insert(keyQueue)
    if (keyQueue.dueAt !== NEVER) this.#due.insert(keyQueue)
  }

  delete(key: string): void {
    const keyQueue = this.#keyQueues.get(key)
    if (!keyQueue) return
    this.#keyQueues.delete(key)
    if (keyQueue.isOpen) this.#open.remove(keyQueue)
    if (keyQueue.dueAt !== NEVER) this.#due.remove(keyQueue)
  }

  keys(): readonly string[] {
    return [...this.#keyQueues.keys()]
  }

  frontOf(key: string): Message | undefined {
    return this.#ready.get(key)?.head
  }

  next(): Message | undefined {
    const keyQueue = this.#open.head
    return keyQueue && this.frontOf(keyQueue.key)
  }

  nextDue(): KeyQueue | undefined {
    return this.#due.head
  }

  /** How many messages of the same key come before a ready one. */
  countAhead(message: Message): number {
    return this.#ready.get(message.key ?? NO_KEY)?.countBefore(message) ?? 0
  }

  add(message: Message): void {
    const key = message.key ?? NO_KEY
    const ready = this.#ready.get(key) ?? new SortedList(this.order)
    this.#ready.set(key, ready)
    ready.insert(message)
  }

  remove(message: Message): void {
    const key = message.key ?? NO_KEY
    const ready = this.#ready.get(key)
    ready?.remove(message)
    if (ready?.size === 0) this.#ready.delete(key)
  }
}
