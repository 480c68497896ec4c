/** The rules that each chain must keep. `docs/guarantees.md` states them, and `docs/manual/rxjs.md` those of RxJS operators. */
import { isDeepStrictEqual } from 'node:util'
import { upTo } from '../../support/pipelines.ts'
import { DOWNSTREAM, UPSTREAM } from './operators.ts'
import { HANDLERS, SOURCES } from './parts.ts'
import type { Plan } from './plan.ts'
import { BOUNDS, type Outcome } from './play.ts'

const DROPPED = /up to (\d+) acked messages?/
const ACKED_WORK_CUT = /is acked, but .* aborted/
const NEVER = Number.POSITIVE_INFINITY
const LEASE_MS = 30_000
/** How long a stop may wait for the store. */
const SETTLE_MS = 5_000
const FLUSH_MS = 1_000
/** How long a source pauses for an RxJS operator whose calls do not finish. */
const MAX_PAUSE_MS = 30_000

/** Returns the names of the rules that this outcome breaks. */
export function faultsOf(plan: Plan, outcome: Outcome): string[] {
  const facts = factsOf(plan, outcome)
  const rules = plan.ack === 'auto' && facts.upstream.some(({ hidesStage }) => hidesStage) ? AT_A_REFUSAL : RULES
  return Object.keys(rules).filter((name) => !rules[name](facts))
}

type Facts = ReturnType<typeof factsOf>

function factsOf(plan: Plan, outcome: Outcome) {
  const upstream = plan.upstream.map(([name]) => UPSTREAM[name])
  const downstream = plan.downstream.map(([name]) => DOWNSTREAM[name])
  const { calls, acked, cancelledAt, killedAt = NEVER } = outcome
  const isCancelled = cancelledAt !== undefined
  const stopMs = BOUNDS.drainMs + BOUNDS.graceMs
  const names = [...plan.upstream, ...plan.downstream].map(([name]) => name)
  const handler = HANDLERS[plan.handler]
  const isShared = upstream.some(({ shares }) => shares)
  return {
    ...outcome,
    plan,
    names,
    upstream,
    downstream,
    handler,
    isShared,
    /** A `share` hides the sink from a source that subscribes later. */
    isHidden: names.includes('share') && (plan.source !== 'one' || names.includes('subscribeOn')),
    source: SOURCES[plan.source],
    isCancelled,
    endsEarly: isCancelled || upstream.some(({ endsEarly }) => endsEarly),
    deadline: isCancelled ? Math.min(cancelledAt + stopMs, killedAt) : NEVER,
    ackedCalls: calls.filter(({ isAcked }) => isAcked),
    dropped: acked.filter((payload) => !calls.some((call) => call.payload === payload)),
  }
}

type Rules = Record<string, (facts: Facts) => boolean>

const AT_A_REFUSAL: Rules = {
  'the chain ends': ({ endedAt }) => endedAt !== undefined,

  'a stage refuses autoAck': ({ acked, error, endsEarly, names }) =>
    acked.length === 0 || endsEarly || names.includes('catchError') || /^PipelineError.*autoAck/.test(error),

  'a warning tells of the dropped acked messages': ({ dropped, warnings, names }) =>
    dropped.length === 0 || names.includes('takeWhile') || warnings.some((text) => DROPPED.test(text)),
}

