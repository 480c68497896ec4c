/**
 * The options and the answer of the calls that send routed dead letters back.
 */
import type { DeadLetterFilter, ForwardTarget } from './queue.ts'

/** Gives a dead letter a new payload. Pass one of the two options. */
export interface RepairOptions {
  /**
   * Builds the new payload from the stored one. It gets the payload as the producer has passed it, before the queue's
   * schema, so no value is converted twice. May be async. If it throws, the dead letter is not requeued.
   *
   * That input need not have the queue's type, so declare its type: `(order: Order) => ({ ...order, country })`.
   *
   * The call rejects with a `DecodeError` if a dead letter of the queue itself does not decode. A routed dead letter that has lost
   * its stored payload is not requeued, with the cause `'payload'`.
   */
  repair?(input: unknown): unknown
  /**
   * The whole new payload, as `enqueue` takes it: the input of the queue's schema. A listing shows the schema's output.
   * If `payload` keeps a value of that output which the schema converts again, the call rejects with a `PayloadError`.
   */
  readonly payload?: unknown
}

export interface RequeueAllOptions<T> {
  /** The `Queue` to which `deadLetter({ to })` has moved the dead letters. It may be on another backend. */
  readonly from: ForwardTarget<never>
  /** Gets each dead letter with its original id, its own headers and its error as `reason`. Default: all dead letters. */
  readonly filter?: DeadLetterFilter<T> | undefined
  /** The call finishes its page of up to a hundred dead letters, and then rejects with an `AbortError`. */
  readonly signal?: AbortSignal | undefined
  /** Called after each page. `read` counts up to `total`, and includes the dead letters that `filter` has skipped. */
  readonly onProgress?:
    | ((progress: Readonly<Record<'requeued' | 'left' | 'read' | 'total', number>>) => void)
    | undefined
}

/**
 * The dead letters that a call has sent back, and those that it has left. A dead letter that another caller has sent is in neither group.
 */
export interface RequeueReport {
  readonly requeued: number
  /** One entry for each cause. */
  readonly left: readonly {
    /**
     * - `'full'`: the original queue, or the dead letter's key, has no room.
     * - `'id-taken'`: the original queue has another message with this id, or remembers that one is done.
     * - `'claimed'`: a consumer of the other queue holds the dead letter.
     * - `'not-a-message'`: the dead letter is a row that was set aside, a request, or the step of a workflow.
     * - `'payload'`: the original queue cannot take the payload as it is.
     */
    readonly why: 'full' | 'id-taken' | 'claimed' | 'not-a-message' | 'payload'
    readonly count: number
    /** The first such dead letter. */
    readonly id: string
    /** A human-readable explanation of why that dead letter was not requeued. */
    readonly sentence: string
  }[]
}
