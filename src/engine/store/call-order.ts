/**
 * Makes the calls on one `Queue` object take effect in the order in which the program made them, even if it does not
 * await them. `OpenQueue` owns one `CallOrder`.
 *
 * A call starts immediately, unless it or an earlier call must wait: for the queue's settings, for an async schema, or
 * for a call that must run alone, such as `pause()`. Once calls have started, `ordered-calls.ts` keeps them in order. A
 * running consumer bypasses this class, so nothing delays its claims, lease renewals and acks.
 *
 * A *search* is a call that scans the queue for one key's messages, such as `purge({ key })`, and may take seconds.
 * `overtaking.ts` decides which later calls may start meanwhile.
 */

import { BackendUnavailableError } from '../../contract/errors/errors.ts'
import { Fifo } from '../async/fifo.ts'
import type { AnyQueue } from './open-queue.ts'
import { OrderedCalls } from './ordered-calls.ts'
import { ANY_KEY, Overtaking, type Subject } from './overtaking.ts'
import { CALL_BOUND_MS, type CallContext, type CallOptions, type Verb } from './store-call.ts'

export interface Conditions {
  /** Aborts the wait for the queue's settings to load, and the retries of a call that has started. */
  readonly signal?: AbortSignal | undefined
  /** A promise that the call and all later changes wait for. If the promise rejects, so does the call. */
  readonly before?: Promise<unknown> | undefined
  /** The call's timeout. Default: `CALL_BOUND_MS`. */
  readonly boundMs?: number | undefined
  /** A promise to wait for instead of the usual loading of the queue's settings. */
  readonly ready?: Promise<void> | undefined
  /** Runs right before the call starts. If it throws, nothing is sent. */
  readonly check?: () => void
  /** The ids and keys that the call concerns. Without them, the call concerns the whole queue. */
  readonly subjects?: readonly Subject[]
  /**
   * Whether the call must wait for an earlier `purge({ key })`, even if that purge is for another key. The purge may
   * free a message id or capacity that this call needs.
   */
  readonly waitsForPurge?: boolean
}

/** Sends one request to the store, as part of an operation that consists of several requests. */
export type Send = <R>(verb: Verb<R>) => Promise<R>

interface QueuedCall {
  /**
   * Set for two kinds of call that later calls may have to wait for until they have finished. `'alone'` blocks all
   * later calls. `'search'` scans for one key's messages, and blocks the later calls that concern that key.
   */
  readonly kind?: 'alone' | 'search'
  readonly subjects?: readonly Subject[] | undefined
  readonly boundMs?: number | undefined
  readonly isPurge?: boolean
  readonly waitsForPurge?: boolean
}

/** An entry in the linked list of calls: a call that has not started yet, or a running call that blocks later ones. */
interface WaitingCall {
  readonly kind: QueuedCall['kind']
  isBlocked: boolean
  /** Starts the call. Absent once the call has started or failed. */
  start: (() => void) | undefined
  behind?: WaitingCall
}

const READ: QueuedCall = { subjects: [{ key: ANY_KEY }] }

export class CallOrder {
  readonly #orderedCalls: OrderedCalls
  readonly #queue: AnyQueue
  #first: WaitingCall | undefined
  #last: WaitingCall | undefined
  /** How many calls are waiting for their `before` promise. */
  #preparing = 0
  /**
   * Set while a scan for one key's messages (a *search*) is queued or running. `last` is the latest search. `passing`
   * has the calls that may overtake the searches, which are also in the main list of calls.
   */
  #searches: { last: WaitingCall; readonly rules: Overtaking; readonly passing: Fifo<WaitingCall> } | undefined
  #isOneAlone = false

  constructor(context: CallContext, queue: AnyQueue) {
    this.#orderedCalls = new OrderedCalls(context)
    this.#queue = queue
  }

  /** Whether write calls are waiting for a store that does not respond. */
  get isStalled(): boolean {
    return this.#orderedCalls.isStalled
  }

