const SAMPLES = 5

/**
 * Returns the rate for a chart's legend: the mean of the last few samples since the last gap. In a slow queue, the last
 * sample alone would often show 0/s.
 */
export function latestRate(rates: readonly (number | null)[]): number | undefined {
  const last = rates.slice(rates.lastIndexOf(null) + 1).slice(-SAMPLES) as number[]
  return last.length === 0 ? undefined : last.reduce((sum, each) => sum + each) / last.length
}
