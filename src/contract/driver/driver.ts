/**
 * The driver contract: the only thing that a backend writes.
 *
 * Topics, groups and requests have names of their own: see `../reserved/names.ts`.
 */
import type { Observable, SchedulerLike } from 'rxjs'
import type { KeyLimits, KeyLimitsEntry, SharedSettings } from '../settings/settings.ts'
import type { BookReply, BookRequest } from './bookings.ts'
import type {
  Cancel,
  CancelReply,
  ChangedPage,
  ClaimReply,
  ClaimRequest,
  EnqueueStatus,
  ExpectedState,
  Losses,
  NewMessage,
  PurgeState,
  Renewal,
  RenewResult,
  RequestToken,
  RetryReply,
  SettleCommand,
  SettleResult,
  StoredPayloads,
  SweepReply,
  TakeBackRequest,
  TakeBackResult,
} from './changes.ts'
import type { ExportedMessage, ExportedQueue, ExportSelection, ImportBatch } from './copying.ts'
import type { DriverFeatures } from './features.ts'
import type { Hint } from './hints.ts'
import type {
  DeadPage,
  Explanation,
  FoundHeads,
  HeadSearch,
  HistoryPage,
  InspectedMessage,
  KeyPage,
  Page,
  Paged,
  PagedHistory,
  PagedOfKey,
  Pauses,
  PurgePage,
  QueueStats,
  StoredDeadLetter,
  StoredMessage,
  StoredOutcome,
} from './listings.ts'
import type { StoreSpace } from './space.ts'
import type { FailingKeys } from './stored-outages.ts'
import type { RetryCount, RetryEnd, RetryPage, SeenRetry } from './waiting-retries.ts'

export type {
  Ageing,
  Ephemeral,
  HistoryLimits,
  KeyLimits,
  KeyLimitsEntry,
  Limits,
  PerKey,
  Rate,
  Retention,
  SharedSettings,
} from '../settings/settings.ts'
export { DEFAULT_SETTINGS, EPHEMERAL_SETTINGS, MAX_PRIORITY } from '../settings/settings.ts'
export type { BookReply, BookRequest, Permit, Wish } from './bookings.ts'
export * from './changes.ts'
export * from './copying.ts'
export * from './features.ts'
export type * from './hints.ts'
export * from './listings.ts'
export type { StoreSpace } from './space.ts'
export type * from './stored-outages.ts'
export type { RetryCount, RetryEnd, RetryPage, SeenRetry } from './waiting-retries.ts'

/** The address of a store in the network, without a user or a password. */
export interface ServerAddress {
  /** A host name, an IP address, or the path of a socket. */
  readonly address: string
  readonly port?: number | undefined
}

/** One store with many queues. It connects at first use, not when it is created. */
export interface Backend {
  /** The kind of store, for error messages: `'memory'`, `'sqlite'`, … */
  readonly name: string
  readonly features: DriverFeatures
  /** The server address for tracing spans. With several nodes or sentinels, this is the first that was configured. */
  readonly server?: ServerAddress | undefined
  /** The clock of all queues on this backend. Default: real time, which never jumps back. */
  readonly scheduler?: SchedulerLike
  /** Returns the driver of one queue. Does no I/O. */
  open(queue: string, owner: BackendOwner): QueueDriver
  /**
   * Resolves to the names of all queues in the store, sorted. Changes nothing there, and does not create a missing file.
   *
   * Rejects with `BackendUnavailableError` when the store cannot be reached, and with `ClosedError` after `close()`. etcd
   * takes one request for each queue. Redis scans all keys of the database.
   */
  queues(): Promise<readonly string[]>
  /** As `queues`, for `millrace copy`: it includes the queues of the topics themselves, and bypasses any cache. */
  exportNames?(): Promise<readonly string[]>
  /** Resolves to the free space of the store, or to `undefined` if the store knows no limit. Changes nothing there. */
  space?(): Promise<StoreSpace | undefined>
  /** Whether a settlement in one queue can carry a message to the other. Default: it can. */
  canReach?(from: string, to: string): boolean
  /**
   * Calls `close()` of every owner, then disconnects from the store. A second call is harmless. `await using` calls it on
   * each backend of Millrace.
   *
   * Until the last worker has stopped, handlers can still use every queue. But no worker takes a new message, so only a worker in
   * another process can answer a `queue.request()`.
   */
  close(): Promise<void>
}