  /** Rejects the write calls that have started, but have no response yet. */
  giveUp(error: Error): void {
    this.#orderedCalls.giveUp(error)
  }

  /** Returns a promise that resolves when all earlier calls have started, or `undefined` if they already have. */
  whenStarted(): Promise<void> | undefined {
    return this.#first ? this.#inTurn(READ, undefined, async () => {}) : undefined
  }

  /**
   * Returns a promise that resolves when a read, or a new consumer's first claim, may start, or `undefined` if it may
   * start now.
   */
  whenReadable(signal: AbortSignal): Promise<void> | undefined {
    const ready = this.#queue.whenReady(signal)
    return this.#first && this.#preparing === 0 ? this.#inTurn(READ, ready, async () => {}) : ready
  }

  /**
   * Sends a call that changes the store, after all earlier calls have started. The call gets a sequence number (the
   * request token), by which the store recognises a retry.
   */
  change<R>(verb: Verb<R>, conditions?: Conditions): Promise<R> {
    const signal = conditions?.signal
    const ready = conditions?.ready ?? this.#queue.whenReady(signal)
    if (ready === undefined && !this.#first && conditions?.before === undefined)
      return this.#change(verb, conditions?.boundMs, signal)
    return this.#inTurn(conditions ?? {}, this.#prepare(ready, conditions?.before), (boundMs) => {
      conditions?.check?.()
      return this.#change(verb, boundMs(), signal)
    })
  }

  /**
   * Sends a read-only call. It does not wait for an earlier enqueue whose async schema is still validating. That schema
   * may itself be making this call, which would deadlock.
   */
  read<R>(verb: Verb<R>, signal?: AbortSignal): Promise<R> {
    const ready = this.#queue.whenReady(signal)
    if (this.#first && this.#preparing === 0)
      return this.#inTurn(READ, ready, (boundMs) => this.#read(verb, { boundMs: boundMs(), signal }))
    return ready?.then(() => this.#read(verb, { signal })) ?? this.#read(verb, { signal })
  }

  /**
   * Runs a task exclusively: after all earlier write calls have finished, and before any later call starts. Use it for
   * a task of several calls, or for a driver method that takes no sequence number (request token), which the store
   * cannot order.
   */
  alone<R>(task: (send: Send) => Promise<R>, subjects?: readonly Subject[]): Promise<R> {
    const run = async (boundMs: () => number | undefined) => {
      if (this.#orderedCalls.last) await this.#orderedCalls.whenEnded(boundMs())
      return task((verb) => this.#change(verb, boundMs()))
    }
    return this.#inTurn({ kind: 'alone', subjects }, this.#queue.whenReady(), run)
  }

  /**
   * Runs a task that scans and changes the messages of one key, after all earlier write calls have finished. Later
   * calls for that key wait for the task, while calls for other keys continue.
   */
  search<R>({ key, isPurge }: { key: string; isPurge: boolean }, task: (send: Send) => Promise<R>): Promise<R> {
    const ordered = this.#orderedCalls
    const run = async (boundMs: () => number | undefined) => {
      await ordered.whenEnded(boundMs())
      try {
        return await task((verb) => this.#queue.requestInContext(verb, { boundMs: boundMs() }))
      } catch (error) {
        if (error instanceof BackendUnavailableError) ordered.gaveUpAt = ordered.context.clock.now()
        throw error
      }
    }
    return this.#inTurn({ kind: 'search', subjects: [{ key }], isPurge }, this.#queue.whenReady(), run)
  }

  #change<R>(verb: Verb<R>, boundMs = CALL_BOUND_MS, signal?: AbortSignal): Promise<R> {
    // First send any acks or other settlements that are waiting to be batched, so that this call does not overtake
    // them.
    this.#queue.settlements.endLingering()
    if (this.#queue.isClosed) return Promise.reject(this.#queue.closedError())
    return this.#orderedCalls.send(verb, boundMs, signal)
  }

  /**
   * Sends a read. If an earlier write had to be retried meanwhile, the read may have reached the store before that
   * write, so the read is repeated afterwards.
   */
  #read<R>(verb: Verb<R>, options: CallOptions): Promise<R> {
    const { last, stalls } = this.#orderedCalls
    if (!last) return this.#queue.requestInContext(verb, options)
    return this.#queue.requestInContext(verb, options).then(async (answer) => {
      if (!this.#orderedCalls.isStalled && this.#orderedCalls.stalls === stalls) return answer
      await this.#orderedCalls.whenEnded(options.boundMs, last)
      return this.#queue.requestInContext(verb, options)
    })
  }

  #prepare(ready: Promise<void> | undefined, before: Promise<unknown> | undefined): Promise<unknown> | undefined {
    if (before === undefined) return ready
    this.#preparing += 1
    const prepared = before.finally(() => {
      this.#preparing -= 1
    })
    return Promise.all([ready, prepared])
  }

  /** Starts a call when `need` has resolved, and the calls before it have started. */
  #inTurn<R>(
    turn: QueuedCall,
    need: Promise<unknown> | undefined,
    run: (boundMs: () => number | undefined) => Promise<R>,
  ): Promise<R> {
    const { kind, boundMs: fullMs = CALL_BOUND_MS } = turn
    const { clock } = this.#orderedCalls.context
    const madeAt = clock.now()
    // If an earlier call has timed out meanwhile, count the timeout from when this call was made. Otherwise, in an
    // outage, each queued call would add its 10 s to those before it.
    const boundMs = () => (this.#orderedCalls.gaveUpAt >= madeAt ? fullMs - (clock.now() - madeAt) : turn.boundMs)

    const { promise, resolve, reject } = Promise.withResolvers<R>()
    const unblock = () => {
      call.isBlocked = false
      this.#startNext()
    }
    const onEnded = () => {
      if (kind === 'alone') this.#isOneAlone = false
      unblock()
    }

    const start = () => {
      try {
        const answer = run(boundMs)
        call.isBlocked = kind !== undefined
        if (kind === 'alone') this.#isOneAlone = true
        if (kind) answer.then(onEnded, onEnded)
        answer.then(resolve, reject)
      } catch (error) {
        reject(error)
      }
    }

    // Join the line, and start once `need` is met.
    const call: WaitingCall = { kind, isBlocked: need !== undefined, start }
    this.#noteOvertaking(call, turn)
    if (this.#last) this.#last.behind = call
    this.#last = call
    this.#first ??= call
    need?.then(unblock, (error) => {
      call.start = undefined
      reject(error)
      unblock()
    })
    if (this.#first === call || this.#searches) this.#startNext()
    return promise
  }

  /** Records whether a new call may start while an earlier scan for one key's messages (a search) is still running. */
  #noteOvertaking(call: WaitingCall, { subjects, isPurge, waitsForPurge }: QueuedCall): void {
    if (call.kind === 'search') {
      this.#searches ??= { last: call, rules: new Overtaking(), passing: new Fifo() }
      this.#searches.last = call
      if (isPurge) this.#searches.rules.hasPurge = true
    } else if (this.#searches?.rules.allows(subjects, waitsForPurge)) return this.#searches.passing.push(call)
    this.#searches?.rules.hold(subjects)
  }

  #startNext(): void {
    for (let call = this.#next(); call && !call.isBlocked && !this.#isOneAlone; call = this.#next()) {
      const { start } = call
      call.start = undefined
      if (start) start()
      else if (call !== this.#first) this.#searches?.passing.shift()
      else {
        this.#first = call.behind
        if (call === this.#searches?.last) this.#searches = undefined
      }
    }
    if (!this.#first) this.#last = undefined
  }

  /**
   * Returns the next call to start, which is usually the oldest. While a scan for one key's messages is running, it is
   * the oldest call that may overtake that scan.
   */
  #next(): WaitingCall | undefined {
    const first = this.#first
    const isSearching = first?.kind === 'search' && first.isBlocked && !first.start
    return isSearching ? this.#searches?.passing.first : first
  }
}
