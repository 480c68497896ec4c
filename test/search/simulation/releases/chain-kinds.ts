/** The ways in which today's code may serve a chain differently from the last release, although both keep all rules. */
import { isDeepStrictEqual } from 'node:util'
import type { Plan } from '../../chains/plan.js'
import type { Seen } from './play-chains.js'

type Explains = (plan: Plan, before: Seen, after: Seen) => boolean

/** The longest pause of a source that waits for its `until`. */
const POLL_MS = 2_000

function apartFromStop({ warnings, ...rest }: Seen): Seen {
  return { ...rest, endedAt: 0, warnings: warnings.filter((code) => code !== 'MILLRACE_RESULTS_CUT') }
}

/** The changelog names each kind. Each release begins with none. */
const KINDS: Record<string, Explains> = {
  'all sinks stop as runWorker does, with the same messages done and left': ({ sink }, before, after) =>
    (before.isCancelled || after.isCancelled) &&
    isDeepStrictEqual(apartFromStop(before), apartFromStop(after)) &&
    (sink !== 'runWorker' || after.endedAt <= before.endedAt + POLL_MS),
}

export function kindOf(plan: Plan, before: Seen, after: Seen): string | undefined {
  return Object.keys(KINDS).find((name) => KINDS[name](plan, before, after))
}
