/** Where today's code serves a program worse than a release, and stays so. Any other regression is a break, and must be fixed. */
import { type Program, pathOf } from './program.js'
import type { Regression } from './rules.js'

type Accepts = (program: Program, regression: Regression) => boolean

const ACCEPTED: Readonly<Record<string, readonly Accepts[]>> = {
  b358e522: [
    // The retries of a broken endpoint filled all lanes, and so made few calls. They now leave the lanes to the other tenants, and
    // make up to as many calls as on 0.7.0. No other tenant may suffer.
    ({ steps, perKey, queues }, { rule, tenant }) => {
      const path = pathOf(steps, 0)
      const isBroken = path.some((step) => 'call' in step && step.call.troubles.some(({ kind }) => kind === 'broken'))
      const blockedOthers = path.some(({ kind }) => kind === 'retryInPlace') && (perKey !== undefined || queues > 1)
      const isOwnCost =
        rule === 'no more paid calls' ||
        rule === 'no more dead letters' ||
        (rule === 'no key waits longer' && tenant === 0)
      return isBroken && blockedOthers && isOwnCost
    },
  ],
}

export function isAccepted(release: string, program: Program, regression: Regression): boolean {
  return ACCEPTED[release]?.some((accepts) => accepts(program, regression)) ?? false
}
