/**
 * Reads format 1 on etcd. A value is the digit of the format and then JSON. Under the root of a queue stand:
 *
 *   w/meta            the settings            r/<position>      a ready message, as an `Entry`
 *   m/<id>            a header and payload    d/<due at>…       a delayed message, as an `Entry`
 *   s/<session>       totals and claims       x/<id>            a dead letter
 *   c/<session>/<n>   a page of claims        e/<session>/…     a page of ended ids
 *
 * `t/`, `y/` and `p/` only help to find these. Today's format uses the same letters, but its values begin with a zero byte.
 */
import type { SharedSettings } from '../../contract/settings/settings.ts'
import type { KeyValue } from '../../sources/etcd/client/client.ts'
import type { Keys } from '../../sources/etcd/records.ts'
import {
  type Ending,
  type EndState,
  expiryOf,
  type Message,
  NO_BYTES,
  newMessage,
} from '../../sources/lifecycle/message.ts'

/** The letters of the keys that say where the messages are. */
export const INDEX = ['c/', 'd/', 'e/', 'r/', 's/', 't/', 'x/', 'y/']
/** The keys under `w/` that only the old release needs, beside `w/meta`. */
export const SIGNALS = ['w/arrivals', 'w/front', 'w/news']

const OPEN = '1'.charCodeAt(0)
/** An old process refuses a value of a newer format, and so stops. */
const FROZEN = '2'.charCodeAt(0)

export function isOld(value: Buffer | undefined): value is Buffer {
  return value?.[0] === OPEN || value?.[0] === FROZEN
}

export function isFrozen(value: Buffer): boolean {
  return value[0] === FROZEN
}

export function frozen(value: Buffer = Buffer.from('1{"settings":{},"paused":false,"epoch":0}')): Buffer {
  return Buffer.concat([Buffer.of(FROZEN), value.subarray(1)])
}

export function parse<T>(value: Buffer): T {
  return JSON.parse(value.toString('utf8', 1))
}

export interface Meta {
  readonly settings: Partial<SharedSettings>
  readonly paused: boolean
}

export interface Session {
  /** Begins with the totals, in the order of `TOTALS`. */
  readonly t: readonly number[]
  /** The pages with open claims. The last two fields have one bit for each claim, in hexadecimal. */
  readonly c: readonly [page: number, lease: string, size: number, settled: string, cancelled: string][]
}

type Entry = readonly [
  ...[id: string, priority: number, size: number, arrivedAt: number, arrival: string, attempt: number],
  ...[deliveryCount: number, expiresAt: number, deadLettersOnExpiry: 0 | 1, hasMoved: 0 | 1, ...errors: string[]],
]

interface Header {
  readonly enqueuedAt: number
  readonly key?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly end?: {
    readonly state: 'done' | 'dead' | 'cancelled' | 'expired'
    readonly reason?: string
    readonly result?: true
  }
}

/** The state of one id in the index. A claim ends as `cancelled` or `dropped`, or else is `ready` again. */
export type Listed = { readonly id: string } & (
  | { readonly state: 'ready' | 'delayed'; readonly entry: Entry; readonly arrivedAt: number }
  | { readonly state: 'dead'; readonly entry: Entry; readonly ending: Omit<Ending, 'number'> }
  | { readonly state: 'ended'; readonly at: number }
  | { readonly state: 'cancelled' }
  | { readonly state: 'dropped' }
)

type Values = readonly (readonly [key: string, value: Buffer])[]

/** All ids of a queue, each state in its order. `index` has the old values under `INDEX`, in the order of their keys. */
export function listAll(index: readonly KeyValue[], { root }: Keys, hasAgeing: boolean): Listed[] {
  const under = (letter: string): Values =>
    index.flatMap(({ key, value }) =>
      key.startsWith(root + letter) ? [[key.slice(root.length + 2), value] as const] : [],
    )
  const claims = claimsIn(under('s/'), new Map(under('c/')))
  const ready = under('r/').map(([, value]) => parse<Entry>(value))
  return [
    ...endedIn(under('e/')),
    ...claims.flatMap(({ entry: [id], state }) => (state === 'ready' ? [] : [{ id, state }])),
    ...byArrival([...ready, ...claims.flatMap(({ entry, state }) => (state === 'ready' ? [entry] : []))], hasAgeing),
    ...under('d/').map(([key, value]): Listed => {
      const entry = parse<Entry>(value)
      return { id: entry[0], state: 'delayed', entry, arrivedAt: Number.parseInt(key.slice(0, 12), 16) }
    }),
    ...deadIn(under('x/')),
  ]
}

