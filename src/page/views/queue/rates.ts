const SAMPLES = 5

/** The mean of the last samples since the last gap. In a slow queue the last sample alone often has no message, and says 0/s. */
export function latestRate(rates: readonly (number | null)[]): number | undefined {
  const last = rates.slice(rates.lastIndexOf(null) + 1).slice(-SAMPLES) as number[]
  return last.length === 0 ? undefined : last.reduce((sum, each) => sum + each) / last.length
}
