/**
 * Warns when a call seems to hang in a handler or a stage that has no `timeoutMs`. Millrace cannot choose a safe
 * default timeout for the user, so it warns instead. `runWorker` runs this check after each of its periodic performance
 * reports.
 */
import type { Scope } from '../../engine/source/scope.ts'

/**
 * `runWorker` warns about a call that has run for this long in a step without `timeoutMs`.
 * @limit A worker
 */
const HANGING_MS = 60_000

/**
 * The handlers and stages that have already been warned about, so that each causes only one warning. Each is
 * represented by its `Meter`.
 */
const warned = new WeakSet<object>()

export function warnOfMissingTimeouts({ options, sources }: Scope): void {
  for (const meter of options.meters?.all ?? []) {
    const { runningMs, subject, outcomes } = meter
    if (runningMs < HANGING_MS || outcomes.timeoutMs !== undefined || warned.has(meter)) continue
    warned.add(meter)
    const [oldest] = meter.working
    const { claim, options: terms, reporter = sources[0]?.reporter } = oldest?.held ?? {}
    const maxLeaseMs = terms?.hasDefaultMaxLease ? undefined : terms?.maxLeaseMs
    reporter?.warn('no-timeout', { step: subject.functionName || subject.name, id: claim?.id, runningMs, maxLeaseMs })
  }
}
