/** Turns the notes of a history into the calls, messages, claims and runs of handlers that the rules speak of. */
import type {
  Claim,
  ClaimRequest,
  NewMessage,
  Renewal,
  RenewResult,
  SettleCommand,
  SettleResult,
} from 'millrace/driver'
import type { Entry, Note } from '../history.ts'
import type { Plan } from '../plan.ts'

/** What the checker knows of a run beside its history. */
export interface Facts {
  readonly plan: Plan
  /** The store has noted the calls, in the order of their effects. */
  readonly isExact: boolean
  /** How far the clocks of the notes and of the store may differ. */
  readonly clockErrorMs: number
  /** How late a process may act on a busy machine. */
  readonly slackMs: number
  /** The network loses or holds back nothing, except in the outages that the history notes. */
  readonly isNetworkSound: boolean
}

/** Each rule yields a sentence for each violation. */
export type Rules = Record<string, (ledger: Ledger) => Iterable<string>>

/** An entry with its place in time. If one `tick` is lower than another, that entry surely came first. */
export type Ticked<Type extends Note['type']> = Entry<Type> & { tick: number }

/** A call with all its repeats. Without a reply, its end lies at infinity. */
export interface Call {
  readonly sent: Ticked<'sent'>
  answered: { readonly at: number; readonly tick: number; readonly reply?: unknown }
}

export interface Settlement {
  readonly command: SettleCommand
  readonly call: Call
  /** Absent without a reply. */
  readonly state: SettleResult['state'] | undefined
}

export interface Granted extends Claim {
  readonly message: Message
  readonly call: Call
  /** By the clock of the store. */
  readonly claimedAt: number
  /** The end of the lease after its last known renewal. */
  endsAt: number
  /** A renewal has sent a cursor that resets the attempts, if it is new. */
  mayHaveAdvanced?: boolean
  /** Without those that the store has called stale or has refused. */
  readonly settlements: Settlement[]
  readonly works: Work[]
}

export interface Message {
  readonly queue: string
  readonly id: string
  /** Absent for the copies that a topic makes. `index` is the place in the batch. */
  stored?: NewMessage & { readonly call: Call; readonly index: number }
  /** The producer's note that the enqueue has fulfilled. */
  confirmed?: Ticked<'enqueued'>
  /** The known claims, by their fences. */
  readonly claims: Granted[]
  readonly cancels: Call[]
  readonly retries: Call[]
}

/** One run of a handler. */
export interface Work {
  readonly began: Ticked<'began'>
  readonly consumer: Ticked<'consuming'>
  readonly reads: Ticked<'read-signal'>[]
  aborted?: Ticked<'aborted'>
  succeeded?: Ticked<'succeeded'>
  threw?: Ticked<'threw'>
}

const NO_ANSWER = { at: Number.POSITIVE_INFINITY, tick: Number.POSITIVE_INFINITY }
/** The workload's own handlers consume these queues, and no id is used twice there. */
const PLAIN_QUEUES = ['jobs', 'next']

export class Ledger {
  readonly facts: Facts
  /** The messages of the plain queues. */
  readonly messages: Message[] = []
  /** The claims of the plain queues, by their fences. */
  readonly claims: Granted[] = []
  readonly works: Work[] = []
  readonly #notes = new Map<string, unknown[]>()
  readonly #calls = new Map<string, Call[]>()
  readonly #messages = new Map<string, Message>()
  readonly #claimsByToken = new Map<string, Granted>()

