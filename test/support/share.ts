import type { ConformanceOptions } from 'millrace/testing'
import { describe, it } from 'vitest'
import { IS_WHOLE } from './whole.js'

/** Every n-th scenario of a suite, from `first` on. */
export interface Share {
  readonly first: number
  readonly every: number
}

export const ALL: Share = { first: 0, every: 1 }

/**
 * Registers a share of a suite's scenarios with vitest. The waiting ones come last, and nested groups are left out, because
 * vitest runs only neighbours in one group at the same time.
 */
export function sharing({
  first,
  every,
}: Share): Required<Pick<ConformanceOptions, 'describe' | 'it' | 'itConcurrent'>> {
  const scenarios: { title: string; body: () => Promise<void>; concurrent: boolean }[] = []
  let isInside = false
  return {
    describe: (name, collect) => {
      if (isInside) return collect()
      isInside = true
      collect()
      const ordered = scenarios.toSorted((one, other) => Number(one.concurrent) - Number(other.concurrent))
      describe(name, () => {
        for (const [index, { title, body, concurrent }] of ordered.entries())
          if (index % every === first) it(title, { concurrent }, body)
      })
    },
    it: (title, body) => void scenarios.push({ title, body, concurrent: false }),
    itConcurrent: (title, body) => void scenarios.push({ title, body, concurrent: true }),
  }
}

/** Returns the share, or the whole suite with `MILLRACE_WHOLE=1`. For set-ups that differ little from another one. */
export function sampled(share: Share): Share {
  return IS_WHOLE ? ALL : share
}
