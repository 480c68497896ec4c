/**
 * The source of a queue. It starts a consumer for each subscription and each loop, and stops them all together.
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

/** The sources that have run without an `until` and without a signal. */
const endlessSources = new WeakList<Pick<Source<never>, 'interrupt'>>()

/** Stops the running sources of the process that nothing else would end. */
export function stopEndlessSources(): Promise<unknown> {
  return Promise.all([...endlessSources].map((source) => source.interrupt()))
}

export class Source<T> extends BaseFlow<Delivery<T>> implements QueueSource<T> {
  readonly queue: OpenQueue<T>
  readonly options: SourceOptions
  readonly events = new EventStream()
  readonly consumers = new Set<Consumer<T>>()
  /** The counts of the consumers that have closed. */
  #released = NOTHING_RELEASED
  #isStopped = false
  /** The consumers without an `until` and without a signal, each with its scope. */
  #endless: Map<Consumer<T>, Scope> | undefined
  /** One promise for each consumer. It fulfils when its subscriber, if it has one, has got the end. */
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
    // Otherwise `stop()` would fulfil before subscribers get `complete`.
    await Promise.all(this.#ending.values())
    return this.#released
  }

  /** Completes the source for good, as its last message would. Unlike `stop`, it cancels no work. */
  end(): void {
    this.#isStopped = true
    for (const consumer of this.consumers) void consumer.stop({ isEnd: true })
  }

  /** Stops the consumers that nothing else would end. One that is stopping already keeps the end that its program has chosen. */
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
    // Unlike the options of the source, those of the consumer have the `until` of `drain`.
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
 * Serves `source(gracefulShutdown())`. A consumer's own signal ends it with an `AbortError`. Uncaught, the error of the first loop would end
 * the process while another loop still holds its message. So only a source with `until` gets that error, because its end means "done".
 */
function stopAtShutdown<T>(consumer: Consumer<T>, { signal, killSignal, until }: SourceOptions): void {
  const ending = until && { error: (cancelled: Error) => cancelled }
  const removers = [
    onAbort(signal, () => void consumer.stop({ ...ending, reason: signal?.reason })),
    onAbort(killSignal, () => void consumer.stop({ ...ending, drainMs: 0, graceMs: 0, reason: killSignal?.reason })),
  ]
  for (const remove of removers) void consumer.closed.then(remove)
}

/** A subscriber or a loop may not catch the error of that stop. So it comes only when the other workers have released their messages. */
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
