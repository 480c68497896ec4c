/**
 * The storage interface through which the shared lifecycle rules read and write one queue, during one atomic operation.
 *
 * The subclass `QueueStore` builds the state transitions on top of it. Each backend except Redis extends `QueueStore`,
 * implements the abstract members here, and overrides the others where its store differs.
 */

import type { NewMessage } from '../../contract/driver/changes.ts'
import type { RetryCount, RetryState } from '../../contract/driver/waiting-retries.ts'
import { withDefaults } from '../../contract/settings/retries.ts'
import type { SharedSettings } from '../../contract/settings/settings.ts'
import type { Counters } from './counters.ts'
import { newGate, type QueueGate } from './gate.ts'
import type { HistoryStore } from './history.ts'
import type { KeyLimitStore } from './key-limits.ts'
import type { KeyQueueStore } from './key-queues.ts'
import { type Message, NEVER } from './message.ts'
import type { Listed } from './order.ts'

/** The settings of a queue that has stored none. */
export const NO_SETTINGS = withDefaults({})

export abstract class QueueStorage {
  abstract readonly name: string
  /** The current time in whole epoch milliseconds. It stays constant during one operation. */
  abstract readonly now: number
  abstract readonly counters: Counters
  /** The settings that a process has set. The store keeps only these. */
  explicitSettings: Partial<SharedSettings> = {}
  /** The effective settings: those that a process has set explicitly, and the defaults for all others. */
  settings = NO_SETTINGS
  abstract isPaused: boolean
  /**
   * The state of the queue-wide rate limit, cooldown and round-robin. Only stores with the feature `claimLimits`
   * persist it.
   */
  readonly gate: QueueGate = newGate()

  /**
   * Replaces the given settings. If the `ageing` setting changes, the store must recompute the sort order of the ready
   * messages and of their keys.
   */
  abstract configure(changes: Partial<SharedSettings>): void
  /** Returns the message with this id, which may be a finished one. */
  abstract read(id: string): Message | undefined
  /**
   * Lists up to `limit` messages of a state, in their sort order, starting after the sort key `after`. The function
   * `positionIn` defines the sort key for each state. Once the listed messages total `maxBytes`, a store may omit the
   * payloads of the remaining messages.
   */
  abstract list(state: Listed, limit: number, after?: readonly number[], maxBytes?: number): readonly Message[]
  /**
   * Returns the newest dead letters, newest first. With `before`, it returns only those whose sequence number is lower.
   * A store may leave out their payloads.
   */
  abstract lastDead(limit: number, before?: number): readonly Message[]
  /** Counts the ready messages that are ahead of the given ready message. */
  abstract countAhead(message: Message): number
  /** The ready message that arrived first, whatever its priority. */
  abstract oldestReady(): Message | undefined
  /**
   * Returns the message whose delay, lease or time to live expires first, which has the earliest `dueAt`. `undefined`
   * if no message has such a deadline.
   */
  abstract nextDue(): Message | undefined
  /**
   * Deletes roughly up to `limit` records of finished messages that are past their retention. Returns whether more may
   * be left.
   */
  abstract forgetOutcomes(limit: number): boolean
  /**
   * Creates the token with which the consumer of a new claim proves that it holds the message. The claim's sequence
   * number is the current `counters.fence`. The token must contain `secret`, and must never be reused.
   */
  abstract newToken(secret: string, message: Message): string
  /** Stores a message whose id is free. */
  protected abstract insert(message: Message): void
  /**
   * Removes a message from the index of its current state, such as the list of ready messages. This is called before
   * the message's fields change, and is followed by `attach` or `delete`.
   */
  protected abstract detach(message: Message): void
  /**
   * Stores the changed fields of a message that `detach` has removed from its index, and adds the message to the index
   * of its new state.
   */
  protected abstract attach(message: Message): void
  /** Deletes a message that `detach` has already removed from the index of its state. */
  protected abstract delete(message: Message): void

  /**
   * Converts the `readyAt` of a new message from `Date.now()` time to the store's clock. Only the memory store
   * implements it.
   */
  onOwnClock?(message: NewMessage): NewMessage

  /**
   * The current time, rounded up. Delays and leases start here, because starting at `now` would make them a fraction of
   * a millisecond too short.
   */
  get nowRoundedUp(): number {
    return this.now
  }

  /** A lower bound for the earliest `dueAt` of any message. A store can override it to avoid reading the message. */
  get nextDueAt(): number {
    return this.nextDue()?.dueAt ?? NEVER
  }

  /**
   * The storage for the state of each message key, which the round-robin between keys needs. `undefined` unless the
   * queue has `perKey` or a per-key `rate` (see `hasKeyQueues`).
   */
  get keyQueues(): KeyQueueStore | undefined {
    return undefined
  }

  /**
   * The storage for the limits that `setKeyLimits` gives to individual keys. It is available whatever the queue's
   * settings are, but only in stores with the feature `keyLimits`.
   */
  get keyLimits(): KeyLimitStore | undefined {
    return undefined
  }

  /** The storage for the queue's history of finished messages. `undefined` in a store without the feature `history`. */
  get history(): HistoryStore | undefined {
    return undefined
  }

  /**
   * Lists the queue names of this topic's groups. Only stores with the feature `topics` implement `groups` and
   * `countGroups`.
   */
  groups?(): Iterable<string>
  countGroups?(topic: string): number
  /**
   * Lists the failed messages that wait for a retry and are in the given state, without payloads. They are sorted by
   * their due time (see `positionOfRetry`). Only stores with an index of retries implement `listRetries` and
   * `countRetries`.
   */
  listRetries?(state: RetryState, limit: number, after?: readonly number[]): readonly Message[]
  countRetries?(): RetryCount
  /** Deletes the queue with all that it holds. */
  abstract remove(): void
  /**
   * Whether this process holds the maximum number of claims that the store allows per process. The store wakes the
   * consumers when they can claim again.
   */
  isAtClaimLimit?(): boolean
  /** Called when a process opens the queue. */
  onOpen?(warnOfOldFormat: () => void): void
  /**
   * Called after each operation that resets the idle timer of an ephemeral queue. Only stores with the feature
   * `ephemeral` implement it.
   */
  onUse?(): void

  /**
   * Whether this operation has reached the store's maximum transaction size. If so, remaining housekeeping, such as
   * processing expired delays and leases, is left for the next operation.
   */
  get isFull(): boolean {
    return false
  }

  /** The number at which `countAhead` may stop counting the messages ahead of a ready message. */
  get maxAhead(): number {
    return Number.POSITIVE_INFINITY
  }

  /** The lease that the store grants when a consumer requests `leaseMs`. */
  leaseFor(leaseMs: number): number {
    return Math.ceil(leaseMs)
  }

  /**
   * Returns the oldest dead letters, so that `retention` can delete them. A store that applies the retention in another
   * way returns an empty list.
   */
  oldestDead(limit: number): readonly Message[] {
    return this.list('dead', limit, undefined, 0)
  }

  /** The payload of a message that `read` has returned. A store may keep a payload apart from its message. */
  payloadOf(message: Message): Uint8Array {
    return message.bytes
  }

  protected useSettings(explicitSettings: Partial<SharedSettings>): void {
    this.explicitSettings = explicitSettings
    this.settings = withDefaults(explicitSettings)
  }
}
