/**
 * One consumer of a queue: it claims messages, hands them downstream when `next()` is called, and shuts down
 * gracefully. Each running source of a flow has one consumer, and so has each call of `queue.receive()`. This file
 * wires these modules together:
 *
 *   claim-loop.ts             claims as many messages as the readers request, and sleeps in `waiter.ts` if none are ready
 *   throttles.ts              lets operators limit the claims
 *   skip-list.ts              asks the store to skip the keys for which a downstream operator has no capacity
 *   claim-calls.ts            sends the claim requests to the store
 *   inbox.ts                  decodes the granted messages, and delivers them to the readers
 *   quarantine.ts             runs a message alone if it may have crashed a worker
 *   ../claim/held-claim.ts    holds the state of one claim
 *   ../claim/renewals.ts      renews the leases of held claims
 *   until.ts, drain.ts        end a source when its queue is empty
 *   stalls.ts                 warns about messages that stay unsettled
 *   source-meter.ts           measures the consumer for the pipeline's performance report
 *   stopping.ts               runs a shutdown: lets handlers finish, then releases the other messages
 *   ../claim/settled-work.ts  tracks the work that continues after a message was settled
 *   scope.ts                  groups all consumers of one sink
 *   tail.ts                   tracks the operators downstream of a handler, for which a shutdown also waits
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

/** The settings that a consumer takes from the operators and the sink downstream of it. */
export interface Downstream {
  /** Coordinates the sources of a `drain`, so that they end together when all their queues are empty. */
  readonly drain?: Drain | undefined
  /** Ends the source as soon as a claim returns fewer messages than requested, even if the queue is not empty. */
  readonly triesOnce?: boolean
  readonly throttles?: readonly ClaimThrottle[]
  /** How many messages the next downstream operator processes concurrently, in any order. Default 1. */
  readonly lanes?: number
  readonly onFailure?: ((failure: Failure) => void) | undefined
  /** The sink was stopped before this consumer began, so it claims nothing. */
  readonly isStopped?: boolean
  readonly meter?: Meter | undefined
  /** `true` if there is no `outlastOutages` operator between the source and its handler. */
  readonly lacksOutagePolicy?: boolean
  /** Whether a handler is running for any source of the flow. */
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
  /**
   * Resolves when the consumer's stream of deliveries completes or fails. Work on already settled messages may continue
   * after that.
   */
  readonly ended = this.#ended.promise
  #stopping: Stopping | undefined
  /**
   * Creates the error with which pending `next()` calls reject when the consumer stops. If it is absent, they report a
   * normal end.
   */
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
    const unorderedLanes = throttles.every(({ allowsSecondClaim }) => allowsSecondClaim) ? lanes : 1
    const skipList = new SkipList(context, FullKeys.among(throttles), claimant)
    this.#loop = new ClaimLoop(context, this.#calls, this.#until, skipList, unorderedLanes, {
      onBroken: (error) => this.#onBroken(error),
      onEnded: () => this.#stopping?.onProgress(),
    })
    queue.hints.join(this)
    const { signal } = options
    // If downstream has already unsubscribed, an abort still cancels the running work, but raises no error.
    const error = (cancelled: Error): unknown =>
      workload.settled.reading.closed ? undefined : asOrdinaryEnd(cancelled)
    this.forgetSignal = onAbort(signal, () => void this.stop({ reason: signal?.reason, error }))
  }

  get isOpen(): boolean {
    return this.context.workload.isOpen
  }

  /** `true` while a shutdown with a deadline is in progress, so that `closed` is certain to resolve soon. */
  get isStopping(): boolean {
    return !this.isOpen && !this.#isClosed && (!this.#isReleased || this.context.workload.settled.isCancelled)
  }

  /** `true` if the consumer was shut down before its flow ended by itself. */
  get wasStopped(): boolean {
    return this.#wasStopped
  }

  get summary(): Summary {
    return this.context.reporter.summary
  }

  /** `true` once the store has answered a claim request in time, with or without messages. */
  get wasAnswered(): boolean {
    return this.#calls.wasAnswered
  }

  /** When the grace period of the shutdown ends. `undefined` until the consumer stops. */
  get graceEndsAt(): number | undefined {
    return this.#graceEndsAt
  }

  /** Returns when the grace period would end if a shutdown with these options began now. */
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

  /** Called when downstream stops reading. Shuts the consumer down gracefully, without an error. */
  return(): Promise<Released> {
    this.context.workload.settled.reading.unsubscribe()
    return this.stop({ isEnd: true })
  }

  /** Begins a graceful shutdown. A second call can shorten the deadlines of the first, but cannot extend them. */
  stop(options: StopOptions): Promise<Released> {
    const { waiter } = this.#calls
    const { settled } = this.context.workload
    this.#error ??= options.error
    // Compute the end of the grace period at the first `stop` call. Compute it again in one case: the flow had ended
    // normally, which sets no deadline for work on already acked messages, and this call is the first to cancel that
    // work.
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

  /** Called whenever one of this consumer's claims or handlers has ended. */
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

  /**
   * Closes the consumer after all its messages are settled or released. Work may still be running for messages that
   * were already acked, so it first waits for that work. Until then the consumer stays open, so that a later cancel can
   * still abort the work.
   */
  async #onReleased(cancelled: CancelledError): Promise<void> {
    const { workload, queue } = this.context
    this.#isReleased = true
    if (!workload.settled.isEmpty) {
      // Complete the stream now, so that RxJS operators emit the acked messages that they have buffered. If the stream
      // must end with an error, postpone that, because an error would make the operators drop those messages.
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

/**
 * Whether the error indicates that a service is down. Never throws, although a handler may throw anything, even a proxy
 * that throws on every access.
 */
function hasSymptom(error: unknown): boolean {
  try {
    return symptomOf(error) !== undefined
  } catch {
    return false
  }
}

neverPrint(Consumer)
