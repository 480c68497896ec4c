/** Counts calls as an API with a sliding window does. */
export interface Call {
  readonly at: number
  readonly cost?: number
}

/** The highest cost in any window. */
export function peakOf(calls: readonly Call[], perMs: number): number {
  const inWindow: Call[] = []
  let [peak, sum] = [0, 0]
  for (const call of calls.toSorted((one, other) => one.at - other.at)) {
    while (inWindow[0] && inWindow[0].at <= call.at - perMs) sum -= inWindow.shift()?.cost ?? 1
    inWindow.push(call)
    sum += call.cost ?? 1
    peak = Math.max(peak, sum)
  }
  return peak
}

/** The share of a limit that the calls between two instants have used. */
export function shareOf(
  calls: readonly Call[],
  rate: { limit: number; perMs: number },
  from: number,
  to: number,
): number {
  const cost = calls.reduce((sum, { at, cost = 1 }) => sum + (at >= from && at < to ? cost : 0), 0)
  return (cost * rate.perMs) / rate.limit / (to - from)
}
