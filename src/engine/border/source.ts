/**
 * Implements the flow that `queue.source()` returns. It starts one `Consumer` for each subscription, loop or sink, and
 * `stop()` shuts them all down together.
 */
import type { Delivery } from '../../contract/api/delivery.ts'
import type { SourceOptions } from '../../contract/api/queue.ts'
import type { QueueSource, StopBounds } from '../../contract/api/source.ts'
import { CancelledError, ClosedError } from '../../contract/errors/errors.ts'
import { NOTHING_RELEASED, type Released } from '../../contract/monitoring/events.ts'
import { printAs } from '../../contract/text/printing.ts'
import { checkOptions } from '../../contract/validation/check-options.ts'
import { stopBounds } from '../../contract/validation/known-options.ts'
import { asOrdinaryEnd } from '../async/ordinary-ends.ts'
import type { Reader } from '../async/reader.ts'
import { cancelled, onAbort } from '../async/signals.ts'
import { EventStream } from '../observe/events.ts'
import { addUp } from '../observe/reporter.ts'
import type { Consumer } from '../source/consumer.ts'
import { markGoal } from '../source/goals.ts'
import { letFinish } from '../source/interruption.ts'
import type { Scope } from '../source/scope.ts'
import { whenStopsHaveEnded } from '../source/stopping.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import { WeakList } from '../store/weak-list.ts'
import { BaseFlow, DerivedFlow } from './flow.ts'
import { LaneShare } from './rxjs/lane-share.ts'
import { Offers } from './rxjs/offers.ts'

/** The sources that were started without an `until` and without a signal, and so never end by themselves. */
const endlessSources = new WeakList<Pick<Source<never>, 'interrupt'>>()

/** Stops all running sources of the process that have neither an `until` nor a signal, and so would never end. */
export function stopEndlessSources(): Promise<unknown> {
  return Promise.all([...endlessSources].map((source) => source.interrupt()))
}

export class Source<T> extends BaseFlow<Delivery<T>> implements QueueSource<T> {
  readonly queue: OpenQueue<T>
  readonly options: SourceOptions
  readonly events = new EventStream()
  readonly consumers = new Set<Consumer<T>>()
  /** The summed shutdown statistics, such as the number of released messages, of this source's closed consumers. */
  #released = NOTHING_RELEASED
  #isStopped = false
  /**
   * The consumers that never end by themselves, because they have no `until` and no signal, each with the context of
   * its flow.
   */
  #endless: Map<Consumer<T>, Scope> | undefined
  /** One promise for each consumer, which fulfils when its subscriber, if any, has been told of the end. */
  readonly #ending = new Map<Consumer<T>, Promise<unknown>>()

  constructor(queue: OpenQueue<T>, options: SourceOptions) {
    super()
    this.queue = queue
    this.options = options
    markGoal(this, options.until !== undefined)
  }

  get clock() {
    return this.queue.clock
  }

