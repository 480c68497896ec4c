/** Holds the results of one call of the handler, until the results of all earlier calls are emitted. */
export interface ResultBuffer<O> {
  readonly results: O[]
  readonly emitted: PromiseWithResolvers<void>
  isOver: boolean
}

/**
 * Implements the option `ordered` of a handler: buffers the results of concurrent calls, and emits them in the order in
 * which the calls began. The operator calls `begin`, `add` and `end` for each call.
 */
export class OrderedResults<O> {
  readonly emit: (result: O) => void
  /** One buffer for each unfinished call, oldest first. The oldest call emits its results without buffering them. */
  readonly #buffers: ResultBuffer<O>[] = []

  constructor(emit: (result: O) => void) {
    this.emit = emit
  }

  begin(): ResultBuffer<O> {
    const buffer: ResultBuffer<O> = { results: [], emitted: Promise.withResolvers<void>(), isOver: false }
    this.#buffers.push(buffer)
    return buffer
  }

  isFirst(buffer: ResultBuffer<O>): boolean {
    return buffer === this.#buffers[0]
  }

  add(buffer: ResultBuffer<O>, result: O): void {
    if (this.isFirst(buffer)) this.emit(result)
    else buffer.results.push(result)
  }

  /** Call this when the handler has ended. Fulfils when its results are emitted. */
  end(buffer: ResultBuffer<O>): Promise<void> {
    buffer.isOver = true
    while (this.#buffers[0]?.isOver) {
      this.#buffers.shift()?.emitted.resolve()
      for (const result of this.#buffers[0]?.results.splice(0) ?? []) this.emit(result)
    }
    return buffer.emitted.promise
  }
}
