/**
 * Stores the values and the positions of a step's failed inputs, so that `workflow.failures()` can list them with few
 * reads.
 *
 * A step's failed message leaves no dead letter, so its input is included in the message that reports the failure to
 * the run. Those reports are read again whenever the workflow function is re-executed. To keep them small, a large
 * input is moved into a separate message.
 *
 * A `run.map` may have 500,000 inputs, and a worker rewrites all unfinished steps for each message of the run. A list
 * of the failed inputs would make that too slow. So a step divides its inputs into at most `BLOCKS` blocks, and has a
 * bitmap of the blocks that contain a failure.
 */
import type { Report } from '../../engine/claim/report.ts'
import type { Activation } from '../activation/activation.ts'
import type { FailedBlocks, Step } from '../stored/step.ts'

/**
 * The maximum number of blocks into which a step's inputs are divided, for the bitmap of its failures. Stored bitmaps
 * depend on this number.
 */
const BLOCKS = 4_096
/**
 * A failed input up to this length, in base64, is stored together with its error. A longer one gets a separate message.
 */
const MAX_INLINE_LENGTH = 4_096

/**
 * Returns the reported outcome of one input in the form in which the run stores it. A large input is moved to a
 * separate message.
 */
export function takeInput(activation: Activation, step: Step, index: number, report: Report): Report {
  const { input = '', ...rest } = report
  if (input.length <= MAX_INLINE_LENGTH) return report
  activation.keep(activation.ids.failedInputPrefix(step) + index, input)
  activation.editor.markInputsApart(step)
  return { ...rest, isInputApart: true }
}

/** Returns the step's bitmap of failed inputs, with the block that contains the input `index` marked. */
export function withFailure({ total, failedBlocks }: Step, index: number): FailedBlocks {
  const { count = 0, bits = '0' } = failedBlocks ?? {}
  const bit = 1n << BigInt(blockOf(index, total))
  return { count: count + 1, bits: (BigInt(`0x${bits}`) | bit).toString(16) }
}

/** Returns the indexes of the inputs that may have failed, in ascending order, starting at `from`. */
export function possibleFailures({ total, sent, failures, failedBlocks }: Step, from: number): number[] {
  const indexes = Array.from({ length: Math.max(0, sent - from) }, (_, at) => from + at)
  // An earlier release counted failures without marking them in the bitmap. If the bitmap covers fewer failures than
  // the step has, any input may have failed.
  if (!failedBlocks || failedBlocks.count !== failures) return indexes
  const bits = BigInt(`0x${failedBlocks.bits}`).toString(2)
  return indexes.filter((index) => bits.at(-1 - blockOf(index, total)) === '1')
}

function blockOf(index: number, total: number): number {
  return Math.floor(index / Math.ceil(total / BLOCKS))
}