  constructor(history: readonly Entry[], facts: Facts) {
    this.facts = facts
    for (const [index, entry] of history.entries())
      append(this.#notes, entry.type, Object.assign(entry, { tick: facts.isExact ? index : entry.at }))
    this.#readCalls()
    for (const call of this.#plainCalls('enqueue')) this.#readStored(call.sent.queue, argumentOf(call), call)
    for (const call of this.#plainCalls('claim')) this.#readClaims(call)
    this.claims.sort((one, other) => one.fence - other.fence)
    for (const claim of this.claims) claim.message.claims.push(claim)
    for (const call of this.#plainCalls('renew').sort((one, other) => compare(one, other))) this.#readRenewals(call)
    for (const call of this.#plainCalls('settle')) this.#readSettlements(call)
    for (const call of this.#plainCalls('cancel')) this.#messageOf(call.sent.queue, argumentOf(call)).cancels.push(call)
    for (const call of this.#plainCalls('retry')) this.#messageOf(call.sent.queue, argumentOf(call)).retries.push(call)
    for (const note of this.notes('enqueued')) for (const id of note.ids) this.#messageOf('jobs', id).confirmed = note
    this.#readWorks()
  }

  notes<Type extends Note['type']>(type: Type): Ticked<Type>[] {
    return (this.#notes.get(type) ?? []) as Ticked<Type>[]
  }

  calls(verb: string): Call[] {
    return this.#calls.get(verb) ?? []
  }

  /** The claim has surely not ended at this instant, if it was granted by then. */
  isLiveAt(claim: Granted, { at, tick }: { at: number; tick: number }): boolean {
    const mayHaveEnded = (call: Call) => call.sent.tick <= tick && call.answered.tick >= claim.call.sent.tick
    return (
      claim.endsAt > at + this.facts.clockErrorMs &&
      !claim.settlements.some(({ call }) => mayHaveEnded(call)) &&
      !claim.message.retries.some(mayHaveEnded) &&
      !this.calls('purge').some((call) => argumentOf<string[]>(call).includes('claimed') && mayHaveEnded(call))
    )
  }

  /** Whether a fault of this kind has met the process between two instants. */
  hasMet(process: string, kind: string, from: number, to: number): boolean {
    return this.notes('fault').some(
      (fault) => fault.target === process && fault.kind === kind && fault.at <= to && fault.at + fault.ms >= from,
    )
  }

  #plainCalls(verb: string): Call[] {
    return this.calls(verb).filter(({ sent }) => PLAIN_QUEUES.includes(sent.queue))
  }

  #readCalls(): void {
    const [byToken, byNumber] = [new Map<string, Call>(), new Map<string, Call>()]
    for (const sent of this.notes('sent')) {
      const number = `${sent.process} ${sent.call}`
      const token = requestTokenOf(sent) ?? number
      const call = byToken.get(token) ?? { sent, answered: NO_ANSWER }
      if (call.sent === sent) append(this.#calls, sent.verb, call)
      byToken.set(token, call)
      byNumber.set(number, call)
    }
    for (const answered of this.notes('answered')) {
      const call = byNumber.get(`${answered.process} ${answered.call}`) as Call
      if (call.answered === NO_ANSWER) call.answered = answered
    }
  }

  #messageOf(queue: string, id: string): Message {
    let message = this.#messages.get(`${queue} ${id}`)
    if (message) return message
    message = { queue, id, claims: [], cancels: [], retries: [] }
    this.#messages.set(`${queue} ${id}`, message)
    this.messages.push(message)
    return message
  }

  #readStored(queue: string, batch: readonly NewMessage[], call: Call): void {
    for (const [index, message] of batch.entries())
      this.#messageOf(queue, message.id).stored = { ...message, call, index }
  }

  #readClaims(call: Call): void {
    for (const claim of replyOf<{ claims: Claim[] }>(call)?.claims ?? []) {
      const message = this.#messageOf(call.sent.queue, claim.id)
      const times = { claimedAt: claim.leaseExpiresAt - claim.leaseMs, endsAt: claim.leaseExpiresAt }
      const granted = { ...claim, ...times, message, call, settlements: [], works: [] }
      this.claims.push(granted)
      this.#claimsByToken.set(claim.token, granted)
    }
  }

  #readRenewals(call: Call): void {
    for (const [index, { token, newCursor }] of argumentOf<Renewal[]>(call).entries()) {
      const [claim, result] = [this.#claimsByToken.get(token), replyOf<RenewResult[]>(call)?.[index]]
      if (claim && result && result.state !== 'stale') claim.endsAt = result.leaseExpiresAt
      if (claim && newCursor?.resetsAttempts && result?.state !== 'stale') claim.mayHaveAdvanced = true
    }
  }

  #readSettlements(call: Call): void {
    for (const [index, command] of argumentOf<SettleCommand[]>(call).entries()) {
      const state = replyOf<SettleResult[]>(call)?.[index]?.state
      if (state === 'stale' || state === 'refused') continue
      this.#claimsByToken.get(command.token)?.settlements.push({ command, call, state })
      for (const { queue, message } of (command.kind === 'ack' && command.carry) || [])
        this.#readStored(queue, [message], call)
    }
  }

  #readWorks(): void {
    const consumers = new Map(this.notes('consuming').map((note) => [`${note.process} ${note.leaseMs}`, note]))
    const claims = new Map(this.claims.map((claim) => [`${claim.message.queue} ${claim.fence}`, claim]))
    const works = new Map<string, Work>()
    for (const began of this.notes('began')) {
      const consumer = consumers.get(`${began.process} ${began.leaseMs}`) as Ticked<'consuming'>
      const work: Work = { began, consumer, reads: [] }
      this.works.push(work)
      works.set(`${began.process} ${began.work}`, work)
      for (const fence of began.fences) claims.get(`${began.queue} ${fence}`)?.works.push(work)
    }
    const workOf = ({ process, work }: { process: string; work: number }) => works.get(`${process} ${work}`) as Work
    for (const note of this.notes('read-signal')) workOf(note).reads.push(note)
    for (const note of this.notes('aborted')) workOf(note).aborted = note
    for (const note of this.notes('succeeded')) workOf(note).succeeded = note
    for (const note of this.notes('threw')) workOf(note).threw = note
  }
}

export function argumentOf<T>({ sent }: Call): T {
  return sent.args[0] as T
}

export function replyOf<T>({ answered }: Call): T | undefined {
  return answered.reply as T | undefined
}

/** Each claim with the next known claim of its message. */
export function* successionsIn({ messages }: Ledger): Generator<[earlier: Granted, later: Granted]> {
  for (const { claims } of messages)
    for (let at = 1; at < claims.length; at++) yield [claims[at - 1] as Granted, claims[at] as Granted]
}

/** Whether the store has surely granted no claim of the message between these two. */
export function follows(later: Granted, earlier: Granted): boolean {
  const [settlement] = earlier.settlements
  const isTakenBack = settlement?.state !== undefined && isUndelivered(settlement)
  return later.deliveryCount === earlier.deliveryCount + (isTakenBack ? 0 : 1)
}

/** The consumer has released a message that user code never had. The store does not count such a claim. */
export function isUndelivered({ command }: Settlement): boolean {
  return command.kind === 'release' && !command.delivered
}

export function nameOf({ id, fence, call }: Granted): string {
  return `claim ${fence} of ${id} by ${call.sent.process}`
}

function compare(one: Call, other: Call): number {
  return one.answered.tick === other.answered.tick ? 0 : one.answered.tick - other.answered.tick
}

/** The repeats of a call have the same token. */
function requestTokenOf({ verb, args }: Entry<'sent'>): string | undefined {
  const candidates = verb === 'claim' ? [(args[0] as ClaimRequest).token] : args
  const token = candidates.findLast((each) => Object(each).session) as ClaimRequest['token'] | undefined
  return token?.session && `${token.session} ${token.seq}`
}

function append<T>(lists: Map<string, T[]>, key: string, value: T): void {
  if (!lists.get(key)?.push(value)) lists.set(key, [value])
}
