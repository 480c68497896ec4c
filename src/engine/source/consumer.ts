/**
 * One consumer of a queue, from its first claim to its last settlement. This file puts its parts together:
 *
 *   claim-loop.ts             claims as many messages as the readers want, and waits in `waiter.ts` when there are none
 *   throttles.ts              lets operators hold claims back
 *   skip-list.ts              leaves the messages of full keys in the store
 *   claim-calls.ts            the claims on their way to the store
 *   inbox.ts                  decodes the granted messages, and delivers them to the readers
 *   quarantine.ts             lets a message run alone that may kill its process
 *   ../claim/held-claim.ts   one claim, from its grant to its end
 *   ../claim/renewals.ts     renews the leases of held claims
 *   until.ts, drain.ts        end a source whose queue is empty
 *   stalls.ts                 notices messages that stay unsettled
 *   source-meter.ts           tells the reports of a sink what the consumer does
 *   stopping.ts               lets handlers finish, then releases the other messages
 *   ../claim/settled-work.ts ends the work on messages that are settled already
 *   scope.ts                  the consumers behind one sink
 *   tail.ts                   what follows their handler, for which a stop waits too
 */

import type { Hint } from '../../contract/driver/driver.ts'
import { CancelledError, type CancelPhase } from '../../contract/errors/errors.ts'
import type { Failure, Released, Summary } from '../../contract/monitoring/events.ts'
import { holdsRecords } from '../../contract/reserved/names.ts'
import { neverPrint } from '../../contract/text/printing.ts'
import { Channel } from '../async/channel.ts'
import { asOrdinaryEnd } from '../async/ordinary-ends.ts'
import type { Reader, Result, StandingOrder } from '../async/reader.ts'
import { onAbort } from '../async/signals.ts'
import type { ClaimContext, ConsumerOptions } from '../claim/context.ts'
import { Renewals } from '../claim/renewals.ts'
import { SettledWork } from '../claim/settled-work.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import type { EventSink } from '../observe/events.ts'
import type { Meter } from '../observe/meter.ts'
import { Reporter } from '../observe/reporter.ts'
import { symptomOf } from '../recovery/symptoms/symptoms.ts'
import type { Member } from '../store/hints.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import { SETTLE_BOUND_MS } from '../store/settlements.ts'
import { ClaimCalls } from './claim-calls.ts'
import { ClaimLoop } from './claim-loop.ts'
import type { Drain } from './drain.ts'
import { FullKeys } from './full-keys.ts'
import { Inbox } from './inbox.ts'
import { Quarantine } from './quarantine.ts'
import { SkipList } from './skip-list.ts'
import { SourceMeter } from './source-meter.ts'
import { StallWatch } from './stalls.ts'
import { noteStop, type StopOptions, Stopping } from './stopping.ts'
import { Claimant, type ClaimThrottle } from './throttles.ts'
import { Until } from './until.ts'
import { Waiter } from './waiter.ts'
import { Workload } from './workload.ts'

/** The settings that a consumer takes from the flow behind it. */
export interface Downstream {
  /** Ends the source together with the others of this drain. */
  readonly drain?: Drain | undefined
  /** Ends the source at the first claim that grants less than it wants, whatever the queue holds. */
  readonly triesOnce?: boolean
  readonly throttles?: readonly ClaimThrottle[]
  /** How many lanes take the messages side by side, and need no order. Default 1. */
  readonly lanes?: number
  readonly onFailure?: ((failure: Failure) => void) | undefined
  /** The sink was stopped before this consumer began, so it claims nothing. */
  readonly isStopped?: boolean
  readonly meter?: Meter | undefined
  /** No `outlastOutages` stands between the source and its handler. */
  readonly lacksOutagePolicy?: boolean
  /** Whether a handler is at work for any source of the flow. */
  readonly hasHandlers?: () => boolean
}

