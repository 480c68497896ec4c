/**
 * The bounds of a run, and the rules for its names. They keep a record, an id and an activation within what a store takes.
 */
import { InvalidOptionError } from '../../contract/errors.js'
import { escapePart, RUN, STEP } from '../../contract/names.js'
import { name, type Rule } from '../../contract/options.js'
import { enqueueOptions } from '../../contract/rules.js'

/** How long a run is kept after its end. */
export const DEFAULT_KEEP_MS = 7 * 86_400_000
/** The most steps of a run. A `map` is one step. */
export const MAX_STEPS = 10_000
/** Further steps begin when others have ended, because each activation moves all open steps. */
export const MAX_OPEN_STEPS = 1_000
export const MAX_UNDOS = 1_000
/** A sender is refused when a run has so many values that no step has taken. */
export const MAX_VALUES = 1_000
/** No step begins when the history and the results of a run have more bytes. A replay holds them in memory. */
export const MAX_HISTORY_BYTES = 256 * 1024 * 1024
/** The most bytes that the closures of a run emit. */
export const MAX_STREAM_BYTES = 32 * 1024 * 1024
/** The most calls that one replay refuses. After a cancel it may have to refuse each step of a sound function. */
export const MAX_REFUSALS = 1_000
/** The most characters that a record keeps of the reason why an undo has failed. */
export const MAX_UNDO_REASON = 200
/** The most bytes of the inputs of a `map`, and of its results. One activation holds them in memory. */
export const MAX_MAP_BYTES = 32 * 1024 * 1024
/** Each input of a `map` counts as so many bytes more. So the same limit bounds their number. */
export const OVERHEAD_PER_INPUT = 64
/** A smaller input stands in the record, which saves the replay a read. */
export const MAX_INLINE_BYTES = 512

/** The id of a step holds all three names, and has 512 bytes at most. */
export const workflowName = partOfId(100)
export const stepName = partOfId(150)
export const valueId = partOfId(100)

export const runId: Rule = (value, field) => {
  partOfId(200)(value, field)
  enqueueOptions.id(value, field)
  if ((value as string).startsWith(RUN))
    throw new InvalidOptionError(field, value, `an id that does not begin with ${RUN}`)
}

/** Whether a message in the queue of a workflow can be the record of a run. */
export function isRunId(id: string): boolean {
  return !id.startsWith(RUN) && !id.startsWith(STEP)
}

function partOfId(maxBytes: number): Rule {
  return (value, field) => {
    name(value, field)
    if (Buffer.byteLength(escapePart(value as string)) > maxBytes)
      throw new InvalidOptionError(field, value, `a string of at most ${maxBytes} bytes, where / and % count as three`)
  }
}
