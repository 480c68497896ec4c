/**
 * Carries out some operations on one queue together, in the first of these ways that works:
 *
 *   1. a quick call on the rows that the process remembers: one round trip, for producers and workers
 *   2. a quick call on rows that the process has just read, if a remembered row has changed
 *   3. an exact call on a snapshot. If the operations change nothing, the snapshot is enough
 *   4. an exact call in a transaction that locks the queue first, if other processes keep changing the queue
 */
import { BackendUnavailableError, LimitError } from '../../../contract/errors.js'
import { isBadRow, isBadSetUp, isStatementTimeout } from '../connection/errors.js'
import { parseRow } from '../copy/rows.js'
import type { Snapshot, Snapshots } from '../copy/snapshot.js'
import type { PostgresHints } from '../hints.js'
import type { Answer, Pending } from './attempt.js'
import type { Cache } from './cache.js'
import type { Calls, Conflict, Stored } from './calls.js'
import { type Batch, ExactAttempt } from './exact-attempt.js'
import { publishExact, publishQuick } from './publishing.js'
import { QuickAttempt } from './quick-attempt.js'

/** In a busy queue each snapshot may lack other rows. After so many reads the operations take the lock. */
const MAX_READS = 5
/** In base64 this stays below the largest `jsonb` value. */
const MAX_CALL_BYTES = 160 * 1024 * 1024

export class Executor {
  readonly queue: string
  /** The first entry of a long inbox, at the last conflict over it. */
  #contestedEntry: number | undefined

  constructor(
    readonly calls: Calls,
    readonly cache: Cache,
    readonly hints: PostgresHints,
  ) {
    this.queue = calls.queue
  }

