/**
 * The mistakes that a sweep finds, and the error that lists them.
 */
import { AssertionError } from 'node:assert'
import { inspect } from 'node:util'

export interface CrashFinding {
  /**
   * - `'replay'`: with the same results of its steps, the function has made another call, or has ended in another way.
   * - `'twice'`: a step has run again, and was not idempotent. Or an effect with `undoneBy` has taken the place of one that
   *   happened although its step failed, or shares its key with another.
   * - `'undo'`: the run has failed or was cancelled, and an effect has stayed or an undo has failed.
   * - `'stuck'`: the sweep cannot continue. The run does not end, it differs from case to case, or a step waits for real time.
   * - `'check'`: your `check` or your `outside` has thrown, the undisturbed run has failed, or a result could not be stored.
   */
  readonly kind: 'replay' | 'twice' | 'undo' | 'stuck' | 'check'
  /** The step at fault, or else the step at which the sweep disturbed the run. `pay/charge` is a step of the child workflow `pay`. */
  readonly step: string | undefined
  readonly message: string
  /** The first case that shows the mistake. Pass it as the option `only`. */
  readonly only: string
  /** The error that your code has thrown. */
  readonly cause?: unknown
}

export type Mistake = Omit<CrashFinding, 'only'>

export function errorOf(findings: readonly CrashFinding[], failed: number, cases: number): Error {
  const paragraphs = findings.map(({ message, only }) => `- ${message}\n  Play this case with only: ${show(only)}`)
  const message = [`${failed} of ${cases} cases of the crash sweep failed:`, ...paragraphs].join('\n\n')
  const cause = findings.find((finding) => finding.cause !== undefined)?.cause
  return Object.assign(new AssertionError({ message }), { findings }, cause === undefined ? {} : { cause })
}

/** Shows a whole value on one line. The text also serves as a copy that later changes of the value do not reach. */
export function show(value: unknown): string {
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null }
  return inspect(value, { ...whole, breakLength: Number.POSITIVE_INFINITY, compact: true })
}