  async stop(bounds: StopBounds = {}): Promise<Released> {
    checkOptions(bounds, 'stop', stopBounds)
    this.#isStopped = true
    await Promise.all([...this.consumers].map((consumer) => consumer.stop(bounds)))
    // Also wait until the subscribers have got their `complete`, so that `stop()` does not resolve before that.
    await Promise.all(this.#ending.values())
    return this.#released
  }

  /** Completes the source permanently, as if its last message had arrived. Unlike `stop`, it cancels no work. */
  end(): void {
    this.#isStopped = true
    for (const consumer of this.consumers) void consumer.stop({ isEnd: true })
  }

  /**
   * Stops the consumers that would never end, because they have neither an `until` nor a signal. It is called when a
   * signal shuts down the last `runWorker`. Their flows may then throw, to show that their work is unfinished, unless
   * the program had already stopped them.
   */
  async interrupt(): Promise<void> {
    const ends = [...(this.#endless ?? [])].map(async ([consumer, scope]) => {
      this.#isStopped = true
      if (consumer.isOpen) scope.onInterrupted(this.queue)
      await consumer.stop({})
      await this.#ending.get(consumer)
    })
    await Promise.all(ends)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop()
  }

  read(scope: Scope): Reader<Delivery<T>> {
    const { readSource } = scope.options
    scope.onSource(this.queue.name, this.options)
    return readSource?.(new DerivedFlow(this.clock, (inner) => this.#start(inner)), scope, this) ?? this.#start(scope)
  }

  #markEndless(consumer: Consumer<T>, scope: Scope): void {
    if (!this.#endless) endlessSources.add(this)
    this.#endless = (this.#endless ?? new Map()).set(consumer, scope)
  }

  #start(scope: Scope): Reader<Delivery<T>> {
    const { signal, killSignal, ...options } = this.options
    if (this.#isStopped) throw new ClosedError('the source')
    this.queue.assertOpen()
    for (const each of [signal, killSignal]) if (each?.aborted) throw asOrdinaryEnd(cancelled(each))
    const share = scope.border.outlet && new LaneShare()
    const throttled = share ? scope.throttledBy(share) : scope
    const consumer = throttled.start(this.queue, killSignal ? options : this.options, this.events)
    if (killSignal) stopAtShutdown(consumer, this.options)
    // Read `until` from the consumer's options, which also include the `until` of a `drain` sink.
    if (consumer.context.options.until) letFinish(this.clock, scope.options.left ?? consumer.closed)
    else if (!(signal || killSignal || scope.options.signal || scope.options.killSignal))
      this.#markEndless(consumer, scope)
    this.consumers.add(consumer)
    void consumer.closed.then((released) => {
      this.consumers.delete(consumer)
      this.#endless?.delete(consumer)
      this.#released = addUp(this.#released, [released])
    })
    const mayCrash = killSignal && options.until && !scope.options.isSink
    const offers = new Offers(
      mayCrash ? failingLast(consumer) : consumer,
      scope,
      share,
      options.credit,
      consumer.context,
    )
    const ended = consumer.ended.then(() => offers.readEnd())
    this.#ending.set(consumer, ended)
    void ended.then(() => this.#ending.delete(consumer))
    return offers
  }
}

/**
 * Stops the consumer at the signals of `source(gracefulShutdown())`. Unlike an ordinary `signal`, they end the flow
 * without an `AbortError`. Such an error is usually uncaught, so the first loop to stop would terminate the process
 * while another loop still holds a message. Only a source with `until` gets an error, because a normal end would
 * suggest that its queue is empty.
 */
function stopAtShutdown<T>(consumer: Consumer<T>, { signal, killSignal, until }: SourceOptions): void {
  const ending = until && { error: (cancelled: Error) => cancelled }
  const removers = [
    onAbort(signal, () => void consumer.stop({ ...ending, reason: signal?.reason })),
    onAbort(killSignal, () => void consumer.stop({ ...ending, drainMs: 0, graceMs: 0, reason: killSignal?.reason })),
  ]
  for (const remove of removers) void consumer.closed.then(remove)
}

/**
 * Wraps a consumer so that its shutdown error is thrown only after all other workers have released their messages. A
 * subscriber or a loop may not catch that error, which then terminates the process.
 */
function failingLast<T>(consumer: Consumer<T>): Reader<Delivery<T>> {
  const failLast = async (error: unknown): Promise<never> => {
    if (!(error instanceof CancelledError)) throw error
    await whenStopsHaveEnded(consumer.context.queue.clock)
    throw asOrdinaryEnd(new CancelledError('unfinished', { cause: error.cause }))
  }
  return {
    next: () => consumer.next().catch(failLast),
    return: () => consumer.return(),
    takeStandingOrder: (order) => consumer.takeStandingOrder(order),
  }
}

printAs(Source, 'QueueSource', ({ queue }) => ({ queue: queue.name }))
