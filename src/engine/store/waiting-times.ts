/**
 * Keeps the clock of a message running while its enqueue waits out an outage, under the option `waitForStoreMs`.
 *
 * A store counts `delayMs` and `ttlMs` from the arrival of a message. So the engine takes the wait off the delay, and
 * the rest of the wait off the time to live. Without an outage, a message keeps its times.
 */
import type { Clock } from '../../contract/clock.js'
import type { NewMessage } from '../../contract/driver.js'
import type { Entry } from '../../contract/queue.js'

type Entries = readonly Entry<unknown>[]

/** The messages that a call removes. Without an id and a key, those are all messages. */
type Removed = Partial<Record<'id' | 'key', string | undefined>>

export class WaitingTimes {
  /**
   * Each wait counts up to this one instant. With a clock reading for each message, a later message could lose a
   * millisecond more than an earlier one with the same delay, and overtake that one.
   */
  #downAt = Number.NEGATIVE_INFINITY
  #isNotedInThisTick = false
  /** For each id: the latest open enqueue that replaces a message of that id. */
  readonly #replacers = new Map<string, Entries>()
  /** The latest open cancel of each id, and the latest open purge of each key or of the queue. */
  readonly #removals = new Map<string, { readonly at: number }>()

  constructor(readonly queue: { readonly clock: Clock; readonly hints: { readonly outage: Error | undefined } }) {}

  add(entries: Entries): void {
    for (const { id, ifExists = 'keep' } of entries)
      if (id !== undefined && ifExists !== 'keep') this.#replacers.set(id, entries)
  }

  delete(entries: Entries): void {
    for (const { id } of entries)
      if (id !== undefined && this.#replacers.get(id) === entries) this.#replacers.delete(id)
  }

  /** Notes a cancel or a purge of delayed messages, for as long as that call is open. */
  whileRemoving<R>(subject: Removed, removing: Promise<R>): Promise<R> {
    const [name, removal] = [nameOf(subject), { at: this.queue.clock.now() }]
    this.#removals.set(name, removal)
    return removing.finally(() => this.#removals.get(name) === removal && this.#removals.delete(name))
  }

  /** Notes that the store has been down until now. */
  noteOutage(): void {
    if (this.#isNotedInThisTick) return
    this.#isNotedInThisTick = true
    this.#downAt = this.queue.clock.now()
    queueMicrotask(() => {
      this.#isNotedInThisTick = false
    })
  }

  /**
   * Returns the messages for one try of an enqueue that has waited since `since`.
   *
   * A message keeps its times if a later call replaces or removes it. Otherwise a worker could claim the outdated
   * message at once. The newer one would then be a duplicate, and the removal would come too late.
   */
  messagesOf(entries: Entries, messages: readonly NewMessage[], since: number): readonly NewMessage[] {
    const isRemoved = (subject: Removed): boolean =>
      (this.#removals.get(nameOf(subject))?.at ?? Number.NEGATIVE_INFINITY) >= since
    const waitedMsOf = ({ id, key }: NewMessage): number => {
      if (this.queue.hints.outage) this.noteOutage()
      const isOutdated = [{ id }, { key }, {}].some(isRemoved) || (this.#replacers.get(id) ?? entries) !== entries
      return isOutdated ? 0 : Math.max(0, Math.floor(this.#downAt - since))
    }
    if (this.queue.hints.outage) this.noteOutage()
    return messages.map((message) => withRunningTimes(message, waitedMsOf))
  }
}

function nameOf({ id, key = '' }: Removed): string {
  return id === undefined ? `key ${key}` : `id ${id}`
}

/**
 * The times are getters, because a driver may keep a try until its store is back. The driver of etcd does so, and
 * reads the messages when it plans their transaction.
 */
function withRunningTimes(message: NewMessage, waitedMsOf: (message: NewMessage) => number): NewMessage {
  const { delayMs, maxDelayMs = delayMs, ttlMs } = message
  if (delayMs === 0 && ttlMs === undefined) return message
  const readyAfterMs = Math.min(delayMs, maxDelayMs)
  const running = {
    ...message,
    get delayMs() {
      return Math.max(0, readyAfterMs - waitedMsOf(message))
    },
  }
  if (ttlMs === undefined) return running
  const ttlLeftMs = () => Math.min(ttlMs, Math.max(0, readyAfterMs + ttlMs - waitedMsOf(message)))
  return Object.defineProperty(running, 'ttlMs', { get: ttlLeftMs })
}