function claimsIn(sessions: Values, pages: ReadonlyMap<string, Buffer>) {
  return sessions.flatMap(([session, record]) =>
    parse<Session>(record).c.flatMap(([number, , , settled, cancelled]) => {
      const page = pages.get(`${session}/${number.toString(16).padStart(10, '0')}`)
      const { rows = [], taken } = page ? parse<{ rows: Entry[]; taken: boolean }>(page) : {}
      return rows.flatMap((entry, index) => {
        const isIn = (bits: string) => ((BigInt(`0x${bits}`) >> BigInt(index)) & 1n) === 1n
        return isIn(settled)
          ? []
          : [{ entry, state: isIn(cancelled) ? 'cancelled' : taken ? 'dropped' : 'ready' } as const]
      })
    }),
  )
}

/** The old order followed the commits, and today's follows the instants. So no instant may fall, whatever a clock said. */
function byArrival(entries: readonly Entry[], hasAgeing: boolean): Listed[] {
  let latest = 0
  return entries
    .toSorted((a, b) => (a[4] < b[4] ? -1 : 1))
    .map((entry) => {
      latest = Math.max(latest, entry[3])
      return { id: entry[0], state: 'ready', entry, arrivedAt: hasAgeing ? entry[3] : latest }
    })
}

function deadIn(values: Values): Listed[] {
  return values
    .map(([, value]) => parse<{ entry: Entry; reason: string; attempts: number; deadAt: number; order: string }>(value))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .map(({ entry, reason, attempts, deadAt }) => {
      return { id: entry[0], state: 'dead', entry, ending: { at: deadAt, reason, attempts } }
    })
}

function endedIn(values: Values): Listed[] {
  return values
    .map(([, value]) => parse<{ at: number; ids: string[] }>(value))
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, ids }) => ids.map((id) => ({ id, state: 'ended', at }) as const))
}

/** The value under `m/`: the digit, the length of the header, the header, and the payload or the result. */
function split(stored: Buffer): readonly [Header, Buffer] {
  const end = 5 + stored.readUInt32BE(1)
  return [JSON.parse(stored.toString('utf8', 5, end)), stored.subarray(end)]
}

/** The message of an entry, without its position. */
export function messageOf(entry: Entry, stored: Buffer, arrivedAt: number): Message {
  const [id, priority, , , , attempt, deliveryCount, expiresAt, deadLettersOnExpiry, , ...errors] = entry
  const [{ enqueuedAt, key, headers }, bytes] = split(stored)
  const whenExpired = deadLettersOnExpiry ? 'dead-letter' : 'drop'
  const message = newMessage(
    { id, priority, bytes, delayMs: 0, whenExpired, ...(key && { key }), ...(headers && { headers }) },
    enqueuedAt,
  )
  Object.assign(message, { arrivedAt, attempt, deliveryCount }, errors.length > 0 && { errors })
  // An old time to live counts from the enqueue, and today's from the arrival.
  if (expiresAt > 0) message.ttlMs = expiresAt - arrivedAt
  message.dueAt = expiryOf(message)
  return message
}

/** How a message has ended. A small message that was acked without a result still has its payload. */
export function endingOf(stored: Buffer): { readonly state: EndState } & Pick<Ending, 'reason' | 'result'> {
  const [{ end }, bytes] = split(stored)
  const { state = 'done', reason, result } = end ?? {}
  return {
    state: state === 'dead' ? 'dead-elsewhere' : state,
    ...(reason !== undefined && { reason }),
    ...(result && { result: bytes }),
  }
}

export function outcomeOf(id: string, state: EndState, ending: Ending): Message {
  return Object.assign(newMessage({ id, priority: 0, delayMs: 0, bytes: NO_BYTES }, 0), { state, ending })
}
