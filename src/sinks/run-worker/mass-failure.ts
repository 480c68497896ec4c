/**
 * Warns when all calls of a step fail. The warning of a single attempt comes once a minute, and looks the same for one bad message.
 */
import type { Scope } from '../../engine/consumer/scope.js'

/** The count of each meter at the last report. If that count stands still, there is no news. */
const counts = new WeakMap<object, number | undefined>()

export function warnOfMassFailure({ options, sources: [source] }: Scope): void {
  if (!source || source.reporter.onFailure) return
  const meters = options.meters?.all ?? []
  for (const meter of meters) {
    const failure = meter.outcomes.massFailure
    if (failure && failure.count !== counts.get(meter))
      source.reporter.warn('all-calls', { step: meter.subject.name, ...failure })
    counts.set(meter, failure?.count)
  }
}
