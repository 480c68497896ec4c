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
  /** The explicit settings, and the defaults for all others. */
  settings = NO_SETTINGS
  abstract isPaused: boolean
  /**
   * The state of the queue-wide rate limit, cooldown and round-robin. Only stores with the feature `claimLimits`
   * persist it.
   */
  readonly gate: QueueGate = newGate()

  /** Replaces these settings. If the ageing changes, the ready messages and their key queues get new sort keys. */
  abstract configure(changes: Partial<SharedSettings>): void
  /** The message or the outcome that is stored under an id. */
  abstract read(id: string): Message | undefined
  /**
   * Lists up to `limit` messages of a state, sorted by `positionIn`, starting after the position `after`. Once the
   * listed messages total `maxBytes`, a store may omit the payloads of the rest.
   */
  abstract list(state: Listed, limit: number, after?: readonly number[], maxBytes?: number): readonly Message[]
  /**
   * The newest dead letters, newest first. With `before`, only those with a lower number. A store may leave out their
   * payloads.
   */
  abstract lastDead(limit: number, before?: number): readonly Message[]
  /** Counts the ready messages that are ahead of the given ready message. */
  abstract countAhead(message: Message): number
  /** The ready message that arrived first, whatever its priority. */
  abstract oldestReady(): Message | undefined
  /** The message with the earliest `dueAt`. `undefined` if no message has one. */
  abstract nextDue(): Message | undefined
  /** Deletes roughly up to `limit` outcomes that are past their retention. Returns whether more may be left. */
  abstract forgetOutcomes(limit: number): boolean
  /**
   * Creates the token for the claim that was just assigned `counters.fence`. The token must contain `secret`, and must
   * never be reused.
   */
  abstract newToken(secret: string, message: Message): string
  /** Stores a message whose id is free. */
  protected abstract insert(message: Message): void
  /** Removes a message from the list of its state, before its fields change. */
  protected abstract detach(message: Message): void
  /** Stores the fields of a detached message, and adds it to the list of its new state. */
  protected abstract attach(message: Message): void
  /** Deletes a detached message. */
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

  /** The key queues. `undefined` unless the present settings give each key a key queue: see `hasKeyQueues`. */
  get keyQueues(): KeyQueueStore | undefined {
    return undefined
  }

  /** The limits of single keys, under any settings. Only stores with the feature `keyLimits` have them. */
  get keyLimits(): KeyLimitStore | undefined {
    return undefined
  }

  /** The finished messages. Only stores with the feature `history` have them. */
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
   * Lists the retries in a state, without payloads, sorted by `positionOfRetry`. Only stores with an index of retries
   * implement `listRetries` and `countRetries`.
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
   * Whether this operation has reached the store's maximum transaction size. If so, the remaining upkeep is left for
   * the next operation.
   */
  get isFull(): boolean {
    return false
  }

  /** Above this number, `countAhead` need not be exact. */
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
