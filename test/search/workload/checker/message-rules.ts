/** No message is lost or doubled, each has one live claim at most, and the store counts exactly. */

import type { QueueStats } from 'millrace'
import type { SettleCommand, SettleResult } from 'millrace/driver'
import { isRequest } from '../../../../src/contract/reserved/names.ts'
import { conserved } from '../../../../src/testing/conserved.ts'
import {
  argumentOf,
  type Call,
  follows,
  type Granted,
  type Ledger,
  type Message,
  nameOf,
  type Rules,
  replyOf,
  type Settlement,
  successionsIn,
} from './ledger.ts'

export const MESSAGE_RULES: Rules = {
  *'no message is lost'(ledger) {
    for (const { queue, deadIds } of ledger.notes('drained')) {
      const dead = new Set(deadIds)
      for (const message of ledger.messages)
        if (
          message.queue === queue &&
          isSurelyStored(message) &&
          !dead.has(message.id) &&
          !mayHaveEnded(ledger, message)
        )
          yield `${message.id} was stored in ${queue}, and is neither acked nor a dead letter`
    }
  },

  *'an enqueue stores once'(ledger) {
    for (const { ids, statuses } of ledger.notes('enqueued'))
      if (statuses.some((status) => status !== 'enqueued')) yield `the new ids ${ids} were answered with ${statuses}`
  },

  *'the counters add up'(ledger) {
    for (const stats of ledger.calls('stats').flatMap((call) => replyOf<QueueStats>(call) ?? []))
      if (!conserved(stats)) yield JSON.stringify(stats)
  },

  *'the counters agree with the history'(ledger) {
    for (const { queue, stats } of ledger.notes('drained')) {
      const messages = ledger.messages.filter((message) => message.queue === queue)
      const sure = messages.filter((message) => acksOf(message).some(({ state }) => state !== undefined))
      yield* outside('stored', stats.enqueuedTotal, messages.filter(isSurelyStored).length, messages.length)
      // A request that fails has its error as the reply, and counts as forwarded.
      const mayCount = messages.filter((message) => isRequest(message.id) || acksOf(message).length > 0)
      yield* outside('acked', stats.ackedTotal + stats.forwardedTotal, sure.length, mayCount.length)
    }
  },

  *'a message has one live claim'(ledger) {
    for (const [earlier, later] of successionsIn(ledger))
      if (ledger.isLiveAt(earlier, later.call.answered)) yield `${nameOf(later)} began beside ${nameOf(earlier)}`
  },

  *'fences rise'({ claims }) {
    // The fences of the claims rise along this list, so no claim may have ended before an earlier one was sent.
    const lastSent = new Map<string, Granted>()
    for (const claim of claims) {
      const other = lastSent.get(claim.message.queue)
      if (other && (other.fence === claim.fence || other.call.sent.tick > claim.call.answered.tick))
        yield `${nameOf(claim)} came before ${nameOf(other)}`
      if (!other || claim.call.sent.tick >= other.call.sent.tick) lastSent.set(claim.message.queue, claim)
    }
  },

  *'only the last claim of a message settles it'(ledger) {
    for (const [earlier, later] of successionsIn(ledger))
      if (earlier.settlements.some(({ call, state }) => state && call.sent.tick > later.call.answered.tick))
        yield `${nameOf(earlier)} was settled after ${nameOf(later)}`
  },

  *'a finished message does not come back'(ledger) {
    for (const [earlier, later] of successionsIn(ledger))
      if (earlier.settlements.some(({ state }) => state === 'acked' || state === 'forwarded' || state === 'cancelled'))
        yield `${nameOf(later)} came after the end of ${nameOf(earlier)}`
    for (const claim of ledger.claims)
      if (claim.message.cancels.some((call) => hasCancelled(call) && call.answered.tick < claim.call.sent.tick))
        yield `${nameOf(claim)} came after a cancel`
  },

  *'attempts are exact'(ledger) {
    for (const [earlier, later] of successionsIn(ledger))
      if (follows(later, earlier) && !attemptsAfter(earlier).includes(later.attempt))
        yield `${nameOf(later)} has attempt ${later.attempt}, and not ${attemptsAfter(earlier).join(' or ')}`
    for (const claim of ledger.claims)
      if (claim.message.queue === 'jobs' && claim.attempt > ledger.facts.plan.maxDeliveries)
        yield `${nameOf(claim)} has attempt ${claim.attempt}`
  },

  *'no lease ends without a fault'(ledger) {
    if (!ledger.facts.isNetworkSound || ledger.notes('fault').length > 0) return
    for (const [earlier, later] of successionsIn(ledger))
      if (earlier.settlements.length + later.message.retries.length === 0) yield `${nameOf(earlier)} was never settled`
  },

  *'each step and each slot is stored once'(ledger) {
    const carried = new Set<string>()
    for (const { queue, message } of ledger.calls('settle').flatMap(carriedBy)) {
      if (queue !== 'double' && queue !== 'slots') continue
      // The retry of a run sends the failed messages again.
      if (carried.has(message.id) && !(queue === 'double' && message.ifExists === 'again'))
        yield `${message.id} was stored twice`
      carried.add(message.id)
    }
  },
}

