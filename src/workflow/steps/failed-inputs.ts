/**
 * Stores what `workflow.failures` needs, so that it reads little: the values of failed inputs, and where they are in their step.
 *
 * The report of a failure replaces the dead letter, so it carries the input. Each replay reads the reports of a step, so a large input
 * moves into a message of its own.
 *
 * A map may have 500,000 inputs, and each activation writes its open steps. So a step does not list its failed inputs. It divides its
 * inputs into at most `BLOCKS` blocks, and has a bitmap of the blocks that contain a failure.
 */
import type { Report } from '../../engine/claim/report.ts'
import type { Activation } from '../activation/activation.ts'
import type { FailedBlocks, Step } from '../stored/step.ts'

/** Stored bitmaps depend on this number. */
const BLOCKS = 4_096
/** The length in base64 up to which an input stays in its report. */
const MAX_INLINE_LENGTH = 4_096

/** Returns the report as the run keeps it. A large input is stored apart. */
export function takeInput(activation: Activation, step: Step, index: number, report: Report): Report {
  const { input = '', ...rest } = report
  if (input.length <= MAX_INLINE_LENGTH) return report
  activation.keep(activation.ids.failedInputPrefix(step) + index, input)
  activation.editor.markInputsApart(step)
  return { ...rest, isInputApart: true }
}

/** Returns the step's bitmap with one more failure. */
export function withFailure({ total, failedBlocks }: Step, index: number): FailedBlocks {
  const { count = 0, bits = '0' } = failedBlocks ?? {}
  const bit = 1n << BigInt(Math.floor(index / blockSize(total)))
  return { count: count + 1, bits: (BigInt(`0x${bits}`) | bit).toString(16) }
}

/** Yields the indexes from `from` on whose inputs may have failed, in rising order. */
export function* possibleFailures(
  { total, sent, failures, failedBlocks }: Step,
  from: number,
): Generator<number, undefined> {
  if (!failures) return
  // An earlier release counts failures without marking their blocks. Then any input may have failed.
  const bits = failedBlocks?.count === failures ? BigInt(`0x${failedBlocks.bits}`) : -1n
  const size = blockSize(total)
  for (let block = Math.floor(from / size); block * size < sent; block += 1) {
    if (((bits >> BigInt(block)) & 1n) === 0n) continue
    const end = Math.min(sent, (block + 1) * size)
    for (let index = Math.max(from, block * size); index < end; index += 1) yield index
  }
}

function blockSize(total: number): number {
  return Math.ceil(total / BLOCKS)
}
