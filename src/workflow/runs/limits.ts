/**
 * The bounds of a run, and the rules for its names. They keep a record, an id and a turn within what a store takes.
 */
import { json } from '../../contract/codec.js'
import { InvalidOptionError, LimitError } from '../../contract/errors.js'
import { escapePart, RUN, STEP } from '../../contract/names.js'
import { name, type Rule } from '../../contract/options.js'
import { enqueueOptions } from '../../contract/rules.js'
import { MAX_REPORTED_BYTES } from '../../engine/claims/report.js'
import { encodeResult } from '../../engine/store/stored-result.js'

/** How long a run is kept after its end. */
export const DEFAULT_KEEP_MS = 7 * 86_400_000
/** The most steps of a run, the most undos, and the most values that it receives. A `map` is one step. */
export const MAX_STEPS = 1_000
/** The most calls that one replay refuses. After a cancel it may have to refuse each step of a sound function. */
export const MAX_REFUSALS = 1_000
/** The most characters that a record keeps of the reason why an undo has failed. */
export const MAX_UNDO_REASON = 200
/** The most bytes of the inputs of a `map`, and of its results. One turn holds them in memory. */
export const MAX_MAP_BYTES = 32 * 1024 * 1024
/** Each input of a `map` counts as so many bytes more. So the same limit bounds their number. */
export const BYTES_OF_CHILD = 64
/** A smaller input or result stands in the record, which saves the replay a read. */
export const MAX_INLINE_BYTES = 512

/** The id of a step holds all three names, and has 512 bytes at most. */
export const workflowName = partOfId(100)
export const stepName = partOfId(150)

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

/** Copies an input or a sent value. Throws a `PayloadError` if it is no JSON, and a `LimitError` if it is too large. */
export function copyValue(value: unknown, field: 'input' | 'value'): unknown {
  if (value === undefined) return undefined
  const bytes = encodeResult(value, field)
  if (bytes.byteLength > MAX_REPORTED_BYTES)
    throw new LimitError('maxPayloadBytes', MAX_REPORTED_BYTES, bytes.byteLength)
  return json().decode(bytes)
}
