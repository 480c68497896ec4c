/**
 * Runs the steps of one queue in their order. The steps that wait go together, in the first of these ways that works:
 *
 *   1. a quick call on the rows that the process remembers: one round trip, for producers and workers
 *   2. a quick call on rows that the process has just read, if a remembered row has changed
 *   3. an exact call on a snapshot. If the steps change nothing, the snapshot is enough
 *   4. an exact call in a transaction that locks the queue first, if other processes keep changing the queue
 *
 *   attempt.ts        one try of some steps, on copies of their queues
 *   quick-attempt.ts  plans a quick call
 *   exact-attempt.ts  plans an exact call
 *   calls.ts          sends a call, and finds a lost answer again
 *   publishing.ts     turns a reply into hints
 *   cache.ts          the rows that the process remembers
 */
import { inBackground } from '../../../contract/background.js'
import { REAL_CLOCK } from '../../../contract/clock.js'
import { BackendUnavailableError, LimitError } from '../../../contract/errors.js'
import type { Step, StepKind } from '../../backend/store-driver.js'
import type { Database } from '../connection/database.js'
import { isBadRow, isBadSetUp, isStatementTimeout } from '../connection/errors.js'
import { parseRow } from '../copy/rows.js'
import type { Snapshots } from '../copy/snapshot.js'
import type { PostgresHints } from '../hints.js'
import type { Answer, Pending } from './attempt.js'
import { Cache } from './cache.js'
import { Calls, type Conflict, type Stored } from './calls.js'
import { type Batch, ExactAttempt } from './exact-attempt.js'
import { publishExact, publishQuick } from './publishing.js'
import { QuickAttempt } from './quick-attempt.js'

const MAX_STEPS = 1_000
/** In a busy queue each snapshot may lack other rows. After so many reads the steps take the lock. */
const MAX_READS = 5
/** In base64 this stays below the largest `jsonb` value. */
const MAX_CALL_BYTES = 160 * 1024 * 1024

export class Runner {
  /** Fulfils when no step waits any more. */
  running: Promise<void> | undefined
  readonly cache: Cache
  readonly #calls: Calls
  #waiting: Pending[] = []
  /** The first entry of a long inbox, at the last conflict over it. */
  #contestedEntry: number | undefined

