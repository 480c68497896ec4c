/** The ways in which today's code may serve a chain differently from the last release, although both keep all rules. */
import type { Plan } from '../../chains/plan.js'
import type { Seen } from './play-chains.js'

type Explains = (plan: Plan, before: Seen, after: Seen) => boolean

/** The changelog names each kind. Each release begins with none. */
const KINDS: Record<string, Explains> = {}

export function kindOf(plan: Plan, before: Seen, after: Seen): string | undefined {
  return Object.keys(KINDS).find((name) => KINDS[name](plan, before, after))
}
