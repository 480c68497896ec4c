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
    // The later messages of a key overtook a slow call upstream of `oneAtATime`. They now wait for that call, and a 429 repeats them.
    ({ steps }, { rule, tenant }) => {
      const path = pathOf(steps, 0)
      const upstream = path.slice(0, path.findLastIndex(({ kind }) => kind === 'oneAtATime') + 1)
      const wasOvertaken = upstream.some(
        (step) => step.kind === 'function' && step.call.troubles.some(({ kind }) => kind === 'slow'),
      )
      return wasOvertaken && (rule === 'no more paid calls' || (rule === 'no key waits longer' && tenant === 0))
    },
    // A 429 under a limit with `by` paused all tenants, which kept an order by chance. `mapParts` passes no wish for an order upstream.
    ({ steps }, { rule, tenant = 0 }) => {
      const kinds = pathOf(steps, tenant).map((step) => (step.kind === 'rateLimit' ? step.scope : step.kind))
      return /tenant function .*mapParts/.test(kinds.join(' ')) && rule === 'each key keeps its order'
    },
    // A worker hoarded the backlog, which so passed a step before the drawn outage of that step began.
    ({ steps, perKey, everyMs }, { rule }) => {
      const upstream = steps.slice(
        0,
        steps.findLastIndex(({ kind }) => kind === 'bulkhead' || kind === 'oneAtATime') + 1,
      )
      const hasOutage = upstream.some(
        (step) => 'call' in step && step.call.troubles.some(({ kind }) => kind === 'outage'),
      )
      const isCostOfOutage = rule === 'no more dead letters' || rule === 'no key waits longer'
      return hasOutage && isCostOfOutage && perKey !== undefined && everyMs === 0
    },
    // One worker hoarded the backlog of a key, which kept its order by chance. These operators keep no order across processes.
    ({ steps, workers, perKey }, { rule }) => {
      const sharesKeys = workers > 1 && perKey !== undefined && perKey.concurrency !== 1
      const hasHoarded = steps.some(({ kind }) => kind === 'bulkhead' || kind === 'oneAtATime')
      return sharesKeys && hasHoarded && rule === 'each key keeps its order'
    },
  ],
}

export function isAccepted(release: string, program: Program, regression: Regression): boolean {
  return ACCEPTED[release]?.some((accepts) => accepts(program, regression)) ?? false
}