export class Consumer<T> implements Reader<DeliveryHandle<T>>, Member {
  readonly events: EventSink
  readonly downstream: Downstream
  readonly stalls: StallWatch
  readonly forgetSignal: () => void
  readonly context: ClaimContext
  readonly #readers = new Channel<DeliveryHandle<T>>()
  readonly #renewals: Renewals
  readonly #quarantine: Quarantine
  readonly #calls: ClaimCalls
  readonly #until: Until
  readonly #loop: ClaimLoop
  readonly #closed = Promise.withResolvers<Released>()
  /** Resolves when the consumer holds nothing any more, and the work on its settled messages has ended. */
  readonly closed = this.#closed.promise
  readonly #ended = Promise.withResolvers<void>()
  /** Resolves when the readers get their end. Work on settled messages may continue after that. */
  readonly ended = this.#ended.promise
  #stopping: Stopping | undefined
  /** Makes the error for pending `next()` calls. */
  #error: StopOptions['error']
  #isDown = false
  #isReleased = false
  #isClosed = false
  #wasStopped = false
  #graceEndsAt: number | undefined

  constructor(queue: OpenQueue<T>, options: ConsumerOptions, events: EventSink, downstream: Downstream = {}) {
    this.events = events
    this.downstream = downstream
    const { throttles = [], lanes = 1, onFailure, meter, lacksOutagePolicy } = downstream
    const couldOutlast = lacksOutagePolicy && !holdsRecords(queue.name) ? hasSymptom : undefined
    const reporter = new Reporter(queue.warnings, events, onFailure, meter?.outcomes, couldOutlast)
    const workload = new Workload(() => this.#onProgress(), new SettledWork(queue.clock, reporter, options))
    const context = { queue, options, reporter, workload }
    const waiter = new Waiter(queue)
    this.context = context
    this.stalls = new StallWatch(context, downstream.hasHandlers)
    this.#renewals = new Renewals(context, (now) => this.stalls.check(now))
    const claimant = new Claimant(throttles, this.#readers, waiter)
    workload.claimant = claimant
    this.#quarantine = new Quarantine(context, claimant)
    const inbox = new Inbox(context, queue, this.#renewals, this.#quarantine, this.#readers)
    this.#calls = new ClaimCalls(context, inbox, claimant, waiter, meter && new SourceMeter(meter, context))
    this.#until = new Until(context, this.#calls, downstream, () => void this.stop({ isEnd: true }))
    const freeLanes = throttles.every(({ allowsSecondClaim }) => allowsSecondClaim) ? lanes : 1
    const skipList = new SkipList(context, FullKeys.among(throttles), claimant)
    this.#loop = new ClaimLoop(context, this.#calls, this.#until, skipList, freeLanes, {
      onBroken: (error) => this.#onBroken(error),
      onEnded: () => this.#stopping?.onProgress(),
    })
    queue.hints.join(this)
    const { signal } = options
    // After the readers have left, an abort still cancels their work, but makes no error.
    const error = (cancelled: Error): unknown =>
      workload.settled.reading.closed ? undefined : asOrdinaryEnd(cancelled)
    this.forgetSignal = onAbort(signal, () => void this.stop({ reason: signal?.reason, error }))
  }

  get isOpen(): boolean {
    return this.context.workload.isOpen
  }

  /** The consumer will close within the bounds of its stop. */
  get isStopping(): boolean {
    return !this.isOpen && !this.#isClosed && (!this.#isReleased || this.context.workload.settled.isCancelled)
  }

  /** A stop has come before the end of the flow. */
  get wasStopped(): boolean {
    return this.#wasStopped
  }

  get summary(): Summary {
    return this.context.reporter.summary
  }

  /** The store has answered a claim in time, or had no message for it. */
  get wasAnswered(): boolean {
    return this.#calls.wasAnswered
  }

  /** `undefined` until the consumer stops. */
  get graceEndsAt(): number | undefined {
    return this.#graceEndsAt
  }

  /** When the grace of such a stop would end, if the stop began now. */
  graceEndOf({ drainMs, graceMs }: StopOptions): number {
    const { queue, options } = this.context
    return queue.clock.now() + (drainMs ?? options.drainMs) + (graceMs ?? options.graceMs)
  }

  next(): Promise<Result<DeliveryHandle<T>>> {
    const message = this.#readers.next()
    if (this.isOpen && !this.downstream.isStopped) this.#loop.onDemand()
    return message
  }

  takeStandingOrder(order: StandingOrder): boolean {
    this.#calls.claimant.standingOrder = order
    return true
  }

  /** Stops without an error. */
  return(): Promise<Released> {
    this.context.workload.settled.reading.unsubscribe()
    return this.stop({ isEnd: true })
  }

  /** A second call can only shorten the first. */
  stop(options: StopOptions): Promise<Released> {
    const { waiter } = this.#calls
    const { settled } = this.context.workload
    this.#error ??= options.error
    // The first cancel after an end has its own deadline.
    if (!this.#stopping || (!options.isEnd && !settled.isCancelled && !settled.isEmpty)) {
      this.#wasStopped = !options.isEnd
      this.#graceEndsAt = this.graceEndOf(options)
    }
    const cancelled = new CancelledError(this.#phase(), { cause: options.reason })
    if (this.#stopping) this.#stopping.shorten(options)
    else {
      this.downstream.drain?.leave(waiter)
      this.downstream.meter?.onStop()
      this.#calls.claimant.hasStopped = true
      this.#calls.claimant.setSupply('exhausted')
      this.#stopping = new Stopping(this.context, this.#calls, options)
      void this.#stopping.run(cancelled, () => void this.#onReleased(cancelled))
    }
    if (!options.isEnd) settled.cancel(options)
    if (this.isStopping && !options.isEnd) noteStop(this.context.queue.clock, this.closed)
    waiter.stop()
    this.#quarantine.onProgress()
    this.#calls.withdraw(this.#stopping.graceMs + SETTLE_BOUND_MS, cancelled)
    return this.closed
  }

  onHint(hint: Hint): void {
    const { reporter } = this.context
    if (hint.kind === 'lease') reporter.emit({ type: 'lease', state: hint.state })
    else if (hint.kind === 'cancel') this.#calls.inbox.onCancelHint(hint.id)
    else if (hint.kind === 'down') {
      const wasDown = this.#isDown
      this.#isDown = true
      this.#calls.claimant.onAnswer()
      if (!wasDown) reporter.emit({ type: 'reconnecting', error: hint.error })
    } else if (hint.kind === 'up') {
      this.#calls.inbox.onHintsUp(this.#isDown)
      if (this.#isDown) reporter.emit({ type: 'reconnected' })
      this.#isDown = false
    }
  }

  /** A claim or a handler has ended. */
  #onProgress(): void {
    this.downstream.drain?.onDeliveryEnded()
    this.#quarantine.onProgress()
    this.#until.restartWait()
    if (this.#stopping) this.#stopping.onProgress()
    else if (this.#until.isWatching) this.#calls.waiter.wake()
  }

  #onBroken(error: unknown): void {
    this.context.reporter.onError(error)
    void this.stop({ error: () => error })
  }

  #phase(): CancelPhase {
    if (this.context.workload.claims.some(({ isSeen, isOver }) => isSeen && !isOver)) return 'handling'
    return this.#calls.isClaiming ? 'claiming' : 'idle'
  }

  /** The consumer stays open for the work on its settled messages, so that each cancel still reaches that work. */
  async #onReleased(cancelled: CancelledError): Promise<void> {
    const { workload, queue } = this.context
    this.#isReleased = true
    if (!workload.settled.isEmpty) {
      // A completion lets operators pass on what they hold, but an error would drop that.
      if (!this.#error) this.#endReaders(cancelled)
      await queue.clock.yieldToEventLoop()
      await workload.settled.whenIdle()
    }
    this.#close()
    this.#endReaders(cancelled)
  }

  #close(): void {
    this.#isClosed = true
    this.forgetSignal()
    this.#renewals.stop()
    this.stalls.stop()
    this.downstream.meter?.end()
    this.context.queue.hints.leave(this)
    const { released, settledDuringGrace, abandoned } = this.summary
    this.#closed.resolve({ released, settledDuringGrace, abandoned })
  }

  #endReaders(cancelled: CancelledError): void {
    this.#ended.resolve()
    const error = this.#error?.(cancelled)
    this.#readers.end(error === undefined ? {} : { error })
  }
}

/** A handler may throw anything, also a proxy that throws at each access. */
function hasSymptom(error: unknown): boolean {
  try {
    return symptomOf(error) !== undefined
  } catch {
    return false
  }
}

neverPrint(Consumer)