  constructor(
    readonly queue: string,
    database: Database,
    readonly hints: PostgresHints,
    /** A call has taken a part of a long inbox over, or has found another process at that. */
    readonly onProgress: () => void,
  ) {
    this.cache = new Cache(queue)
    this.#calls = new Calls(queue, database, (error) => {
      for (const { reject } of this.#waiting.splice(0)) reject(error)
    })
  }

  run<T>(step: Step<T>, signal?: AbortSignal, kind?: StepKind): Promise<T> {
    this.running ??= inBackground(() => this.#runAll())
    return new Promise((resolve, reject) => this.#waiting.push({ step, kind, signal, resolve, reject }))
  }

  /** Each call waits for the event loop, so that the ack of a lane and its next claim travel together. */
  async #runAll(): Promise<void> {
    for (await REAL_CLOCK.yieldToEventLoop(); this.#waiting.length > 0; await REAL_CLOCK.yieldToEventLoop()) {
      const steps = this.#takeSteps()
      if (steps.length === 0) continue
      const answers = await this.#answer(steps)
      this.#waiting.unshift(...steps.slice(answers.length))
      // A producer may exit as soon as it has its answer.
      if (steps.every(({ kind }) => !kind || kind.verb === 'change')) await this.hints.sent
      deliver(steps, answers)
      if (answers.length > 0) continue
      this.onProgress()
      await this.#runUrgent()
    }
    this.running = undefined
  }

  /** A long inbox takes many calls. Renewals and settlements go in between, or their leases would end. After a conflict they wait. */
  async #runUrgent(): Promise<void> {
    let followsChange = false
    const steps = this.#waiting.filter(({ kind }) => {
      followsChange ||= kind?.verb === 'change'
      return kind?.verb === 'renew' || (kind?.verb === 'settle' && !followsChange)
    })
    if (steps.length === 0) return
    const before = this.#waiting.splice(0)
    const result = await this.#tryQuick({ ...this.#batchOf(steps), isUrgent: true }, this.cache).catch(
      (error: unknown) => (error instanceof LimitError || isBadRow(error) ? [] : steps.map(() => ({ error }))),
    )
    const answers = typeof result === 'object' ? result : []
    const answered = new Set(steps.slice(0, answers.length))
    this.#waiting = before.filter((step) => !answered.has(step)).concat(this.#waiting)
    deliver(steps, answers)
  }

  /** The steps of a call are all quick, or none is. The server claims last, so only a sweep may follow a claim. */
  #takeSteps(): Pending[] {
    let hasClaim = false
    const end = this.#waiting.findIndex((step, at, [first]) => {
      const isLate = hasClaim && step.kind?.verb !== 'sweep'
      hasClaim ||= step.kind?.verb === 'claim'
      return isLate || at === MAX_STEPS || isQuick(step) !== isQuick(first)
    })
    const steps = this.#waiting.splice(0, end === -1 ? MAX_STEPS : end)
    for (const { signal, reject } of steps) if (signal?.aborted) reject(signal.reason)
    return steps.filter(({ signal }) => !signal?.aborted)
  }

  /** Answers the first steps. A call that is too large or has a bad row is halved, so that only the step at fault is refused. */
  async #answer(steps: readonly Pending[], isRepeat = false): Promise<readonly Answer[]> {
    try {
      return await this.#carryOut(steps)
    } catch (error) {
      // The repeat has another connection, and makes a dropped schema again.
      if (isBadSetUp(error) && !isRepeat) return this.#answer(steps, true)
      const isOfOneStep = error instanceof LimitError || isBadRow(error)
      if (isOfOneStep && steps.length > 1) return this.#answer(steps.slice(0, steps.length >> 1))
      // A refused claim would end its worker.
      if (isBadRow(error) && steps[0]?.kind?.verb === 'claim')
        return [{ error: new BackendUnavailableError(error.message, { cause: error.cause }) }]
      return steps.map(() => ({ error }))
    }
  }

  #batchOf(steps: readonly Pending[]): Batch {
    const { queue, hints } = this
    const { writer, waiter } = hints
    return {
      queue,
      steps,
      writer,
      waiter,
      wanted: new Map(),
      pinned: new Set(),
      isWatching: () => hints.isWatching(queue),
    }
  }

  async #carryOut(steps: readonly Pending[]): Promise<readonly Answer[]> {
    const batch = this.#batchOf(steps)
    let answers = await this.#tryWithoutTransaction(batch).catch((error: unknown) => {
      // Only a transaction can have a time limit of its own.
      if (!isStatementTimeout(error)) throw error
      return undefined
    })
    while (!answers) answers = await this.#tryLocked(batch)
    return answers
  }

  async #tryWithoutTransaction(batch: Batch): Promise<readonly Answer[] | undefined> {
    if (isQuick(batch.steps[0])) {
      let result = await this.#tryQuick(batch, this.cache)
      if (result === 'stale') result = await this.#tryQuick(batch, await this.#calls.load(batch.wanted))
      if (typeof result === 'object') return result
    }
    // A try on the remembered rows finds most of the rows to read.
    let attempt = new ExactAttempt(batch, this.cache)
    attempt.wantAll()
    for (let reads = 0; attempt.hasMissed; reads += 1) {
      if (reads === MAX_READS) return undefined
      attempt = new ExactAttempt(batch, await this.#calls.load(batch.wanted))
    }
    if (attempt.isLong) return undefined
    checkSize(attempt)
    const reply = attempt.hasChanges ? await this.#calls.store(attempt.call) : undefined
    return this.#onExactReply(batch, attempt, reply) ?? (this.#isInboxMoving(attempt) ? [] : undefined)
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
    if (!attempt.hasMissed && !attempt.needsExactCall) reply = await this.#calls.store(attempt.toCall(batch))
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

  async #tryLocked(batch: Batch): Promise<readonly Answer[] | undefined> {
    let attempt = new ExactAttempt(batch, this.cache)
    attempt.wantAll()
    const locked = batch.wanted.size
    const reply = await this.#calls.storeLocked(async (load) => {
      // A further queue needs a new transaction. To add its lock now could deadlock.
      while (attempt.hasMissed && batch.wanted.size === locked)
        attempt = new ExactAttempt(batch, await load(batch.wanted))
      checkSize(attempt)
      return attempt.hasMissed || !attempt.hasChanges ? undefined : attempt
    })
    return attempt.hasMissed ? undefined : this.#onExactReply(batch, attempt, reply)
  }

  /** Without a reply, the steps have only read. */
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

function deliver(steps: readonly Pending[], answers: readonly Answer[]): void {
  for (const [index, answer] of answers.entries()) {
    if ('value' in answer) steps[index]?.resolve(answer.value)
    else steps[index]?.reject(answer.error)
  }
}

function isQuick(pending: Pending | undefined): boolean {
  return pending?.kind !== undefined && pending.kind.verb !== 'read'
}

function checkSize({ bytes }: { readonly bytes: number }): void {
  if (bytes > MAX_CALL_BYTES) throw new LimitError('maxBatchBytes', MAX_CALL_BYTES, bytes)
}
