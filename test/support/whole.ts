/** With `MILLRACE_WHOLE=1`, tests run all cases instead of a sample. That takes many minutes instead of a few. */
export const IS_WHOLE = Boolean(process.env['MILLRACE_WHOLE'])

/** Returns every n-th case from `first` on, or all cases in a whole run. */
export function sampleOf<T>(cases: readonly T[], every: number, first = 0): T[] {
  return cases.filter((_, index) => IS_WHOLE || index % every === first % every)
}
