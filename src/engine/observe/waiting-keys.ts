/**
 * Finds the message keys (such as tenants) that have the most messages waiting inside an operator, for the performance
 * report (`onReport`). `Meter` and `reports/sum.ts` call it. A report lists only the top few keys, so that it stays
 * small when stored.
 */
import type { StepDetails } from '../../contract/monitoring/report.ts'
import { shortened } from '../../contract/text/safe-text.ts'

const MAX_KEYS = 5
const MAX_KEY_LENGTH = 100

/** Sums the counts per key, and returns the `MAX_KEYS` keys with the highest counts. */
export function rankKeys(
  entries: readonly { readonly key: unknown; readonly count: number }[],
): Pick<StepDetails, 'waitingKeys'> {
  if (entries.length === 0) return {}
  const counts = new Map<unknown, number>()
  for (const { key, count } of entries) counts.set(key, (counts.get(key) ?? 0) + count)
  const largest = [...counts].sort(([, one], [, other]) => other - one).slice(0, MAX_KEYS)
  return { waitingKeys: largest.map(([key, count]) => ({ key: shortened(String(key), MAX_KEY_LENGTH), count })) }
}