/** A request that its caller has given up is sent again as an empty batch, whose reply says nothing of it. */
function isSurelyStored({ stored }: Message): boolean {
  return stored !== undefined && replyOf<unknown[]>(stored.call)?.[stored.index] !== undefined
}

function acksOf({ claims }: Message): Settlement[] {
  return claims.flatMap(({ settlements }) => settlements).filter(({ command }) => command.kind === 'ack')
}

/** A call that leaves no dead letter may have ended the message, or its time may have run out. */
function mayHaveEnded(ledger: Ledger, message: Message): boolean {
  const { id, stored, cancels } = message
  const mayHavePurged = (call: Call) => replyOf(call) !== 0 && call.answered.tick >= (stored?.call.sent.tick ?? 0)
  return (
    acksOf(message).length > 0 ||
    cancels.some((call) => replyOf(call) === undefined || hasCancelled(call)) ||
    stored?.ttlMs !== undefined ||
    isRequest(id) ||
    (message.queue === 'jobs' && ledger.calls('purge').some(mayHavePurged))
  )
}

function hasCancelled(call: Call): boolean {
  return replyOf(call) === 'cancelled' || replyOf(call) === 'cancelling'
}

/** The attempts that the next claim of the message may have. */
function attemptsAfter(claim: Granted): number[] {
  const mayBeReset = claim.mayHaveAdvanced || claim.settlements.some(({ command }) => command.newCursor?.resetsAttempts)
  return [claim.attempt, ...(mayBeReset ? [1] : [])].flatMap((attempt) => attemptsFrom(attempt, claim))
}

function attemptsFrom(attempt: number, { settlements: [settlement], message }: Granted): number[] {
  const mayBeRetried = (as: string) => message.retries.some((call) => (replyOf(call) ?? as) === as)
  const isCounted = settlement?.command.kind === 'requeue' && settlement.command.countAttempt
  const mayBeUnsettled = settlement?.state === undefined
  return [
    ...(settlement ? [attempt + Number(isCounted)] : []),
    ...(mayBeUnsettled ? [attempt + 1] : []),
    ...(mayBeUnsettled && mayBeRetried('reclaimed') ? [attempt] : []),
    ...(mayBeRetried('requeued') ? [1] : []),
  ]
}

function carriedBy(call: Call) {
  const isStored = (index: number) => replyOf<SettleResult[]>(call)?.[index]?.state === 'forwarded'
  return argumentOf<SettleCommand[]>(call).flatMap(
    (each, index) => (isStored(index) && 'carry' in each && each.carry) || [],
  )
}

function* outside(what: string, count: number, min: number, max: number): Generator<string> {
  if (count < min || count > max)
    yield `the store counts ${count} messages as ${what}, and the history ${min} to ${max}`
}
