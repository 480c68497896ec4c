/** The ways in which today's code may serve a chain differently from 0.14.0, although both keep all rules. `upgrading.md` names each. */
import { isDeepStrictEqual } from 'node:util'
import { UPSTREAM } from '../../chains/operators.js'
import { HANDLERS, LOOPS } from '../../chains/parts.js'
import type { Plan } from '../../chains/plan.js'
import type { Seen } from './play-chains.js'

type Explains = (plan: Plan, before: Seen, after: Seen) => boolean

/** The longest pause of a source that waits for its `until`. */
const POLL_MS = 2_000

const endsEarly = ({ upstream, source }: Plan): boolean =>
  source !== 'one' || upstream.some(([name]) => UPSTREAM[name].endsEarly)

const KINDS: Record<string, Explains> = {
  'the pipeline ends a round trip or a poll sooner or later': (_, before, after) =>
    isDeepStrictEqual({ ...before, endedAt: 0 }, { ...after, endedAt: 0 }) &&
    Math.abs(before.endedAt - after.endedAt) <= POLL_MS,

  'a killSignal meets a result in its last instant, and warns': ({ cancel }, before, after) =>
    cancel?.by.endsWith('killSignal') && isDeepStrictEqual({ ...before, warnings: ['MILLRACE_RESULTS_CUT'] }, after),

  'a loop holds the handler back through RxJS operators': ({ sink, handler, downstream }) =>
    LOOPS.includes(sink) && HANDLERS[handler] !== undefined && (downstream.length > 0 || handler.includes('groups')),

  'a batch keeps the messages that an RxJS operator has had': ({ handler, upstream, source }) =>
    (handler === 'batch' || upstream.some(([name]) => name === 'mapBatch')) &&
    (upstream.length > 0 || source !== 'one'),

  'acked work has one deadline, and a warning counts the dropped messages': ({ ack }, before, after) =>
    ack !== 'last' && (before.isCancelled || after.isCancelled),

  'take no longer waits for acked work, and warns of the acked messages that it drops': (plan) =>
    plan.ack !== 'last' && endsEarly(plan),
}

/** The kinds that 0.14.0 has brought. */
const SINCE_0_13: Record<string, Explains> = {
  'take waits for its messages in later operators': endsEarly,
  'a cancel reaches all user code': (_, before, after) => before.isCancelled || after.isCancelled,
}

export function kindOf(release: string, plan: Plan, before: Seen, after: Seen): string | undefined {
  const kinds = release === 'bfeafa80' ? { ...KINDS, ...SINCE_0_13 } : KINDS
  return Object.keys(kinds).find((name) => kinds[name](plan, before, after))
}
