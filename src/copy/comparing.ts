/**
 * Compares the messages of one queue in two stores, a page at a time. `copyStore` uses it to check the target before a
 * copy, and to verify the result afterwards.
 *
 * A store applies due delays, expired leases and expiries when a queue is accessed. The copy does not trigger that, but
 * `millrace status` or a dashboard can, in either store. So two messages also count as equal if the passage of time
 * alone explains their difference.
 */
import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { ExportedMessage } from '../contract/driver/driver.ts'
import { followedId, isRequest } from '../contract/reserved/names.ts'
import { causeOf } from '../contract/reserved/reasons.ts'
import { shellWord } from '../contract/text/safe-text.ts'
import { expiryOf, FOLLOW_UP_DUE_AT, NEVER } from '../sources/lifecycle/message.ts'
import type { Side } from './side.ts'

/**
 * The tolerance for comparing timestamps. Redis spreads the arrivals of one millisecond over the following ones, and a
 * store's time is only known to within a round trip.
 */
const TOLERANCE_MS = 1_000

type Found = ReadonlyMap<string, ExportedMessage>

export type OnPage = (messages: number) => void

interface Difference {
  readonly id: string
  /** The first field that differs. Absent if the other side lacks the message. */
  readonly field?: string
}

/**
 * Identifies a group of messages whose order must be the same in both stores: the dead letters, or the ready messages
 * of one priority.
 *
 * The order across priorities is not compared, because it follows from the arrival times and the settings. Stores may
 * only differ there if ageing gives two messages the same sort key.
 */
type List = 'dead' | number

interface Survey {
  readonly own: Side
  readonly other: Side
  readonly difference?: Difference
  /**
   * A hash of the id sequence of each list. Messages that the other side does not have in the same list are excluded.
   */
  readonly orders: ReadonlyMap<List, string>
}

export class Comparison {
  readonly startedAt: number
  readonly deadMs: number | null | undefined
  readonly onPage: OnPage
  readonly #localStart = Date.now()

  /** `startedAt` is the later of the two stores' times. */
  private constructor(startedAt: number, deadMs: number | null | undefined, onPage: OnPage) {
    this.startedAt = startedAt
    this.deadMs = deadMs
    this.onPage = onPage
  }

  static async of(from: Side, to: Side, onPage: OnPage): Promise<Comparison> {
    const [source, target] = await Promise.all([from.read(), to.read()])
    return new Comparison(Math.max(source.now, target.now), source.settings.retention?.deadMs, onPage)
  }

  /** Looks up each message of `own` in `other`, and stops at the first difference. */
  async survey(own: Side, other: Side): Promise<Survey> {
    const orders = new Map<List, string>()
    for await (const page of own.pages()) {
      const found = await other.find(page.flatMap(idsOf))
      const now = this.startedAt + Date.now() - this.#localStart + TOLERANCE_MS
      for (const message of page) {
        const difference = this.#differenceOf(message, found, now)
        if (difference) return { own, other, difference, orders }
        const list = this.#listOf(message, found)
        if (list !== undefined) orders.set(list, digestOf(orders.get(list), message.id))
      }
      this.onPage(page.length)
    }
    return { own, other, orders }
  }

  /**
   * Returns the id of the first message that has a different position in the two stores. A list is only read again if
   * its hashes differ.
   */
  async findMisplaced(there: Survey, back: Survey): Promise<string | undefined> {
    for (const [list, digest] of there.orders) {
      if (digest === back.orders.get(list)) continue
      const others = this.#idsIn(list, back)
      for await (const id of this.#idsIn(list, there)) if (id !== (await others.next()).value) return id
    }
    return undefined
  }

  async *#idsIn(list: List, { own, other }: Survey): AsyncGenerator<string> {
    for await (const page of own.pages([list === 'dead' ? 'dead' : 'ready'])) {
      const found = await other.find(page.map(({ id }) => id))
      for (const message of page) if (this.#listOf(message, found) === list) yield message.id
    }
  }

  #differenceOf(message: ExportedMessage, found: Found, now: number): Difference | undefined {
    const twin = found.get(message.id)
    if (twin) return compare(message, twin, now)
    const isExcused = mayBeGone(message, now) || this.#isTooOld(message, now) || isPromoted(message, found)
    return isExcused ? undefined : { id: message.id }
  }

  /**
   * Returns the list in which a message's order is compared, or `undefined` if it is not compared. Delayed and claimed
   * messages are skipped, because their due times define their order. So are messages that may have expired: if the
   * target has deleted one, it is imported again at the end of its list.
   */
  #listOf(message: ExportedMessage, found: Found): List | undefined {
    const { id, state, dueAt, priority } = message
    if (state !== found.get(id)?.state || dueAt !== undefined) return undefined
    if (hasExpired(message, this.startedAt) || this.#isTooOld(message, this.startedAt)) return undefined
    return state === 'dead' ? state : priority
  }

  #isTooOld({ death }: ExportedMessage, now: number): boolean {
    return death !== undefined && death.at + (this.deadMs ?? NEVER) <= now
  }
}