/** The queue object that opened a driver. */
export interface BackendOwner {
  close(): Promise<unknown>
  /** Passes a warning of the backend to `onWarning`. Returns false if the program has dropped the queue object. */
  warn?(code: string, message: string): boolean
  /** Call this when the store has finished part of a long operation that the queue's calls are waiting for. Their timeouts then restart. */
  onProgress?(): void
}

/**
 * Runs requests inside a transaction that the caller has begun on its own connection. They are committed or rolled back with
 * it. Each method is synchronous. If it throws, it has changed nothing. But a store that fails, on a full disk say, may roll
 * back the whole transaction.
 */
export interface OwnTransaction {
  settings(connection: object, proposed: Partial<SharedSettings>): SharedSettings
  enqueue(connection: object, batch: readonly NewMessage[]): readonly EnqueueStatus[]
  settle(connection: object, command: SettleCommand): SettleResult
  /** `cancelIn`, `setIn` and `removeIn` need this method and the next two. */
  cancel?(connection: object, cancel: Cancel): CancelReply | 'changed'
  read?(connection: object, ids: readonly string[]): StoredPayloads
  /** Makes one atomic operation of the requests in `work`, also if the caller has begun no transaction. */
  together?<T>(connection: object, work: () => T): T
}

/** A transaction that the caller has begun on its own connection to a SQL server: a client of `pg`, a manager of TypeORM, or an adapter. */
export interface SqlTransaction {
  /** Runs one statement, in which `$1` stands for the first value. On PostgreSQL, it may also resolve to the rows themselves. */
  query(text: string, values: string[]): PromiseLike<{ readonly rows: readonly unknown[] }>
}

/**
 * As {@link OwnTransaction}, for an asynchronous store. No method may wait for a connection of a pool, because the caller may
 * hold the last one. The engine never repeats these calls, and passes their errors on to the caller.
 */
export interface AsyncTransactions {
  /** Returns what `QueueDriver.settings` would return. Need not store the proposal, because `enqueue` gets it too. */
  settings(transaction: SqlTransaction, proposed: Partial<SharedSettings>): Promise<SharedSettings>
  /**
   * The commit stores the messages in batch order, and also each proposed setting that has no stored value. The store then drops a
   * duplicate, and turns a message that does not fit into a dead letter.
   */
  enqueue(transaction: SqlTransaction, batch: readonly NewMessage[], proposed: Partial<SharedSettings>): Promise<void>
  /** Returns `undefined` if the claim is not live. Otherwise no other consumer gets the message while the transaction is open. */
  ack(transaction: SqlTransaction, command: SettleCommand & { readonly kind: 'ack' }): Promise<PendingAck | undefined>
  /**
   * The commit applies the cancels in their order among the transaction's enqueues, and stores `proposed` as `enqueue` does.
   * `cancelWithin`, `setWithin` and `removeWithin` need this method and the next.
   */
  cancel?(transaction: SqlTransaction, cancels: readonly Cancel[], proposed: Partial<SharedSettings>): Promise<void>
  /** May miss what the queue has not applied yet, of this transaction or of another. */
  read?(transaction: SqlTransaction, ids: readonly string[]): Promise<StoredPayloads>
}

/** An ack in a caller's transaction. The engine renews the claim, and sends no settlement, until the transaction has ended. */
export interface PendingAck {
  /** The engine polls the acks with one id together, so the driver can read their states with one statement. */
  readonly transactionId?: string
  /**
   * Never waits for the transaction. A rollback to an earlier savepoint counts as `'rolled-back'`. Reads through `via` if that is
   * given. Otherwise uses a connection of the backend, and rejects as a method of the driver does.
   */
  state(via?: SqlTransaction): Promise<'open' | 'committed' | 'rolled-back'>
}

