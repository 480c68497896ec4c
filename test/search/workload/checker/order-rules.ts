/** The order of delivery, delays, and the limits of the queue `jobs`. Fences give the order in which claims were granted. */
import {
  type Call,
  follows,
  type Granted,
  isUndelivered,
  type Ledger,
  type Message,
  nameOf,
  type Rules,
} from './ledger.ts'

/** The second of the promise, and the way of a claim or a question through the network and the operators. */
const NOTICES_PAUSE_MS = 1_000 + 200

/** A message was surely ready at its first place from the tick `since` on, until the store granted the claim `until`. */
interface Wait {
  readonly message: Message
  readonly since: number
  readonly until: Granted
  readonly isFirst: boolean
}

export const ORDER_RULES: Rules = {
  *'messages come by priority, then by arrival'(ledger) {
    const { perKey, rate } = ledger.facts.plan
    const isRival = (one: Granted, other: Granted) => one.key === other.key || !(perKey || rate?.perKey)
    const claims = claimsOfJobs(ledger)
    for (const wait of waitsIn(ledger))
      for (const claim of grantedDuring(wait, claims))
        if (isRival(claim, wait.until) && comesBefore(ledger, wait.until, claim))
          yield `${nameOf(claim)} has overtaken ${wait.message.id}`
  },

  *'keys take turns'(ledger) {
    const { plan, isExact } = ledger.facts
    // A limit lets a key miss its turn. A claim that the history lacks may have been its turn.
    if (!isExact || !plan.perKey || plan.perKey.concurrency || plan.rate?.perKey) return
    const claims = claimsOfJobs(ledger)
    for (const wait of waitsIn(ledger)) yield* missedTurns(ledger, wait, grantedDuring(wait, claims))
  },

  *'with a concurrency of 1, a key finishes one message before the next'(ledger) {
    if (ledger.facts.plan.perKey?.concurrency !== 1) return
    const lastOfKey = new Map<string, Granted>()
    for (const claim of claimsOfJobs(ledger)) {
      if (claim.key === undefined) continue
      const last = lastOfKey.get(claim.key)
      const isBack = claim !== claim.message.claims[0] && claim.message.retries.length === 0
      if (last && isBack && comesBefore(ledger, claim, last)) yield `${nameOf(last)} ran before ${claim.id} had ended`
      lastOfKey.set(claim.key, claim)
    }
  },

  *'no more messages are claimed than maxClaimed and perKey allow'(ledger) {
    const { maxClaimed, perKey } = ledger.facts.plan
    if (!maxClaimed && !perKey?.concurrency) return
    let live: Granted[] = []
    for (const claim of claimsOfJobs(ledger)) {
      live = [...live.filter((other) => ledger.isLiveAt(other, claim.call.answered)), claim]
      const ofKey = live.filter(({ key }) => key !== undefined && key === claim.key)
      if (maxClaimed && live.length > maxClaimed) yield `${nameOf(claim)} is one of ${live.length}`
      if (perKey?.concurrency && ofKey.length > perKey.concurrency)
        yield `${nameOf(claim)} is one of ${ofKey.length} of its key`
    }
  },

  *'no window has more starts than the rate allows'(ledger) {
    const { plan, clockErrorMs } = ledger.facts
    const { rate } = plan
    if (!rate) return
    const starts = claimsOfJobs(ledger).filter(({ settlements }) => !settlements.some(isUndelivered))
    const keys = new Set(starts.flatMap(({ key }) => key ?? []))
    for (const group of rate.perKey ? [...keys].map((key) => starts.filter((claim) => claim.key === key)) : [starts])
      for (const [index, claim] of group.entries()) {
        const apartMs = claim.claimedAt - (group[index - rate.limit]?.claimedAt ?? Number.NEGATIVE_INFINITY)
        if (apartMs < rate.perMs - clockErrorMs) yield `${nameOf(claim)} is start ${rate.limit + 1} in ${apartMs} ms`
      }
  },

  *'a message comes after its delay, and within its time to live'(ledger) {
    const { clockErrorMs } = ledger.facts
    for (const { stored, claims, retries } of ledger.messages) {
      const [first] = claims
      if (!stored || first?.deliveryCount !== 1 || retries.length > 0) continue
      const { delayMs, ttlMs = Number.POSITIVE_INFINITY } = stored
      const ageMs = first.claimedAt - first.enqueuedAt
      if (ageMs < delayMs - clockErrorMs || ageMs > delayMs + ttlMs + clockErrorMs)
        yield `${nameOf(first)} came after ${ageMs} ms, with a delay of ${delayMs} ms and ${ttlMs} ms to live`
    }
  },

  *'a paused queue grants nothing'(ledger) {
    const claims = claimsOfJobs(ledger)
    for (const { since, untilTick } of pausesIn(ledger))
      for (const claim of claims)
        if (claim.call.sent.tick > since.tick && claim.call.answered.tick < untilTick) yield nameOf(claim)
  },

  *'a prefetched message does not start in a pause that has lasted a second'(ledger) {
    const { isNetworkSound, slackMs } = ledger.facts
    if (!isNetworkSound || ledger.notes('fault').length > 0) return
    // A message that has lost a lease never waits for a lane, but it may wait until it can run alone.
    const claims = claimsOfJobs(ledger).filter(({ lostLeases }) => !lostLeases)
    for (const { since, untilTick } of pausesIn(ledger))
      for (const claim of claims)
        for (const { began, consumer } of claim.works) {
          const isLate = began.at > since.at + NOTICES_PAUSE_MS + slackMs && began.tick < untilTick
          if (isLate && consumer.prefetch > 0) yield `${nameOf(claim)} began ${began.at - since.at} ms after the pause`
        }
  },
}

