/**
 * The public option and result types of `queue.deadLetters.requeue()` and `requeueAll()`. They cover two features:
 * replacing the payload of a dead letter while it is requeued (`queue/repair.ts`), and requeuing dead letters that
 * `deadLetter({ to })` has moved to another queue (`queue/send-back.ts`).
 */
import type { DeadLetterFilter, ForwardTarget } from './queue.ts'

/** Replaces the payload of a dead letter when it is requeued. Pass either `repair` or `payload`. */
export interface RepairOptions {
  /**
   * Computes the new payload from the dead letter's stored payload. May be async. If it throws, the dead letter is not
   * requeued.
   *
   * It receives the payload as the producer passed it, before the queue's schema was applied, so no value is converted
   * twice. That input may not match the queue's type, so annotate it: `(order: Order) => ({ ...order, country })`.
   *
   * If the stored payload cannot be decoded, `requeue` rejects with a `DecodeError`. With the `from` option, a dead
   * letter whose original payload was not preserved is skipped instead, and reported with `why: 'payload'`.
   */
  repair?(input: unknown): unknown
  /**
   * The complete new payload, in the form that `enqueue` takes: the input of the queue's schema.
   *
   * Note that listings show the schema's output. If you copy a value from there that the schema would convert a second
   * time, the call rejects with a `PayloadError`.
   */
  readonly payload?: unknown
}

export interface RequeueAllOptions<T> {
  /** The `Queue` to which `deadLetter({ to })` has moved the dead letters. It may be on another backend. */
  readonly from: ForwardTarget<never>
  /**
   * Returns `true` for the dead letters to requeue. It receives each dead letter with its original id and headers, and
   * with its error as `reason`. Default: all dead letters.
   */
  readonly filter?: DeadLetterFilter<T> | undefined
  /** Aborts the call. It finishes the current page of up to 100 dead letters, and then rejects with an `AbortError`. */
  readonly signal?: AbortSignal | undefined
  /** Called after each page. `read` counts up to `total`, and includes the dead letters that `filter` has skipped. */
  readonly onProgress?:
    | ((progress: Readonly<Record<'requeued' | 'left' | 'read' | 'total', number>>) => void)
    | undefined
}

/**
 * The result of requeuing dead letters with the `from` option: how many were requeued, and which were left behind. If a
 * concurrent call has already requeued a dead letter, this report does not count that dead letter at all.
 */
export interface RequeueReport {
  readonly requeued: number
  /** The dead letters that could not be requeued, with one entry for each cause. */
  readonly left: readonly {
    /**
     * Why these dead letters were not requeued:
     *
     * - `'full'`: the original queue, or the dead letter's key, is full.
     * - `'id-taken'`: the original queue has another message with this id, or remembers a finished one.
     * - `'claimed'`: a consumer of the `from` queue holds the dead letter.
     * - `'not-a-message'`: the dead letter cannot be requeued as an ordinary message. It is one item of a split message
     *   (stored by the `setAside` option), a `queue.request()`, or a workflow step.
     * - `'payload'`: the original queue cannot accept the payload as it is.
     */
    readonly why: 'full' | 'id-taken' | 'claimed' | 'not-a-message' | 'payload'
    readonly count: number
    /** The id of the first dead letter with this cause. */
    readonly id: string
    /** A human-readable explanation of why that dead letter was not requeued. */
    readonly sentence: string
  }[]
}
