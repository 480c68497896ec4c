/** One file, the splits that import it, and what people do between the workers. */
import type { Edit, Shape } from './file.ts'

export interface Reader {
  /** Each item is an array of so many rows. Default: each item is a row. */
  readonly chunk?: number
  /** It fills one array again and again. */
  readonly reusesChunk?: true
  readonly checkpoints?: {
    /** An offset counts rows. A keyset names the last id, and its reader sorts the rows by their ids. */
    readonly kind: 'offset' | 'keyset'
    /** The items between two checkpoints. */
    readonly page: number
    readonly ignoresCursor?: true
    /** The last token is `''`, with which the reader begins at the first row. */
    readonly endsEmpty?: true
  }
  /** It loses its connection after so many items. Without checkpoints, each connection gets that much further than the last. */
  readonly breaksAfter?: number
}

export interface Step {
  readonly lanes: number
  /** It converts the prices in its payload, instead of in a copy. */
  readonly changesInPlace?: true
}

export interface Split {
  /** Each job has a table of its own, which must get each row. */
  readonly job: string
  readonly isNamed?: true
  /** As the last split of a pipeline, it is a `flatMapPayload`. Each other split is a `mapParts`. */
  readonly isFlat?: true
  /** `by: 'NaN'` converts a field that is no number. */
  readonly resumable?: { readonly by?: 'id' | 'NaN' }
  readonly setAside?: { readonly hasWhen?: true; readonly max?: number }
  readonly reader: Reader
  readonly stage?: Step
  readonly batch?: { readonly size: number; readonly withinMs: number }
  /** A handler that `splices` takes the rows out of its chunk. */
  readonly handler: Step & { readonly splices?: true }
}

/** The life of one worker, and the changes before it. If the file is a dead letter by then, it is requeued. */
export interface Shift {
  /** The jobs of a new pipeline, in their order. */
  readonly deploy?: readonly string[]
  readonly edit?: Edit
  /** The numbers of the calls that get a 429. */
  readonly refusedCalls?: readonly number[]
  readonly outage?: { readonly atCall: number; readonly ms: number }
  /** The step after the last `mapParts` always fails. */
  readonly lastStepFails?: true
  /** The stop or the kill comes when the handlers have got so many rows. Default: the worker runs until the file is acked or dead. */
  readonly end?: { readonly atRow: number; readonly isKill?: true }
}

export interface ImportScenario {
  readonly seed: number
  readonly rows: number
  readonly badRows: readonly number[]
  readonly shape: Shape
  readonly splits: readonly Split[]
  /** The first shift has a `deploy`. */
  readonly shifts: readonly Shift[]
  readonly maxDeliveries: number
  readonly retryAfterMs: number
  readonly drainMs?: number
  readonly latencyMs?: number
}
