/**
 * The source of a queue. It starts a consumer for each subscription and each loop, and stops them all together.
 */
import type { Delivery } from '../../contract/delivery.js'
import { CancelledError, ClosedError } from '../../contract/errors.js'
import { NOTHING_RELEASED, type Released } from '../../contract/events.js'
import { checkOptions } from '../../contract/options.js'
import type { SourceOptions } from '../../contract/queue.js'
import { stopBounds } from '../../contract/rules.js'
import type { QueueSource, StopBounds } from '../../contract/source.js'
import type { Reader } from '../async/reader.js'
import type { Consumer } from '../consumer/consumer.js'
import type { Scope } from '../consumer/scope.js'
import { EventStream } from '../reporting/events.js'
import { addUp } from '../reporting/reporter.js'
import type { OpenQueue } from '../store/open-queue.js'
import { BaseFlow } from './rxjs.js'

export class Source<T> extends BaseFlow<Delivery<T>> implements QueueSource<T> {
  readonly events = new EventStream()
  readonly #consumers = new Set<Consumer<T>>()
  /** The counts of the consumers that have closed. */
  #released = NOTHING_RELEASED
  #isStopped = false
  /** One promise for each subscriber. It settles when the subscriber gets the end. */
  readonly #pushing = new Set<Promise<unknown>>()

  constructor(
    readonly queue: OpenQueue<T>,
    readonly options: SourceOptions,
  ) {
    super()
  }

  get clock() {
    return this.queue.clock
  }

  async stop(bounds: StopBounds = {}): Promise<Released> {
    checkOptions(bounds, 'stop', stopBounds)
    this.#isStopped = true
    await Promise.all([...this.#consumers].map((consumer) => consumer.stop(bounds)))
    // Otherwise `stop()` would fulfil before subscribers get `complete`.
    await Promise.allSettled(this.#pushing)
    return this.#released
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop()
  }

  read(scope: Scope): Reader<Delivery<T>> {
    const { signal } = this.options
    if (this.#isStopped) throw new ClosedError('the source')
    this.queue.assertOpen()
    if (signal?.aborted) throw new CancelledError('idle', { cause: signal.reason })
    const consumer = scope.start(this.queue, this.options, this.events)
    this.#consumers.add(consumer)
    void consumer.closed.then((released) => {
      this.#consumers.delete(consumer)
      this.#released = addUp(this.#released, [released])
    })
    return {
      next: () => consumer.next(),
      return: () => consumer.return(),
      each: (observer) => this.#push(consumer, observer),
    }
  }

  /** An operator of RxJS cannot request messages. So it gets `credit` of them, and the next when one is settled. */
  #push(consumer: Consumer<T>, observer: (value: Delivery<T>) => void): Promise<void> {
    const { credit = 1 } = this.options
    let unsettled = 0
    const pushOneByOne = async () => {
      for (;;) {
        const { done, value } = await consumer.next()
        if (done) return
        unsettled += 1
        if (unsettled === credit) value.held.reporter.emit({ type: 'credit-limited', credit })
        observer(value)
        await value.held.whenOver()
        unsettled -= 1
      }
    }
    const pushed = Promise.all(Array.from({ length: credit }, pushOneByOne)).then(() => {})
    this.#pushing.add(pushed)
    const forget = () => this.#pushing.delete(pushed)
    pushed.then(forget, forget)
    return pushed
  }
}