/**
 * One queue of a backend. The engine calls its methods, and each of them keeps these rules:
 *
 * - **Promises.** It returns a native promise, which settles.
 * - **Retries.** A method that changes something takes a {@link RequestToken}. When the engine has lost a response, it sends
 *   the request again with the same `session` and `seq`. The driver then returns its first response again and changes nothing.
 * - **Errors.** It rejects with `BackendUnavailableError` when it does not know whether the store has carried out the
 *   request. The engine then retries it. Any other error is final, and means that nothing was changed.
 * - **Atomicity.** One `enqueue` stores its whole batch or nothing. One settle command is one atomic operation, together with the
 *   messages that it carries. The commands of one `settle` call do not depend on each other.
 * - **A claim always gets a response.** The engine releases the messages that it does not want any more. It can do so only if it
 *   learns what was granted.
 *
 * Times are epoch milliseconds by the store's clock. Durations are milliseconds.
 */
export interface QueueDriver {
  /**
   * Stores each proposed setting that has no stored value yet. Returns `withDefaults` of all stored settings, whose
   * `maxDeliveries` the store enforces. Stores nothing if that would make an existing queue ephemeral.
   *
   * An empty proposal only reads. For any other proposal, an ephemeral queue or a group also returns its `generation`.
   */
  settings(proposed: Partial<SharedSettings>): Promise<SharedSettings & Partial<Pick<Losses, 'generation'>>>
  /** Stores these settings for all processes, and returns all stored settings. */
  configure(changes: Partial<SharedSettings>): Promise<SharedSettings>

  /**
   * Stores the whole batch in its order, or nothing. Returns one status for each message. The second message of an id in one
   * batch is a duplicate, unless it has `ifExists: 'again'`. The queue of a topic stores a copy of the batch in each of its groups instead.
   *
   * With `hasNewIds`, the engine has just generated all ids of the batch, so no message is a duplicate. A driver may ignore that.
   */
  enqueue(batch: readonly NewMessage[], token: RequestToken, hasNewIds?: boolean): Promise<readonly EnqueueStatus[]>
  /** First processes everything that is due, as `sweep` does. Then grants ready messages. Never waits for one. */
  claim(request: ClaimRequest): Promise<ClaimReply>
  /** Ends claims. Returns one result for each command. */
  settle(commands: readonly SettleCommand[], token: RequestToken): Promise<readonly SettleResult[]>
  /** Renews the leases of live claims. Returns one result for each. Takes no token, because a repeat does no harm. */
  renew(renewals: readonly Renewal[]): Promise<readonly RenewResult[]>
  /** Processes everything that is due, for `limit` messages at most: ends delays, leases and times to live. */
  sweep(limit: number): Promise<SweepReply>

  /** Hints for this queue. The driver listens to the store while anybody subscribes to them. */
  arrivals(): Observable<Hint>

