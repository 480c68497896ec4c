/**
 * Compares the messages of a queue in two stores, a page at a time.
 *
 * A copy does no upkeep, but `millrace status` and a dashboard do, on either side. So two messages also count as the same if time
 * alone can have made one of the other.
 */
import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { ExportedMessage } from '../contract/driver.js'
import { followedId, isRequest } from '../contract/names.js'
import { expiryOf, FOLLOW_UP_DUE_AT, NEVER } from '../sources/lifecycle/message.js'
import type { Side } from './side.js'

/** Redis spreads the messages of one millisecond over the next ones, and a store's time is known only up to a round trip. */
const TOLERANCE_MS = 1_000

type Found = ReadonlyMap<string, ExportedMessage>

export interface Difference {
  readonly id: string
  /** The first field that differs. Absent if the other side lacks the message. */
  readonly field?: string
}

interface Survey {
  readonly difference?: Difference
  /** A digest of the order of the messages that are ready on both sides, or dead on both sides. */
  readonly order?: string
}

export class Comparison {
  readonly #localStart = Date.now()

  /** `startedAt` is the later of the two stores' times. */
  constructor(
    readonly startedAt: number,
    readonly deadMs: number | null | undefined,
    readonly onPage: (messages: number) => void,
  ) {}

  /** Looks for each message of `own` in `other`, up to the first difference. */
  async survey(own: Side, other: Side): Promise<Survey> {
    const order = createHash('sha256')
    for await (const page of own.pages()) {
      const found = await other.find(page.flatMap(idsOf))
      const now = this.startedAt + Date.now() - this.#localStart + TOLERANCE_MS
      for (const message of page) {
        const twin = found.get(message.id)
        const difference = twin && compare(message, twin, now)
        if (difference) return { difference }
        if (!(twin || mayBeGone(message, now) || this.#isTooOld(message, now) || isPromoted(message, found)))
          return { difference: { id: message.id } }
        if (message.state === twin?.state && this.#hasFixedOrder(message)) order.update(JSON.stringify(message.id))
      }
      this.onPage(page.length)
    }
    return { order: order.digest('hex') }
  }

  /** Due times order the delayed messages. A message that the target has deleted is imported again, behind the others. */
  #hasFixedOrder(message: ExportedMessage): boolean {
    return (
      message.dueAt === undefined && !hasExpired(message, this.startedAt) && !this.#isTooOld(message, this.startedAt)
    )
  }

  #isTooOld({ death }: ExportedMessage, now: number): boolean {
    return death !== undefined && death.at + (this.deadMs ?? NEVER) <= now
  }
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
  const field = Object.keys({ ...expected, ...actual }).find((name) => !isDeepStrictEqual(expected[name], actual[name]))
  return field === undefined ? undefined : { id: one.id, field }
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

/** The fields as each store can keep them, because UTF-8 has no half characters. */
function fieldsOf(message: ExportedMessage): Record<string, unknown> {
  const { bytes, cursor, errors, death } = message
  const whole = (text: string): string => Buffer.from(text).toString()
  return {
    ...message,
    bytes: Buffer.from(bytes),
    cursor: cursor && Buffer.from(cursor),
    errors: errors.map(whole),
    death: death && { ...death, reason: whole(death.reason), stack: whole(death.stack ?? '') },
  }
}
