/** Names the setting that `runWorker` cannot choose for its user: `timeoutMs` on a step. */
import type { Scope } from '../../engine/source/scope.ts'

/** `runWorker` warns of a call that has run for this long in a step without `timeoutMs`. @limit A worker */
const HANGING_MS = 60_000

/** The meters of the steps that have had their warning. */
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
