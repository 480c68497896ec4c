/**
 * Bounded concurrency: each lane works on one value after the other.
 *
 * A lane requests a value when it is free and a reader waits for results. So there are never more claimed messages than lanes.
 */
import type { Observable } from 'rxjs'
import type { Handler, MergeMapOptions } from '../../contract/handler.js'
import { boolean, callable, checkOptions, integer } from '../../contract/options.js'
import { handlerOptions } from '../../contract/rules.js'
import { Channel } from '../async/channel.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { Reader, Result } from '../async/reader.js'
import { show } from '../claims/delivery.js'
import type { Scope } from '../consumer/scope.js'
import { type End, Work } from './handler.js'
import { OrderedResults, type ResultBuffer } from './ordered-results.js'
import { asFlow, type BaseFlow, DerivedFlow } from './rxjs.js'

/** What an operator emits: the values of the handler, or how each delivery ended. */
export interface Emissions<R, O> {
  readonly ofValue?: (value: R) => O
  readonly ofEnd?: (...end: End<R>) => O
}

class Lanes<V, R, O> implements Reader<O> {
  readonly #results = new Channel<O>()
  #observer: ((value: O) => void) | undefined
  #isStarted = false
  /** Resolved when a reader waits for results again. */
  #resultWanted: Deferred<void> | undefined
  readonly #over = deferred()
  #index = 0
  readonly #ending = new AbortController()
  readonly #orderedResults: OrderedResults<O> | undefined

  constructor(
    readonly source: Reader<V>,
    readonly handler: Handler<V, R>,
    readonly count: number,
    readonly options: MergeMapOptions,
    readonly emissions: Emissions<R, O>,
  ) {
    this.#orderedResults = options.ordered ? new OrderedResults((result) => this.#emit(result)) : undefined
  }

  next(): Promise<Result<O>> {
    const result = this.#results.next()
    this.#start()
    return result
  }

  each(observer: (value: O) => void): Promise<void> {
    this.#observer = observer
    this.#start()
    return this.#over.promise
  }

  async return(): Promise<void> {
    this.#end()
    await this.source.return()
  }

  #start(): void {
    this.#resultWanted?.resolve()
    this.#resultWanted = undefined
    if (this.#isStarted) return
    this.#isStarted = true
    Promise.all(Array.from({ length: this.count }, () => this.#runLane())).then(
      () => this.#end(),
      (error) => {
        this.#end({ error })
        void this.source.return()
      },
    )
  }

  async #runLane(): Promise<void> {
    const { ofValue, ofEnd } = this.emissions
    let requestedEarly: Promise<Result<V>> | undefined
    let buffer: ResultBuffer<O> | undefined
    const emit = (result: O) => (buffer ? this.#orderedResults?.add(buffer, result) : this.#emit(result))
    const observer = {
      ended: this.#ending.signal,
      onValue: (result: R) => ofValue && emit(ofValue(result)),
      onSettled: ofEnd && ((...end: End<R>) => emit(ofEnd(...end))),
      onSettling: () => {
        if (!this.#observer || this.#results.hasEnded) return
        // The lane is not free before the results of earlier messages are emitted.
        if (buffer && !this.#orderedResults?.isFirst(buffer)) return
        // One is enough. After a failed batch this is called for each of its members.
        requestedEarly ??= this.source.next()
        requestedEarly.catch(() => {})
      },
    }
    while (!this.#results.hasEnded) {
      // Awaits nothing if a reader waits. Otherwise a group of `groupBy` would lose its first value.
      while (!requestedEarly && this.#mustWait) {
        this.#resultWanted ??= deferred()
        await this.#resultWanted.promise
      }
      const { done, value } = await (requestedEarly ?? this.source.next())
      requestedEarly = undefined
      if (done) return
      const shown = show(value)
      if (!shown) continue
      buffer = this.#orderedResults?.begin()
      await new Work(this.handler, this.options, observer, this.#index++, shown.deliveries).run(shown.value)
      if (buffer) await this.#orderedResults?.end(buffer)
    }
  }

  /** No handler begins while the loop behind this operator is still busy with earlier results. */
  get #mustWait(): boolean {
    return !this.#results.hasEnded && !this.#observer && this.#results.demand === 0
  }

  #emit(value: O): void {
    if (this.#results.hasEnded) return
    if (this.#observer) this.#observer(value)
    else this.#results.push(value)
  }

  #end(end: { readonly error?: unknown } = {}): void {
    if (this.#results.hasEnded) return
    this.#results.end(end)
    this.#ending.abort()
    this.#resultWanted?.resolve()
    if ('error' in end) this.#over.reject(end.error)
    else this.#over.resolve()
    // Only `each` awaits this promise. Without it, the rejection must not be reported as unhandled.
    this.#over.promise.catch(() => {})
  }
}

const RULES = { ...handlerOptions, ordered: boolean }

/** Makes an operator that runs a handler in `lanes` lanes. Error messages contain `name`. */
export function handlerOperator<V, R, O>(
  name: string,
  handler: Handler<V, R>,
  lanes: number,
  options: MergeMapOptions = {},
  emissions: Emissions<R, O>,
): (source: Observable<V>) => BaseFlow<O> {
  callable(handler, `${name}.handler`)
  integer(1)(lanes, `${name}.n`)
  checkOptions(options, name, RULES)
  return (source) => {
    const flow = asFlow(source)
    const read = (scope: Scope) => flow.read(scope.feeding(options.ordered ? 1 : lanes).with({ concurrency: lanes }))
    return new DerivedFlow(flow.clock, (scope) => new Lanes(read(scope), handler, lanes, options, emissions), true)
  }
}
