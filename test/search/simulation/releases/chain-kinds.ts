/** The ways in which today's code may serve a chain differently from the last release, although both keep all rules. */
import { isDeepStrictEqual } from 'node:util'
import { DOWNSTREAM, NESTED, UPSTREAM } from '../../chains/operators.js'
import { SOURCES } from '../../chains/parts.js'
import type { Plan } from '../../chains/plan.js'
import type { Seen } from './play-chains.js'

type Explains = (plan: Plan, before: Seen, after: Seen) => boolean

/** The longest pause of a source that waits for its `until`. */
const POLL_MS = 2_000

function without(code: string, { warnings, ...rest }: Seen): Seen {
  return { ...rest, warnings: warnings.filter((each) => each !== code) }
}

function apartFromStop(seen: Seen): Seen {
  return { ...without('MILLRACE_RESULTS_CUT', seen), endedAt: 0 }
}

function leavesSource({ source, upstream, downstream }: Plan): boolean {
  const operators = [...upstream.map(([name]) => UPSTREAM[name]), ...downstream.map(([name]) => DOWNSTREAM[name])]
  return SOURCES[source].resubscribes || operators.some(({ endsEarly, shares }) => endsEarly || shares)
}

/** The changelog names each kind. Each release begins with none. */
const KINDS: Record<string, Explains> = {
  'all sinks stop as runWorker does, with the same messages done and left': ({ sink }, before, after) =>
    (before.isCancelled || after.isCancelled) &&
    isDeepStrictEqual(apartFromStop(before), apartFromStop(after)) &&
    (sink !== 'runWorker' || after.endedAt <= before.endedAt + POLL_MS),

  'a message that an operator still holds is no stall': (_, before, after) =>
    isDeepStrictEqual(without('MILLRACE_STALLED', before), after),

  'a step in a group meets its first message at once, and a stage there refuses autoAck': ({ upstream }) =>
    upstream.some(([name]) => name in NESTED),

  'a slow loop holds its handler back beside any RxJS operator': ({ readMs }) => readMs > 0,

  'a stop waits for acked messages in RxJS operators': ({ ack }, before, after) =>
    ack === 'auto' && before.isCancelled && after.handled.length > before.handled.length,

  'a source that an operator leaves keeps just the messages that later operators hold': (plan, before, after) =>
    leavesSource(plan) && after.endedAt <= before.endedAt + POLL_MS,
}

export function kindOf(plan: Plan, before: Seen, after: Seen): string | undefined {
  return Object.keys(KINDS).find((name) => KINDS[name](plan, before, after))
}
