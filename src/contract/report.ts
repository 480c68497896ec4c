/**
 * The report that `onReport` gets. It says how busy each step is, and names the limit of the pipeline.
 */

export interface FlowReport {
  /** How many milliseconds the report covers. They begin at the last report. */
  readonly ms: number
  /** In the order in which a message passes them. A branch follows the branch before it. */
  readonly steps: readonly StepReport[]
  readonly bottleneck: Bottleneck
}

/**
 * One step of a pipeline. The four shares add up to 1, and are of the time of all its lanes: if 2 of 8 lanes work all the time,
 * `working` is 0.25.
 */
export interface StepReport {
  /** The `name` of a stage or a handler, or else that of its operator. A source has the name of its queue. */
  readonly name: string
  /** `'limit'`: an operator that only holds messages back, such as `rateLimit` or `circuitBreaker`. */
  readonly kind: 'source' | 'stage' | 'handler' | 'limit'
  /** The average number of its lanes. A source and a limit have 1. */
  readonly lanes: number
  /** How many messages or parts it has finished in a second. Each member of a batch counts. */
  readonly perSecond: number
  /** Its function runs. For a source: a claim is on its way to a queue that has messages. */
  readonly working: number
  /** It waits for input, or for the store to confirm an ack. For a source: its queue is empty. */
  readonly waiting: number
  /** The next step has no room. */
  readonly heldUp: number
  /** It waits for a `rateLimit` or after a `RetryAfter`, or it is a limit that holds messages back. For a source: a setting or a pause of its queue does. */
  readonly limited: number
}

/** The cause that keeps a pipeline from going faster. */
export interface Bottleneck {
  /**
   * - `'step'`: the function of a stage or a handler, or the code that reads the flow.
   * - `'round-trip'`: lanes wait for the store.
   * - `'limit'`: a rate, a `RetryAfter`, a pause, an open circuit, or a limit of the queue.
   * - `'no-messages'`: the pipeline keeps up with its queues, or its sources have stopped.
   * - `'process'`: the event loop of this process has no time left.
   */
  readonly kind: 'step' | 'round-trip' | 'limit' | 'no-messages' | 'process'
  /** The step at which it shows. Absent if that is none of the report's steps. */
  readonly step?: StepReport
  /** Says what limits the pipeline, with a figure. Its words may change in a later version. */
  readonly sentence: string
  readonly remedy: string
}
