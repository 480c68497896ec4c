import { type Deferred, deferred } from '../async/deferred.js'

/** The results of one value, until those of all earlier values are emitted. */
export interface Slot<O> {
  readonly results: O[]
  readonly emitted: Deferred<void>
  isOver: boolean
}

/** Emits results in the order in which their handlers began. */
export class OrderedResults<O> {
  /** The first one emits its results at once. */
  readonly #slots: Slot<O>[] = []

  constructor(readonly emit: (result: O) => void) {}

  begin(): Slot<O> {
    const slot: Slot<O> = { results: [], emitted: deferred(), isOver: false }
    this.#slots.push(slot)
    return slot
  }

  isFirst(slot: Slot<O>): boolean {
    return slot === this.#slots[0]
  }

  add(slot: Slot<O>, result: O): void {
    if (this.isFirst(slot)) this.emit(result)
    else slot.results.push(result)
  }

  /** Call this when the handler has ended. Fulfils when its results are emitted. */
  end(slot: Slot<O>): Promise<void> {
    slot.isOver = true
    while (this.#slots[0]?.isOver) {
      this.#slots.shift()?.emitted.resolve()
      for (const result of this.#slots[0]?.results.splice(0) ?? []) this.emit(result)
    }
    return slot.emitted.promise
  }
}