  /** Answers renewals and settlements ahead of a long inbox. After a conflict it answers none. */
  async answerUrgent(operations: readonly Pending[]): Promise<readonly Answer[]> {
    const result = await this.#tryQuick({ ...this.#batchOf(operations), isUrgent: true }, this.cache).catch(
      (error: unknown) => (error instanceof LimitError || isBadRow(error) ? [] : operations.map(() => ({ error }))),
    )
    return typeof result === 'object' ? result : []
  }

  /** Answers the first operations. A call that is too large or has a bad row is halved, so that only the operation at fault is refused. */
  async answer(operations: readonly Pending[], isRepeat = false): Promise<readonly Answer[]> {
    try {
      return await this.#carryOut(operations)
    } catch (error) {
      // The repeat has another connection, and makes a dropped schema again.
      if (isBadSetUp(error) && !isRepeat) return this.answer(operations, true)
      const isOfOneOperation = error instanceof LimitError || isBadRow(error)
      if (isOfOneOperation && operations.length > 1) return this.answer(operations.slice(0, operations.length >> 1))
      // A refused claim would end its worker.
      if (isBadRow(error) && operations[0]?.kind?.verb === 'claim')
        return [{ error: new BackendUnavailableError(error.message, { cause: error.cause }) }]
      return operations.map(() => ({ error }))
    }
  }

  #batchOf(operations: readonly Pending[]): Batch {
    const { queue, hints } = this
    const { writer, waiter } = hints
    return {
      queue,
      steps: operations,
      writer,
      waiter,
      wanted: new Map(),
      pinned: new Set(),
      isWatching: () => hints.isWatching(queue),
    }
  }

  async #carryOut(operations: readonly Pending[]): Promise<readonly Answer[]> {
    const batch = this.#batchOf(operations)
    let answers = await this.#tryWithoutTransaction(batch).catch((error: unknown) => {
      // Only a transaction can have a time limit of its own.
      if (!isStatementTimeout(error)) throw error
      return undefined
    })
    // A post may be the cause of a conflict, so only the first try admits posts.
    for (let tries = 0; !answers; tries += 1) answers = await this.#tryLocked(batch, tries === 0)
    return answers
  }

  async #tryWithoutTransaction(batch: Batch): Promise<readonly Answer[] | undefined> {
    if (isQuick(batch.steps[0])) {
      let result = await this.#tryQuick(batch, this.cache)
      if (result === 'stale') result = await this.#tryQuick(batch, await this.calls.load(batch.wanted))
      if (typeof result === 'object') return result
    }
    return this.#tryExact(batch)
  }

  async #tryExact(batch: Batch): Promise<readonly Answer[] | undefined> {
    // A try on the remembered rows finds most of the rows to read.
    new ExactAttempt(batch, this.cache).wantAll()
    const { snapshots, isBusy } = await this.#loadBehindPosts(batch)
    let attempt = new ExactAttempt(batch, snapshots)
    for (let reads = 1; attempt.hasMissed; reads += 1) {
      if (reads === MAX_READS) return undefined
      attempt = new ExactAttempt(batch, await this.calls.load(batch.wanted))
    }
    if (isBusy && this.#changesOnlyByPosts(batch, attempt)) return attempt.answers
    if (attempt.isLong) return undefined
    checkSize(attempt)
    const reply = attempt.hasChanges ? await this.calls.store(attempt.call) : undefined
    return this.#onExactReply(batch, attempt, reply) ?? (this.#isInboxMoving(attempt) ? [] : undefined)
  }

  /**
   * A busy queue nearly always has posts. An exact call that stored them would conflict, and then hold the lock across the network.
   * So a quick call stores them first. If the operations only read, that call gives up when the lock `isBusy`.
   */
  async #loadBehindPosts(batch: Batch): Promise<{ readonly snapshots: Snapshots; readonly isBusy: boolean }> {
    const snapshots = await this.calls.load(batch.wanted)
    if (isQuick(batch.steps[0]) || !hasOnlyPosts(snapshots.get(this.queue))) return { snapshots, isBusy: false }
    const takeover: Batch = { ...batch, steps: [], ...(batch.steps.every(onlyReads) && { neverWaits: true }) }
    const isBusy = (await this.#tryQuick(takeover, snapshots)) === 'busy'
    return { snapshots: isBusy ? snapshots : await this.calls.load(batch.wanted), isBusy }
  }

  /** Whether the attempt would store nothing but the posts. Its answers then hold although the posts stay in the inbox. */
  #changesOnlyByPosts(batch: Batch, attempt: ExactAttempt): boolean {
    if (attempt.answers.length === 0) return false
    const snapshot = { ...attempt.enter(this.queue).snapshot, inbox: [] }
    const get = (queue: string): Snapshot | undefined => (queue === this.queue ? snapshot : undefined)
    const withoutPosts = new ExactAttempt(batch, { now: attempt.now, get })
    if (withoutPosts.hasMissed || withoutPosts.hasChanges) return false
    this.#onExactReply(batch, withoutPosts, undefined)
    return true
  }

  /** Whether another process is taking a long inbox over. If all took the lock for that, a renewal would wait behind each of them. */
  #isInboxMoving(attempt: ExactAttempt): boolean {
    const before = this.#contestedEntry
    this.#contestedEntry = attempt.enter(this.queue).snapshot.inbox[0]?.number
    return attempt.answers.length === 0 && this.#contestedEntry !== before
  }

  async #tryQuick(batch: Batch, snapshots: Snapshots): Promise<readonly Answer[] | Conflict['conflict']> {
    const attempt = new QuickAttempt(this.queue, snapshots, batch.wanted, batch.steps)
    checkSize(attempt)
    let reply: Stored | Conflict = { conflict: attempt.hasMissed ? 'stale' : 'state' }
    if (!attempt.hasMissed && !attempt.needsExactCall) reply = await this.calls.store(attempt.toCall(batch))
    publishQuick(this.hints, attempt, reply)
    if (!('conflict' in reply)) return this.#onQuickReply(attempt, reply)
    attempt.wantAll()
    return reply.conflict
  }

  #onQuickReply(attempt: QuickAttempt, reply: Stored): readonly Answer[] {
    this.cache.setTime(reply.now)
    attempt.correctLeases(reply.now)
    for (const [index, copy] of [...attempt.copies.values()].entries())
      this.cache.keep(copy, copy.snapshot.state, reply.queues[index]?.version)
    const claimed = reply.claims?.map(parseRow) ?? []
    const records = reply.records?.map(parseRow) ?? []
    this.cache.addAll([...records, ...claimed])
    return attempt.answersWith(reply, claimed, records)
  }

  async #tryLocked(batch: Batch, admitsPosts: boolean): Promise<readonly Answer[] | undefined> {
    let attempt = new ExactAttempt(batch, this.cache)
    attempt.wantAll()
    const locked = batch.wanted.size
    const reply = await this.calls.storeLocked(admitsPosts, async (load) => {
      // A further queue needs a new transaction. To add its lock now could deadlock.
      while (attempt.hasMissed && batch.wanted.size === locked)
        attempt = new ExactAttempt(batch, await load(batch.wanted))
      checkSize(attempt)
      return attempt.hasMissed || !attempt.hasChanges ? undefined : attempt
    })
    return attempt.hasMissed ? undefined : this.#onExactReply(batch, attempt, reply)
  }

  /** Without a reply, the operations have only read. */
  #onExactReply(
    batch: Batch,
    attempt: ExactAttempt,
    reply: Stored | Conflict | undefined,
  ): readonly Answer[] | undefined {
    if (reply && 'conflict' in reply) {
      for (const token of reply.pinned ?? []) batch.pinned.add(token)
      // The cause may be an ack that has entered the inbox meanwhile.
      for (const wants of batch.wanted.values()) wants.firstInbox = undefined
      return undefined
    }
    this.cache.setTime(attempt.now)
    for (const [index, copy] of [...attempt.copies.values()].entries()) {
      const version = 'state' in (attempt.call.changes[index] ?? {}) ? reply?.queues[index]?.version : undefined
      this.cache.keep(copy, version ? copy.stateAt(version) : copy.snapshot.state, version)
    }
    publishExact(this.hints, attempt)
    // A workflow reads a record, and replaces it with its next ack.
    if (attempt.skipsUpkeep) this.cache.addAll(attempt.enter(this.queue).snapshot.rows.values())
    return attempt.answers
  }
}

export function isQuick(operation: Pending | undefined): boolean {
  return operation?.kind !== undefined && !onlyReads(operation)
}

/** Whether an operation reads the state of the queue, or messages by their ids. Its answer shows no position of a message. */
function onlyReads({ kind }: Pending): boolean {
  return kind?.verb === 'read' || kind?.verb === 'state'
}

function hasOnlyPosts(snapshot: Snapshot | undefined): boolean {
  const inbox = snapshot?.inbox ?? []
  return inbox.length > 0 && inbox.every(({ is_post }) => is_post)
}

function checkSize({ bytes }: { readonly bytes: number }): void {
  if (bytes > MAX_CALL_BYTES) throw new LimitError('maxBatchBytes', MAX_CALL_BYTES, bytes)
}
