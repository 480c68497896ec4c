import type { Violation } from '../workload/checker/check.ts'

/** Each rule yields the details of what breaks it. The first three are enough for a reader. */
export function brokenRules<Facts extends unknown[]>(
  rules: Readonly<Record<string, (...facts: Facts) => Iterable<string>>>,
  ...facts: Facts
): Violation[] {
  return Object.entries(rules).flatMap(([rule, check]) =>
    [...check(...facts)].slice(0, 3).map((detail) => ({ rule, detail })),
  )
}
