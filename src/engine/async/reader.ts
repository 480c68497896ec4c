/**
 * Defines `Reader`, the pull-based interface through which every operator and sink reads its upstream flow. It works
 * like an async iterator, but any number of `next()` calls may be pending at once, and each requests one value. That is
 * how backpressure works: a source claims only as many messages as its readers have requested.
 */
export type Result<T> = IteratorResult<T, undefined>

export const DONE: Result<never> = { done: true, value: undefined }

/** Reads a flow once, from its start to its end. */
export interface Reader<T> {
  next(): Promise<Result<T>>
  /**
   * Stops reading the flow. The promise may resolve while the flow's sources still hold messages, as it does for a
   * reader of RxJS operators. `Scope.closed()` waits until they hold none.
   */
  return(): Promise<unknown>
  /** Whether the upstream source has the `credit` option, which limits how many unsettled messages it hands out. */
  readonly hasCredit?: boolean | undefined
  /**
   * The `credit` option of the upstream source: the most unsettled messages that it hands out. `undefined` if several
   * sources are merged.
   */
  readonly credit?: number | undefined
  /**
   * Registers an object that tells this reader how many values are wanted, in place of one pending `next()` call for
   * each value. Returns `false` if this reader does not support that.
   */
  takeStandingOrder?(order: StandingOrder): boolean
  /** Pushes every value to `observer`, without waiting for `next()` calls. Resolves when the flow has ended. */
  each?(observer: (value: T) => void): Promise<void>
}

/**
 * Signals demand to a reader without keeping one `next()` call pending for each value. Pending calls would occupy
 * memory for as long as the queue is empty.
 */
export interface StandingOrder {
  /** How many values are wanted. */
  demand(): number
  /** Called when a value is about to be delivered. It must call `next()` synchronously. */
  read(): void
}

/** Pushes every value of a reader to an observer. */
export async function eachOf<T>(reader: Reader<T>, observer: (value: T) => void): Promise<void> {
  if (reader.each) return reader.each(observer)
  for (;;) {
    const { done, value } = await reader.next()
    if (done) return
    observer(value)
  }
}

/**
 * Stops a reader, and then calls `release` to release the messages that it has emitted. In the opposite order, a
 * pending `next()` would claim the released messages again.
 */
export function stopAndRelease(reader: Pick<Reader<unknown>, 'return'>, release: () => void): Promise<unknown> {
  const returning = reader.return()
  release()
  return returning
}
