/** The smallest value that this share of the values does not exceed, or 0 without values. */
export function quantile(values: readonly number[], share: number): number {
  return Float64Array.from(values).sort()[Math.ceil(share * values.length) - 1] ?? 0
}