/** The times in which the queue was surely paused. */
function pausesIn(ledger: Ledger): { since: Call['answered']; untilTick: number }[] {
  return ledger.calls('pause').map((pause) => {
    const resumes = ledger.calls('resume').filter(({ answered }) => answered.tick >= pause.sent.tick)
    return { since: pause.answered, untilTick: Math.min(...resumes.map(({ sent }) => sent.tick)) }
  })
}

function claimsOfJobs({ claims }: Ledger): Granted[] {
  return claims.filter(({ message }) => message.queue === 'jobs')
}

function* waitsIn({ messages }: Ledger): Generator<Wait> {
  for (const message of messages) if (message.queue === 'jobs' && message.retries.length === 0) yield* waitsOf(message)
}

/** A message waits before its first claim, and after each release. A delay gives it another place, so the list ends there. */
function* waitsOf(message: Message): Generator<Wait> {
  const [first, ...others] = message.claims
  if (message.stored?.delayMs !== 0 || first?.deliveryCount !== 1) return
  yield { message, since: message.stored.call.answered.tick, until: first, isFirst: true }
  let earlier = first
  for (const later of others) {
    const [settlement] = earlier.settlements
    if (!follows(later, earlier) || (settlement && settlement.state !== 'ready')) return
    if (settlement) yield { message, since: settlement.call.answered.tick, until: later, isFirst: false }
    earlier = later
  }
}

function grantedDuring({ message, since, until, isFirst }: Wait, claims: readonly Granted[]): Granted[] {
  const hasBegun = (claim: Granted) =>
    claim.call.sent.tick > since || (isFirst && isStoredBefore(message, claim.message))
  return claims.filter((claim) => claim.fence < until.fence && hasBegun(claim))
}

/** The priority of a claim, or -1 if its message ages. */
function rankOf({ facts }: Ledger, { priority }: Granted): number {
  return priority <= (facts.plan.ageing?.cap ?? -1) ? -1 : priority
}

function comesBefore(ledger: Ledger, one: Granted, other: Granted): boolean {
  if (rankOf(ledger, one) !== rankOf(ledger, other)) return one.priority < other.priority
  if (one.message.stored?.delayMs !== 0) return false
  if (one.priority === other.priority) return isStoredBefore(one.message, other.message)
  const { plan, clockErrorMs } = ledger.facts
  const placeOf = ({ enqueuedAt, priority }: Granted): number => enqueuedAt + priority * (plan.ageing?.stepMs ?? 0)
  return placeOf(one) + clockErrorMs < placeOf(other)
}

/** A batch keeps its order, and so do the calls of one producer, even if it does not wait between them. */
function isStoredBefore(one: Message, other: Message): boolean {
  if (!one.stored || !other.stored) return false
  if (one.stored.call === other.stored.call) return one.stored.index < other.stored.index
  if (one.confirmed && one.confirmed.process === other.confirmed?.process)
    return one.confirmed.place < other.confirmed.place
  return one.stored.call.answered.tick < other.stored.call.sent.tick
}

/** While a key waits for its turn, each other key gets two messages of that rank at most. */
function* missedTurns(ledger: Ledger, { message, until }: Wait, granted: readonly Granted[]): Generator<string> {
  const turns = new Map<string | undefined, number>()
  for (const claim of granted) {
    const count = (turns.get(claim.key) ?? 0) + 1
    if (claim.key === until.key) turns.clear()
    else if (rankOf(ledger, claim) !== rankOf(ledger, until)) continue
    else if (count > 2) yield `${nameOf(claim)} is the third of its key while ${message.id} waits`
    else turns.set(claim.key, count)
  }
}