export function describe({ id, field }: Difference, otherSide: 'source' | 'target'): string {
  return field ? `message ${shellWord(id)} differs in ${field}` : `the ${otherSide} lacks message ${shellWord(id)}`
}

function digestOf(earlier: string | undefined, id: string): string {
  return hash('sha256', `${earlier} ${id}`)
}

/**
 * Filters out the *follow-ups* (newer versions of a claimed message, enqueued with `ifExists: 'again'`) that have
 * already replaced their original message in the target store. Importing them again would process them twice.
 */
export async function withoutPromoted(page: readonly ExportedMessage[], to: Side): Promise<readonly ExportedMessage[]> {
  if (!page.some(isFollowUp)) return page
  const found = await to.find(page.flatMap(idsOf))
  return page.filter((message) => !isPromoted(message, found))
}

function isFollowUp({ dueAt }: ExportedMessage): boolean {
  return dueAt === FOLLOW_UP_DUE_AT
}

function idsOf(message: ExportedMessage): string[] {
  return isFollowUp(message) ? [message.id, followedId(message.id)] : [message.id]
}

function isPromoted(message: ExportedMessage, found: Found): boolean {
  const followed = isFollowUp(message) ? found.get(followedId(message.id)) : undefined
  return followed?.deliveryCount === 0 && Buffer.compare(followed.bytes, message.bytes) === 0
}

/** Whether the passage of time can explain why the other side lacks this message. */
function mayBeGone(message: ExportedMessage, now: number): boolean {
  const { id, claim } = message
  const endsWithLease = claim !== undefined && (claim.isAtMostOnce || claim.isCancelRequested || isRequest(id))
  return (endsWithLease && isDue(message, now)) || hasExpired(message, now)
}

function compare(one: ExportedMessage, other: ExportedMessage, now: number): Difference | undefined {
  if (isDeepStrictEqual(one, other)) return undefined
  const [earlier, later] = [one, other].sort((a, b) => stageOf(a) - stageOf(b)) as [ExportedMessage, ExportedMessage]
  const hasMoved = earlier.state !== later.state
  if (hasMoved && earlier.state === 'claimed' && isDue(earlier, now)) return undefined
  const [expected, actual] = [fieldsOf(hasMoved ? afterUpkeep(earlier, later, now) : earlier), fieldsOf(later)]
  if (Math.abs(earlier.arrivedAt - later.arrivedAt) <= TOLERANCE_MS) actual['arrivedAt'] = earlier.arrivedAt
  if (mayBothBePromoted(one, other))
    Object.assign(actual, { enqueuedAt: earlier.enqueuedAt, arrivedAt: earlier.arrivedAt })
  const field = Object.keys({ ...expected, ...actual }).find((name) => !isDeepStrictEqual(expected[name], actual[name]))
  return field === undefined ? undefined : { id: one.id, field }
}

/**
 * Whether two messages could be the same *follow-up* (a newer version of a claimed message) that has replaced its
 * original separately in each store. That replacement sets `enqueuedAt`, so their timestamps then differ.
 */
function mayBothBePromoted(one: ExportedMessage, other: ExportedMessage): boolean {
  return (
    one.enqueuedAt !== other.enqueuedAt &&
    [one, other].every(({ state, deliveryCount }) => state === 'ready' && deliveryCount === 0)
  )
}

/**
 * Whether a dead letter was caused by an expired lease or time to live. Each store detects that on its own, so the
 * times of death differ.
 */
function isByTime({ reason, attempts }: NonNullable<ExportedMessage['death']>): boolean {
  return attempts === 0 || causeOf(reason) !== undefined
}

/** Ranks the states so that the passage of time can only move a message to a higher rank. */
function stageOf({ state }: ExportedMessage): number {
  return ['claimed', 'delayed', 'ready', 'dead'].indexOf(state)
}

/** Returns a waiting message as it would be once its delay has elapsed, or its time to live has run out. */
function afterUpkeep(message: ExportedMessage, { death }: ExportedMessage, now: number): ExportedMessage {
  if (death && hasExpired(message, now)) return { ...message, state: 'dead', dueAt: undefined, death }
  return isDue(message, now) ? { ...message, state: 'ready', dueAt: undefined } : message
}

function isDue({ dueAt }: ExportedMessage, now: number): boolean {
  return dueAt !== undefined && dueAt <= now
}

function hasExpired(message: ExportedMessage, now: number): boolean {
  return (message.state === 'ready' || isDue(message, now)) && expiryOf(message) <= now
}

/**
 * Normalises a message for comparison. UTF-8 cannot encode a lone surrogate, and stores replace it with either one or
 * three U+FFFD characters, so runs of those are collapsed.
 */
function fieldsOf(message: ExportedMessage): Record<string, unknown> {
  const { bytes, cursor, errors, death } = message
  const whole = (text: string): string =>
    Buffer.from(text)
      .toString()
      .replace(/\uFFFD+/g, '\uFFFD')
  return {
    ...message,
    bytes: Buffer.from(bytes),
    cursor: cursor && Buffer.from(cursor),
    errors: errors.map(whole),
    death: death && {
      ...death,
      at: isByTime(death) || death.at,
      reason: whole(death.reason),
      stack: whole(death.stack ?? ''),
    },
  }
}
