/**
 * Parses format 1 of the etcd backend, for the upgrade in `conversion.ts`. A value in that format is the format's digit
 * followed by JSON. A queue has these keys:
 *
 *   w/meta            the settings            r/<position>      a ready message, as an `Entry`
 *   m/<id>            a header and payload    d/<due at>…       a delayed message, as an `Entry`
 *   s/<session>       totals and claims       x/<id>            a dead letter
 *   c/<session>/<n>   a page of claims        e/<session>/…     a page of finished ids
 *
 * The keys under `t/`, `y/` and `p/` are only auxiliary. The current format uses the same prefixes, but its values
 * start with a zero byte.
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

/** The prefixes of the old index: the keys that record the state and the position of each message. */
export const INDEX = ['c/', 'd/', 'e/', 'r/', 's/', 't/', 'x/', 'y/']
/** The keys under `w/` that only the old release uses. The upgrade deletes them, but keeps `w/meta`. */
export const SIGNALS = ['w/arrivals', 'w/front', 'w/news']

const OPEN = '1'.charCodeAt(0)
/** The digit with which the upgrade freezes an old value. An old process takes it for a newer format, and stops. */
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
  /** The session's counters. The first entries are the totals, in the order of `TOTALS`. */
  readonly t: readonly number[]
  /**
   * The pages that have unsettled claims. `settled` and `cancelled` are hexadecimal bit masks, with one bit per claim.
   */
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

/**
 * The state that one id has in the old index. An old claim becomes `cancelled` if it was cancelled, `dropped` if
 * `take()` made it, and otherwise `ready`.
 */
export type Listed = { readonly id: string } & (
  | { readonly state: 'ready' | 'delayed'; readonly entry: Entry; readonly arrivedAt: number }
  | { readonly state: 'dead'; readonly entry: Entry; readonly ending: Omit<Ending, 'number'> }
  | { readonly state: 'ended'; readonly at: number }
  | { readonly state: 'cancelled' }
  | { readonly state: 'dropped' }
)

type Values = readonly (readonly [key: string, value: Buffer])[]

/**
 * Lists all ids of a queue, in order within each state. `index` has the old values under the `INDEX` prefixes, sorted
 * by key.
 */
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

/**
 * Sorts the ready messages in their old order, which followed the commits. The current format sorts by arrival time, so
 * the times are raised where needed to never decrease. With ageing, they are left unchanged.
 */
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

/**
 * Splits a value under `m/` into its header and its payload or result. The layout is: the format digit, the header's
 * length, the header, and the bytes.
 */
function split(stored: Buffer): readonly [Header, Buffer] {
  const end = 5 + stored.readUInt32BE(1)
  return [JSON.parse(stored.toString('utf8', 5, end)), stored.subarray(end)]
}

/** Builds a current-format message from an old entry and its stored value. The caller assigns its position. */
export function messageOf(entry: Entry, stored: Buffer, arrivedAt: number): Message {
  const [id, priority, , , , attempt, deliveryCount, expiresAt, deadLettersOnExpiry, , ...errors] = entry
  const [{ enqueuedAt, key, headers }, bytes] = split(stored)
  const whenExpired = deadLettersOnExpiry ? 'dead-letter' : 'drop'
  const message = newMessage(
    { id, priority, bytes, delayMs: 0, whenExpired, ...(key && { key }), ...(headers && { headers }) },
    enqueuedAt,
  )
  Object.assign(message, { arrivedAt, attempt, deliveryCount }, errors.length > 0 && { errors })
  // The old format stores an absolute expiry time. The current `ttlMs` counts from the arrival.
  if (expiresAt > 0) message.ttlMs = expiresAt - arrivedAt
  message.dueAt = expiryOf(message)
  return message
}

/**
 * Reads the outcome of a finished message. The bytes are only a result if the header says so, because a small message
 * that was acked without a result still has its payload there.
 */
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
