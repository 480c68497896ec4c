/** Holds what the engine did against what handlers did and saw, and holds each stop to its promise. */
import type { ClaimRequest } from 'millrace/driver'
import { argumentOf, type Granted, type Ledger, nameOf, type Rules, replyOf, type Ticked, type Work } from './ledger.ts'

/** After an outage, a call may pause for so long before its next try. */
const BACKOFF_MS = 2_000
/** Enough for a hint and the renewal that follows it. */
const ROUND_TRIPS_MS = 1_000
/** A timer may fire a millisecond late, and a wait may have several timers in a row. */
const ROUNDING_MS = 10

export const CONSUMER_RULES: Rules = {
  *'only a handler that has succeeded is acked'({ claims }) {
    for (const claim of claims)
      if (
        claim.settlements.some(({ command }) => command.kind === 'ack') &&
        !claim.works.some((work) => hasSucceeded(work, claim))
      )
        yield nameOf(claim)
  },

  *'only a failure counts an attempt'({ claims }) {
    for (const claim of claims)
      for (const { command } of claim.settlements) {
        const isCounted = command.kind === 'dead-letter' || (command.kind === 'requeue' && command.countAttempt)
        if (isCounted && !claim.works.some((work) => hasFailed(work, claim))) yield nameOf(claim)
      }
  },

  *'a consumer runs no more handlers than it has lanes'({ works }) {
    const running = new Map<Work['consumer'], Work[]>()
    for (const work of works) {
      const isRunning = (other: Work) => (endOf(other)?.tick ?? Number.POSITIVE_INFINITY) > work.began.tick
      const all = [...(running.get(work.consumer) ?? []).filter(isRunning), work]
      if (all.length > work.consumer.lanes) yield `${all.length} handlers of ${work.began.process} at ${work.began.at}`
      running.set(work.consumer, all)
    }
  },

  *'a signal aborts before its lease ends'(ledger) {
    for (const [claim, work] of watchedIn(ledger)) {
      const endsAt = claim.endsAt + ledger.facts.clockErrorMs
      if (work.reads.some(({ at, isAborted }) => at > endsAt && !isAborted))
        yield `the handler of ${nameOf(claim)} read it too late`
      if (runsPast(ledger, work, endsAt)) yield `the handler of ${nameOf(claim)} ran on`
    }
  },

  *'a cancel reaches its handler'(ledger) {
    if (!ledger.facts.isNetworkSound) return
    for (const [claim, work] of watchedIn(ledger)) {
      const cancel = claim.message.cancels.find((call) => replyOf(call) === 'cancelling')
      if (!cancel || cancel.sent.tick <= claim.call.answered.tick) continue
      let dueAt = Math.max(cancel.answered.at, work.began.at) + ROUND_TRIPS_MS
      for (const { target, at, ms } of ledger.notes('fault'))
        if (target === work.began.process && at <= dueAt) dueAt = Math.max(dueAt, at + ms + BACKOFF_MS + ROUND_TRIPS_MS)
      if (runsPast(ledger, work, dueAt)) yield `the handler of ${nameOf(claim)} ran past ${dueAt}`
    }
  },

  *'a time limit aborts its handler on time'(ledger) {
    for (const work of ledger.works) {
      const { began, consumer, aborted } = work
      const dueAt = began.at + (consumer.timeoutMs ?? Number.POSITIVE_INFINITY)
      const isEarly = aborted?.reason === 'HandlerTimeoutError' && aborted.at < dueAt - ledger.facts.slackMs
      if (isEarly || runsPast(ledger, work, dueAt)) yield `work ${began.work} of ${began.process} was due at ${dueAt}`
    }
  },

  *'only a lease whose renewal has failed is restored'(ledger) {
    for (const restored of ledger.notes('event').filter(({ event }) => event === 'lease-restored')) {
      const errors = eventsOf(ledger, restored).filter(({ event, tick }) => event === 'error' && tick <= restored.tick)
      const claim = claimsOf(ledger, restored).findLast(
        ({ id, call }) => id === restored.id && call.answered.tick <= restored.tick,
      )
      if (claim && !errors.some(({ tick }) => tick >= claim.call.sent.tick)) yield nameOf(claim)
    }
  },

  *'a stop, a request and a wait for an outcome end in time'(ledger) {
    for (const { process, at, what, tookMs, boundMs } of ledger.notes('waited'))
      if (tookMs > boundMs + ROUNDING_MS + ledger.facts.slackMs && !ledger.hasMet(process, 'freeze', at - tookMs, at))
        yield `${what} in ${process} took ${tookMs} ms, and may take ${boundMs} ms`
  },

  *'a stop leaves no claim that it does not report'(ledger) {
    for (const stopped of ledger.notes('stopped')) {
      const events = eventsOf(ledger, stopped)
      const isReported = ({ id, call }: Granted) =>
        events.some((each) => each.tick >= call.sent.tick && (each.event === 'error' || each.id === id))
      const left = claimsOf(ledger, stopped).filter(
        (claim) => claim.call.answered.tick < stopped.tick && ledger.isLiveAt(claim, stopped) && !isReported(claim),
      )
      if (left.length > stopped.abandoned) yield left.map(nameOf).join(', ')
    }
  },
}

type OfConsumer = Pick<Ticked<'stopped'>, 'process' | 'leaseMs'>

function eventsOf(ledger: Ledger, { process, leaseMs }: OfConsumer): Ticked<'event'>[] {
  return ledger.notes('event').filter((note) => note.process === process && note.leaseMs === leaseMs)
}

function claimsOf({ claims }: Ledger, { process, leaseMs }: OfConsumer): Granted[] {
  return claims.filter(
    ({ call }) => call.sent.process === process && argumentOf<ClaimRequest>(call).leaseMs === leaseMs,
  )
}

/** Each claim with the handlers that read its signal. */
function* watchedIn({ claims }: Ledger): Generator<[Granted, Work]> {
  for (const claim of claims)
    for (const work of claim.works) if (work.began.fences[0] === claim.fence) yield [claim, work]
}

function hasSucceeded({ began, succeeded }: Work, { fence }: Granted): boolean {
  const isGivenBack = began.fences[0] === fence && (began.deed === 'release' || began.deed === 'fail')
  return succeeded !== undefined && !isGivenBack
}

function hasFailed({ began, consumer, aborted, threw }: Work, { fence }: Granted): boolean {
  // The history shows the signal of a batch's first delivery. Another cause may have aborted that one before the time limit.
  const mayBeLate = consumer.timeoutMs !== null && began.fences[0] !== fence && aborted !== undefined
  return began.deed === 'fail' || aborted?.reason === 'HandlerTimeoutError' || mayBeLate || threw?.wasStopped === false
}

/** The first note that ends a handler, or tells it to end. A process that was killed has written none. */
function endOf({ aborted, succeeded, threw }: Work): { at: number; tick: number } | undefined {
  return [aborted, succeeded, threw].filter((note) => note !== undefined).sort((one, other) => one.tick - other.tick)[0]
}

/** Whether a handler has worked past this instant without an abort, although its process could have acted. */
function runsPast(ledger: Ledger, work: Work, dueAt: number): boolean {
  const endedAt = endOf(work)?.at ?? 0
  const isLate = endedAt > Math.max(dueAt, work.began.at) + ledger.facts.slackMs
  return isLate && !ledger.hasMet(work.began.process, 'freeze', dueAt, endedAt)
}
