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

/** The messages that a call concerns. Without an id and a key, those are all messages. */
type Scope = Partial<Record<'id' | 'key', string | undefined>>

export class WaitingTimes {
  /**
   * Each wait counts up to this one instant. With a clock reading for each message, a later message could lose a
   * millisecond more than an earlier one with the same delay, and overtake that one.
   */
  #downAt = Number.NEGATIVE_INFINITY
  #isNotedInThisTick = false
  /** For each id: the latest open enqueue that replaces a message of that id. */
  readonly #replacers = new Map<string, Entries>()
  /** The latest open call of `keepDelaysDuring` for each id, for each key, and for the queue. */
  readonly #laterCalls = new Map<string, { readonly at: number }>()

  constructor(readonly queue: { readonly clock: Clock; readonly hints: { readonly outage: Error | undefined } }) {}

  add(entries: Entries): void {
    for (const { id, ifExists = 'keep' } of entries)
      if (id !== undefined && ifExists !== 'keep') this.#replacers.set(id, entries)
  }

  delete(entries: Entries): void {
    for (const { id } of entries)
      if (id !== undefined && this.#replacers.get(id) === entries) this.#replacers.delete(id)
  }

  /** Lets the messages of earlier enqueues keep their delay, while a call that deletes or pauses them is open. */
  keepDelaysDuring<R>(scope: Scope, calling: Promise<R>): Promise<R> {
    const [name, call] = [nameOf(scope), { at: this.queue.clock.now() }]
    this.#laterCalls.set(name, call)
    return calling.finally(() => this.#laterCalls.get(name) === call && this.#laterCalls.delete(name))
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
   * A message keeps its delay if a later call replaces, deletes or pauses it. Otherwise a delayed message would arrive
   * ready. A worker could claim that message before the call, and a purge of the ready messages would delete it.
   * Only a call for its id also keeps its time to live, because the message may outlast a pause or a purge.
   */
  messagesOf(entries: Entries, messages: readonly NewMessage[], since: number): readonly NewMessage[] {
    const hasLaterCall = (scope: Scope): boolean =>
      (this.#laterCalls.get(nameOf(scope))?.at ?? Number.NEGATIVE_INFINITY) >= since
    const waitedMsOf = ({ id }: NewMessage): number => {
      if (this.queue.hints.outage) this.noteOutage()
      const isOutdated = hasLaterCall({ id }) || (this.#replacers.get(id) ?? entries) !== entries
      return isOutdated ? 0 : Math.max(0, Math.floor(this.#downAt - since))
    }
    const keepsDelay = ({ key }: NewMessage): boolean => hasLaterCall({ key }) || hasLaterCall({})
    if (this.queue.hints.outage) this.noteOutage()
    return messages.map((message) => withRunningTimes(message, waitedMsOf, keepsDelay))
  }
}

function nameOf({ id, key = '' }: Scope): string {
  return id === undefined ? `key ${key}` : `id ${id}`
}

/**
 * The times are getters, because a driver may keep a try until its store is back. The driver of etcd does so, and
 * reads the messages when it plans their transaction.
 */
function withRunningTimes(
  message: NewMessage,
  waitedMsOf: (message: NewMessage) => number,
  keepsDelay: (message: NewMessage) => boolean,
): NewMessage {
  const { delayMs, maxDelayMs = delayMs, ttlMs } = message
  if (delayMs === 0 && ttlMs === undefined) return message
  const readyAfterMs = Math.min(delayMs, maxDelayMs)
  const running = {
    ...message,
    get delayMs() {
      return keepsDelay(message) ? readyAfterMs : Math.max(0, readyAfterMs - waitedMsOf(message))
    },
  }
  if (ttlMs === undefined) return running
  const ttlLeftMs = () => Math.min(ttlMs, Math.max(0, readyAfterMs + ttlMs - waitedMsOf(message)))
  return Object.defineProperty(running, 'ttlMs', { get: ttlLeftMs })
}