  stats(): Promise<QueueStats>
  list(state: StoredMessage['state'], page: Page): Promise<Paged<StoredMessage>>
  /**
   * As `list`, for one key. The cost must not grow with the messages of other keys. After `'unindexed'`, the engine searches `list` itself.
   * After `'indexing'` it asks again, because the store has built one more part of its index.
   */
  listOfKey?(key: string, state: 'ready' | 'delayed', page: KeyPage): Promise<PagedOfKey | 'unindexed' | 'indexing'>
  deadLetters(page: Page): Promise<Paged<StoredDeadLetter>>
  /**
   * Makes dead letters ready again, as new arrivals with attempt 1. Returns for each id whether it was a dead letter. A message that has
   * died after `diedUntil` counts as none, because the caller has not seen that death.
   */
  requeueDead(ids: readonly string[], token: RequestToken, diedUntil?: number): Promise<readonly boolean[]>
  /**
   * For each dead letter, stores its message and deletes the dead letter, in one atomic operation. An entry of this queue itself must be in
   * the dead state. A full queue refuses the message, also with `dropOldest`. Returns one result for each dead letter.
   */
  takeBack?(request: TakeBackRequest, token: RequestToken): Promise<readonly TakeBackResult[]>
  /** Deletes dead letters and frees their ids. Reads `diedUntil` and answers as `requeueDead` does. */
  purgeDead(ids: readonly string[], token: RequestToken, diedUntil?: number): Promise<readonly boolean[]>
  /**
   * Lists the messages of `page.state` that wait for a retry, each with the `dueAt` at which its delay ends or has ended. A page may be
   * empty although another follows.
   */
  retries?(page: RetryPage): Promise<Paged<StoredMessage>>
  /** Counts the retries of both states. The cost must be bounded, however long the queue is. */
  countRetries?(): Promise<RetryCount>
  /**
   * Makes these retries ready with their attempts, or makes them dead letters with their last errors. Either way they are no retries
   * afterwards. Leaves a message alone unless it is delayed until this `dueAt`, or is a ready retry with this `attempt`. Returns how many
   * it has changed.
   */
  endRetries?(seen: readonly SeenRetry[], end: RetryEnd, token: RequestToken): Promise<number>
  /** Deletes messages in these states, `limit` at most. Returns how many: fewer than `limit` means that none is left. */
  purge(states: readonly PurgeState[], limit: number, token: RequestToken): Promise<number>
  /** Deletes the messages of one key among a page of a state. Without this method the engine refuses to purge a key. */
  purgeKey?(key: string, state: PurgeState, page: PurgePage, token: RequestToken): Promise<ChangedPage>
  /** Pauses the queue, or one key of it. Refuses a key with `InvalidOptionError` if the queue has no key queues. */
  pause(key?: string): Promise<void>
  /** Ends the pause, and a cooldown, of the queue or of one key. A failing key opens for its next probe. With `'keep'`, a pause stays. */
  resume(key?: string, pause?: 'keep'): Promise<void>
  /** As `resume`, unless `stats` has counted another pause than these `pausesTotal`. Returns whether it has resumed. */
  resumeUnlessPausedAgain?(key: string | undefined, pausesTotal: number): Promise<boolean>
  /** Returns paused keys, `limit` at most, also those without a message. The cost must not grow with the number of other keys. */
  pausedKeys?(limit: number): Promise<readonly string[]>
  /**
   * Under `perKey`, searches one page for the messages of a key that an outage has delayed, and makes them ready. A repeat does no harm.
   */
  endOutageWaits?(key: string, page: Page): Promise<ChangedPage>
  /** Returns the keys that have the record of an outage, and lists `limit` of them at most. */
  failingKeys?(limit: number): Promise<FailingKeys>
  /** Also deletes the outcome of a request that has ended. */
  cancel(id: string, token: RequestToken): Promise<CancelReply>
  /** Checks `expect` as `queue.cancel` describes it, and cancels, in one atomic operation. */
  cancelIfUnchanged?(id: string, token: RequestToken, expect: ExpectedState): Promise<CancelReply | 'changed'>
  /** Checks `expect`, and makes one message ready now, in one atomic operation. A `cancel` hint follows if that ends a claim. */
  retry?(id: string, token: RequestToken, expect?: ExpectedState): Promise<RetryReply>
  /**
   * Returns a message that is waiting, claimed or dead, with all that the store keeps of it. With `isBrief`, the driver may leave out the
   * fields that cost a search: `blockedBy`, and all facts of a claim except its `progress`. `queue.get` shows
   * `claimedAt` and `cancelRequested` only if the driver returns them. With `withoutPayload`, it should leave `bytes` empty.
   */
  inspect?(
    id: string,
    options?: { readonly isBrief?: boolean; readonly withoutPayload?: boolean },
  ): Promise<InspectedMessage | undefined>
  /** Returns the newest dead letters, newest first: `limit` at most, and no more bytes than a page has. */
  lastDeadLetters?(limit: number): Promise<readonly StoredDeadLetter[]>
  /** As `deadLetters`, but newest first. The cost depends on the page, and not on the number of dead letters. */
  newestDeadLetters?(page: DeadPage): Promise<Paged<StoredDeadLetter>>
  /** Returns a page of the history, newest first. The cost depends on the page, and not on the size of the history. */
  finished?(page: HistoryPage): Promise<PagedHistory>
  /** Deletes a bounded number of finished messages that the setting `history` no longer keeps. Returns whether more may be left. */
  trimHistory?(): Promise<boolean>
  /** The same for the dead letters that the setting `retention` no longer keeps. Each other request deletes such dead letters too. */
  trimDeadLetters?(): Promise<boolean>
  /** Returns the bytes that count towards `limits.maxBytes`. */
  usedBytes?(): Promise<number>
  /** Returns how many messages of a key count towards `perKey.maxLength`. The engine asks only a queue with that setting. */
  lengthOfKey?(key: string): Promise<number>
  /**
   * Replaces the limits of a key, or deletes them with `null`. Opens or closes the key at once, and sends a hint if the key opens earlier.
   * The store keeps the limits under any settings, until the queue is removed. This method and the next two need `features.keyLimits`.
   */
  setKeyLimits?(key: string, limits: KeyLimits | null): Promise<void>
  /** Returns the limits of a key, or `undefined` if the key has none. */
  keyLimits?(key: string): Promise<KeyLimits | undefined>
  /** Lists the keys that have limits, in the order of their UTF-8 bytes. `after` and `next` are the last key of a page. */
  listKeyLimits?(page: Page): Promise<Paged<KeyLimitsEntry>>
  /** Returns which pauses and cooldowns are in effect. Without this method, a message that `prefetch` has claimed starts in a pause too. */
  findPauses?(keys: readonly string[]): Promise<Pauses>
  /** Returns how a message ended, or that it has not. Never waits. With `watch`, an `outcome` hint follows its end. */
  outcome(id: string, watch: boolean): Promise<StoredOutcome>
  /** Returns where a message is, and why. Never waits. */
  explain(id: string): Promise<Explanation<Uint8Array>>
  /** Returns for each id the payload of its message, if that is ready, delayed or claimed. Workflows and schedules need it. */
  read?(ids: readonly string[]): Promise<readonly (Uint8Array | undefined)[]>
  /**
   * Serves one key of a shared `rateLimit` in one atomic operation, and creates no queue. The driver is opened as `@limit/` and the name
   * of the limit. The state of an idle key must expire. A repeat can only waste a little of the limit, so it needs no token.
   */
  book?(key: string, request: BookRequest): Promise<BookReply>
  /** Searches one page of `list` inside the store. A listing of runs finds the runs without an index entry in this way. */
  findHeads?(state: StoredMessage['state'], search: HeadSearch): Promise<FoundHeads>
  /** Returns the queues of this topic's groups. A group exists from its first `codec` on. Needs `features.topics`. */
  groups?(): Promise<readonly string[]>
  /** Deletes the queue of one of this topic's groups, with all that it holds. Returns whether it existed. */
  removeGroup?(queue: string, token: RequestToken): Promise<boolean>
  /**
   * Deletes all that the store keeps of the queue, in one atomic operation. Returns false and deletes nothing if a message is ready,
   * delayed, claimed or dead, so a repeat needs no token. Consumers that wait must still get the hints of later messages.
   */
  remove?(): Promise<boolean>
  /**
   * `millrace copy` needs this method and the next two. An export changes nothing in the store, and does not even process expired delays
   * and leases.
   */
  exportQueue?(): Promise<ExportedQueue>
  exportMessages?(selection: ExportSelection): Promise<Paged<ExportedMessage>>
  /** Stores messages as they are, bypassing all limits and housekeeping. Skips those that the queue has, so a repeat needs no token. */
  importMessages?(batch: ImportBatch): Promise<void>
  /** Present if `features.ownTransactions` is true. */
  readonly ownTransaction?: OwnTransaction
  /** Present if `features.asyncTransactions` is true. */
  readonly asyncTransactions?: AsyncTransactions
  /**
   * The consumer whose claims had this signal has no room, and needs no hint before its next claim. A store that wakes only one
   * process must wake another.
   */
  stopWaiting?(consumer: AbortSignal): void
  /**
   * Whether the waiting consumers of other processes wake at the next due time without a sweep of this process. If so, a process
   * whose consumers are all busy sweeps only every 2 s. The engine asks at each due time.
   */
  othersKeepTime?(): boolean
  /** The consumer whose claims had this signal has settled its last message. Its shutdown awaits this call. */
  leave?(consumer: AbortSignal): Promise<void>
  /** The effect of a counted `requeue` of this claim, where a broker has delays and limits of its own. */
  foreseeRetry?(
    token: string,
    delayMs: number,
  ): { readonly next: 'retry' | 'dead-letter' | 'none'; readonly delayMs: number }
  /** Disconnects this queue from the store. Its claims stay until their leases end. A second call is harmless. */
  close(): Promise<void>
}
