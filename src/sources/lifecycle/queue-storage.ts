/**
 * How one queue is read and stored during one atomic operation. A backend implements the abstract members, and overrides the others
 * where its store differs. `QueueStore` makes the moves between the states of them.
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
  /** Epoch milliseconds, a whole number, the same during one operation. */
  abstract readonly now: number
  abstract readonly counters: Counters
  /** The settings that a process has set. The store keeps only these. */
  explicitSettings: Partial<SharedSettings> = {}
  /** The explicit settings, and the defaults for all others. */
  settings = NO_SETTINGS
  abstract isPaused: boolean
  /** What the limits of the whole queue have to remember. Only stores with `claimLimits` keep it. */
  readonly gate: QueueGate = newGate()

  /** Replaces these settings. If the ageing changes, the ready messages and their key queues get new sort keys. */
  abstract configure(changes: Partial<SharedSettings>): void
  /** The message or the outcome that is stored under an id. */
  abstract read(id: string): Message | undefined
  /**
   * The first messages of a state in the order of `positionIn`. With `after`, the first ones after that position. A store may leave
   * out the payloads of those that begin at `maxBytes` or later.
   */
  abstract list(state: Listed, limit: number, after?: readonly number[], maxBytes?: number): readonly Message[]
  /**
   * The newest dead letters, newest first. With `before`, only those with a lower number. A store may leave out their
   * payloads.
   */
  abstract lastDead(limit: number, before?: number): readonly Message[]
  /** How many ready messages come before a ready one. */
  abstract countAhead(message: Message): number
  /** The ready message that arrived first, whatever its priority. */
  abstract oldestReady(): Message | undefined
  /** The message with the earliest `dueAt`. `undefined` if no message has one. */
  abstract nextDue(): Message | undefined
  /** Deletes outcomes that are past their retention, about so many at most. Returns whether more may be left. */
  abstract forgetOutcomes(limit: number): boolean
  /** The token of the claim that has just got `counters.fence`. It holds the secret, and no other claim ever has the same. */
  abstract newToken(secret: string, message: Message): string
  /** Stores a message whose id is free. */
  protected abstract insert(message: Message): void
  /** Removes a message from the list of its state, before its fields change. */
  protected abstract detach(message: Message): void
  /** Stores the fields of a detached message, and adds it to the list of its new state. */
  protected abstract attach(message: Message): void
  /** Deletes a detached message. */
  protected abstract delete(message: Message): void

  /** Moves the `readyAt` of a new message to the clock of the store. Only a store that follows the date of its own process has this. */
  onOwnClock?(message: NewMessage): NewMessage

  /** The start of delays and leases. If they began at `now`, they would be too short by a fraction of a millisecond. */
  get nowRoundedUp(): number {
    return this.now
  }

  /** The earliest `dueAt`, or an earlier instant. A store may know it without reading the message. */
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

  /** The names of the queues of this topic's groups. Only stores with `topics` have this method and the next. */
  groups?(): Iterable<string>
  countGroups?(topic: string): number
  /** The retries of a state without payloads, in the order of `positionOfRetry`. Only a store with such an index has this method and the next. */
  listRetries?(state: RetryState, limit: number, after?: readonly number[]): readonly Message[]
  countRetries?(): RetryCount
  /** Deletes the queue with all that it holds. */
  abstract remove(): void
  /** Whether this process holds as many claims as the store keeps for one. The store sends a hint when there is room again. */
  isAtClaimLimit?(): boolean
  /** Called when a process opens the queue. */
  onOpen?(warnOfOldFormat: () => void): void
  /** Called after an operation that counts as a use of the queue. Only stores with `ephemeral` have this method. */
  onUse?(): void

  /** Whether the operation has reached the size that the store takes. The rest of the upkeep waits for the next operation. */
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

  /** The first dead letters, for `retention`. A store that deletes them in another way returns none. */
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
