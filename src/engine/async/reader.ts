/**
 * The one idea behind every flow: it can be read. Each pending call of `next()` requests one value, and any number of calls
 * may be pending at once. So a source claims as many messages as its readers can work on, and never more.
 */
export type Result<T> = IteratorResult<T, undefined>

export const DONE: Result<never> = { done: true, value: undefined }

/** Reads a flow once, from its start to its end. */
export interface Reader<T> {
  next(): Promise<Result<T>>
  /** Ends the flow for this reader. Resolves when its consumers hold no message any more. */
  return(): Promise<unknown>
  /** The source of the values has the option `credit`. */
  readonly hasCredit?: boolean | undefined
  /** The option `credit` of the source, unless several sources are merged. */
  readonly credit?: number | undefined
  /** Returns false if this reader needs a pending `next()` for each value that it may fetch. */
  takeStandingOrder?(order: StandingOrder): boolean
  /** Pushes every value to an observer that cannot request values. Resolves at the end. */
  each?(observer: (value: T) => void): Promise<void>
}

/** Requests values without a pending `next()` for each. Such calls cost memory for as long as a queue is empty. */
export interface StandingOrder {
  /** How many values are wanted. */
  demand(): number
  /** A value is about to come, so this must call `next()` at once. */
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

/** Ends a reader, and then releases the messages that it has emitted. In the other order, a pending `next()` would claim them again. */
export function stopAndRelease(reader: Pick<Reader<unknown>, 'return'>, release: () => void): Promise<unknown> {
  const returning = reader.return()
  release()
  return returning
}