const RULES: Rules = {
  'the chain ends': ({ endedAt }) => endedAt !== undefined,

  'only a cancel makes an error': ({ error, isCancelled }) =>
    error === undefined || (isCancelled && /^(AbortError|ClosedError)/.test(error)),

  'a message is acked, or waits in its queue without a lost attempt': ({ plan, acked, left }) =>
    upTo(plan.messages).every((payload) => {
      if (acked.includes(payload)) return !left[payload]
      const mayHaveFailed = plan.failing === payload || (plan.failing !== undefined && plan.handler === 'batch')
      return (mayHaveFailed ? ['ready 1', 'ready 2', 'delayed 2'] : ['ready 1']).includes(left[payload])
    }),

  'the last ack follows the work': ({ plan, acked, handled }) =>
    plan.ack !== 'last' || acked.every((payload) => handled.includes(payload)),

  'no message stays behind': ({ endsEarly, source, left }) =>
    endsEarly || source.resubscribes || Object.keys(left).length === 0,

  'an end aborts nothing': ({ calls, cancelledAt = NEVER }) =>
    calls.every(({ abortedAt = cancelledAt }) => abortedAt >= cancelledAt),

  'a cancel aborts acked work at its deadline': ({ ackedCalls, deadline, handler, isHidden }) =>
    !handler || isHidden || ackedCalls.every(({ abortedAt, doneAt }) => (abortedAt ?? doneAt) <= deadline),

  'a cancel aborts no acked work before its deadline': ({ ackedCalls, deadline, plan, isShared }) =>
    plan.ack !== 'auto' || isShared || ackedCalls.every(({ abortedAt = deadline }) => abortedAt >= deadline),

  'no work begins after the deadline': ({ calls, deadline, isHidden }) =>
    isHidden || calls.every(({ beganAt }) => beganAt <= deadline),

  "a sink's own stop ends in time": ({ plan, handler, endedAt, deadline }) =>
    !handler ||
    plan.readMs > 0 ||
    !plan.cancel?.by.startsWith("the sink's") ||
    endedAt <= Math.max(deadline, plan.cancel.at) + SETTLE_MS,

  'one warning counts the dropped acked messages': ({ dropped, warnings, source, upstream, names, isShared }) => {
    const cancels = 1 + upstream.filter(({ endsEarly }) => endsEarly).length
    const counts = warnings.flatMap((warning) => DROPPED.exec(warning)?.[1] ?? []).map(Number)
    const uncounted = dropped.length - counts.reduce((sum, count) => sum + count, 0)
    // As a filter does, `takeWhile` drops the message that fails its test on purpose.
    const rejected = names.filter((name) => name === 'takeWhile').length
    return isShared || (counts.length <= cancels * (source.queues ?? 1) && uncounted >= 0 && uncounted <= rejected)
  },

  'only a cancel or an operator that leaves drops an acked message': ({ dropped, endsEarly }) =>
    endsEarly || dropped.length === 0,

  'an endless stream does not delay a stop': ({ plan, endedAt, endedWithoutEndlessAt = NEVER }) =>
    // The endless stream may have kept a buffer from flushing, so the work on that buffer begins only at the stop.
    endedAt <= Math.max(endedWithoutEndlessAt, plan.cancel?.at ?? 0) + FLUSH_MS + plan.readMs * plan.messages,

  'the handler runs no further ahead of a slow loop than twice its lanes': (facts) => {
    const { plan, handler, downstream, mostUnread } = facts
    if (plan.readMs === 0 || plan.handler === 'batch' || downstream.some(({ lagMs }) => lagMs === undefined))
      return true
    if (plan.ack === 'auto' && (handler.isHidden || plan.source !== 'one' || plan.upstream.length > 0)) return true
    // The lanes go on while the first results are on their way to the loop.
    const lagMs = downstream.reduce((sum, entry) => sum + entry.lagMs, 0)
    const rounds = 2 + (lagMs && Math.ceil(lagMs / plan.workMs))
    return mostUnread <= rounds * (handler.width?.(plan.lanes) ?? plan.lanes) + 2 * (plan.credit ?? 0) + 1
  },

  'the chain handles as many messages as in plain RxJS': (facts) => {
    const { plain, plan, handled, downstream, endsEarly } = facts
    if (!plain || downstream.some((entry) => entry.endsEarly)) return true
    // Fewer lanes release their surplus, which `take` has counted.
    return (endsEarly && plan.handler === 'mergeMap with changing lanes') || handled.length === plain.handled.length
  },

  'the chain has the results of plain RxJS': (facts) => {
    const { plain, plan, handler, source, upstream, downstream, results } = facts
    if (!plain || !handler || handler.regroups || source.queues || source.resubscribes) return true
    if (plan.hasKeys || upstream.some(({ reorders }) => reorders) || downstream.some(({ isTimed }) => isTimed))
      return true
    return (plan.sink === 'run' && downstream.length === 0) || isDeepStrictEqual(results, plain.results)
  },

  'each warning has its reason': (facts) => {
    const { plan, names, isCancelled, endsEarly, warnings } = facts
    const expected = [
      DROPPED,
      plan.failing !== undefined && /^MILLRACE_FAILED/,
      isCancelled && /^MILLRACE_RESULTS_CUT/,
      isCancelled && plan.ack !== 'last' && ACKED_WORK_CUT,
      endsEarly && /finished parts will run again/,
      isCancelled && facts.handler?.isHandle && /has ignored its aborted signal/,
      endsEarly && facts.handler?.isHidden && /may repeat for ever/,
      plan.hasKeys && /^MILLRACE_BLOCKED/,
      (plan.workMs >= LEASE_MS || names.includes('delay for longer than the grace')) && /nobody settles it/,
      plan.ack === 'auto' && plan.workMs >= MAX_PAUSE_MS && /no call in an RxJS concatMap or mergeMap has finished/,
      isCancelled && facts.isHidden && /share\(\) or a custom Observable hides/,
    ].filter((pattern) => pattern instanceof RegExp)
    return warnings.every((text) => expected.some((pattern) => pattern.test(text)))
  },
}
