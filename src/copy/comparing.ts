/**
 * Compares the messages of a queue in two stores, a page at a time.
 *
 * A copy does no upkeep, but `millrace status` and a dashboard do, on either side. So two messages also count as the same if time
 * alone can have made one of the other.
 */
import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { ExportedMessage } from '../contract/driver/driver.ts'
import { followedId, isRequest } from '../contract/reserved/names.ts'
import { causeOf } from '../contract/reserved/reasons.ts'
import { shellWord } from '../contract/text/safe-text.ts'
import { expiryOf, FOLLOW_UP_DUE_AT, NEVER } from '../sources/lifecycle/message.ts'
import type { Side } from './side.ts'

/** Redis spreads the messages of one millisecond over the next ones, and a store's time is known only up to a round trip. */
const TOLERANCE_MS = 1_000

type Found = ReadonlyMap<string, ExportedMessage>

export type OnPage = (messages: number) => void

interface Difference {
  readonly id: string
  /** The first field that differs. Absent if the other side lacks the message. */
  readonly field?: string
}

/**
 * Messages that each store keeps in the same order: the dead letters, or the ready messages of one priority. The order between
 * priorities follows from the arrivals and the settings. Only where ageing gives two of them the same sort key may a store decide.
 */
type List = 'dead' | number

interface Survey {
  readonly own: Side
  readonly other: Side
  readonly difference?: Difference
  /** A digest of the order of each list. It leaves out the messages that the other side does not have in that list. */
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

  /** Looks for each message of `own` in `other`, up to the first difference. */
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

  /** The first message that stands elsewhere on the other side. Reads a list again only if its digests differ. */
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

  /** Due times order the delayed messages. A message that the target has deleted is imported again, behind the others. */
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

/** Leaves out the follow-ups that have already taken the place of their message in the target. They would be handled twice. */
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

/** Whether time can have ended a message that the other side lacks. */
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

/** A follow-up counts as enqueued when it takes the place of its message, which each side does by itself. */
function mayBothBePromoted(one: ExportedMessage, other: ExportedMessage): boolean {
  return (
    one.enqueuedAt !== other.enqueuedAt &&
    [one, other].every(({ state, deliveryCount }) => state === 'ready' && deliveryCount === 0)
  )
}

/** Each side finds by itself that a lease or a time to live is over, and so at another instant. */
function isByTime({ reason, attempts }: NonNullable<ExportedMessage['death']>): boolean {
  return attempts === 0 || causeOf(reason) !== undefined
}

/** Time moves a message only to a later stage. */
function stageOf({ state }: ExportedMessage): number {
  return ['claimed', 'delayed', 'ready', 'dead'].indexOf(state)
}

/** A waiting message as it is after the end of its delay, or of its time to live. */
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

/** The fields as each store can keep them. UTF-8 has no half characters, so a store has one or three replacement characters for one. */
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
