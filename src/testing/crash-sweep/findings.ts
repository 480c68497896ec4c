/**
 * Declares `CrashFinding`, the description of one mistake that `crashSweep` has found in a workflow. Also builds the
 * `AssertionError` with which `crash-sweep.ts` reports all findings.
 */
import { AssertionError } from 'node:assert'
import { inspect } from 'node:util'

export interface CrashFinding {
  /**
   * The kind of mistake:
   *
   * - `'replay'`: the workflow function is not deterministic. Given the same step results, it made a different call, or
   *   returned or threw something different.
   * - `'twice'`: a step ran again, and was not idempotent. This kind also covers two mistakes with effects that need an
   *   undo (`undoneBy`). In the first, a step failed after its effect had happened, such as a charge, and the workflow
   *   then caused a fallback effect, such as a second charge. In the second, two effects share an idempotency key.
   * - `'undo'`: the run failed or was cancelled, and an effect was not undone, or an undo failed.
   * - `'stuck'`: `crashSweep` cannot continue, because the run never ends, behaves differently from case to case, or
   *   has a step that waits for real time.
   * - `'check'`: your `check` or `outside` callback threw, the run failed without any injected fault, or a result could
   *   not be stored.
   */
  readonly kind: 'replay' | 'twice' | 'undo' | 'stuck' | 'check'
  /**
   * The step at fault, or else the step at which `crashSweep` injected its fault. A name such as `pay/charge` means the
   * step `charge` of the child workflow `pay`.
   */
  readonly step: string | undefined
  readonly message: string
  /**
   * The name of the first case that shows the mistake. Pass it to `crashSweep` as the `only` option to run just that
   * case.
   */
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

/**
 * Formats a value on one line, without truncation. The string also serves as a snapshot, which later mutations of the
 * value cannot change.
 */
export function show(value: unknown): string {
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null }
  return inspect(value, { ...whole, breakLength: Number.POSITIVE_INFINITY, compact: true })
}
