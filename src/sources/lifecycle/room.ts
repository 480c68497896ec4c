/**
 * Enforces `maxLength`, `maxBytes` and `perKey.maxLength`. It decides whether new messages fit into a queue, and which
 * old messages `'dropOldest'` evicts for them. Enqueues and requeues of dead letters call `planRoom`.
 *
 * In a queue with `perKey.maxLength`, a new message only evicts messages that have the same key. That holds even if the
 * exceeded limit is the queue-wide `maxLength` or `maxBytes`.
 *
 * The length of a key includes its delayed messages that were never delivered. The key's own counters (`KeyQueue`) omit
 * those messages, so they are counted separately.
 */
import { QueueFullError } from '../../contract/errors/errors.ts'
import type { SharedSettings } from '../../contract/settings/settings.ts'
import { NO_KEY } from './key-queues.ts'
import type { Message } from './message.ts'
import type { QueueStore } from './queue-store.ts'

type Sized = Pick<Message, 'key' | 'size'>

/** How one operation changes the contents of a queue. */
export interface Exchange {
  readonly coming: readonly Sized[]
  /** The waiting messages that are replaced, because a new message has the same id. */
  readonly replaced: readonly Message[]
  /** A claimed message that leaves the queue in the same operation. */
  readonly leaving?: Message | undefined
  /** If set, a full queue rejects the new messages, even with `whenFull: 'dropOldest'`. */
  readonly dropsNone?: boolean
}

/** A number of messages and their size in bytes. It is used both for totals and for differences. */
interface Charge {
  length: number
  bytes: number
}

/** Returns `perKey.maxLength`, or `null` if it is not set. */
export function maxKeyLengthOf({ perKey }: SharedSettings): number | null {
  return perKey?.maxLength ?? null
}

export function isBounded({ settings }: Pick<QueueStore, 'settings'>): boolean {
  return settings.limits.maxLength !== null || settings.limits.maxBytes !== null || maxKeyLengthOf(settings) !== null
}

/**
 * Whether a message has a key, is delayed, and was never delivered. Such a message counts towards `perKey.maxLength`,
 * but is missing from its key's own counters.
 */
export function awaitsFirstTry({ state, deliveryCount, key }: Message): boolean {
  return state === 'delayed' && deliveryCount === 0 && key !== undefined
}

/**
 * Returns the length of a key as `perKey.maxLength` counts it. The result is only reliable in a queue with that
 * setting.
 */
export function lengthOfKey({ keyQueues, counters }: QueueStore, key: string): number {
  if (!keyQueues) return 0
  const { ready = 0, claimed = 0, waiting = 0 } = keyQueues.read(key) ?? {}
  return ready + claimed + waiting + (counters.delayed > 0 ? keyQueues.countUntried(key) : 0)
}

/**
 * Checks that the new messages fit, and throws `QueueFullError` if not. Returns a function that evicts old messages to
 * make space.
 *
 * Call that function after the new messages are stored. Evicting first could leave a key without messages, and the key
 * would then lose its position in the round-robin.
 */
export function planRoom(queue: QueueStore, exchange: Exchange): () => void {
  const max = maxKeyLengthOf(queue.settings)
  return max === null ? planSharedRoom(queue, exchange) : planRoomOfKeys(queue, exchange, max)
}

/**
 * Checks the limits of a queue without `perKey.maxLength`, and returns the function that evicts messages. With
 * `'dropOldest'`, the new messages are accepted if they would fit once all ready messages were evicted. A ready message
 * that is being replaced must not be subtracted a second time in that sum.
 */
function planSharedRoom(queue: QueueStore, { coming, replaced, leaving, dropsNone }: Exchange): () => void {
  const charge = chargeOf(coming, replaced)
  const after = contentsAfter(queue, charge, leaving)
  if (queue.settings.limits.whenFull === 'dropOldest' && !dropsNone) {
    after.length -= queue.counters.ready
    after.bytes -= queue.counters.readyBytes
    for (const message of replaced) if (message.state === 'ready') add(after, message, 1)
  }
  checkBounds(queue, charge, after)
  return () => {
    while (exceededBound(queue, charge, { length: queue.length, bytes: queue.counters.bytes })) {
      const oldest = queue.oldestReady()
      if (!oldest) return
      queue.drop(oldest, 'dropped')
    }
  }
}

/**
 * Checks the limits of a queue with `perKey.maxLength`, and returns the function that evicts messages. Each key first
 * evicts enough of its own messages to stay within its limit. If the whole queue is still over a limit, each key evicts
 * more, but at most as much as it adds.
 */
function planRoomOfKeys(queue: QueueStore, exchange: Exchange, max: number): () => void {
  const { coming, replaced, leaving } = exchange
  const charge = chargeOf(coming, replaced)
  const shares = sharesOf(queue, exchange)
  const dropped: string[] = []
  const dropOldestOf = (share: Share): boolean => {
    if (exchange.dropsNone) return false
    const { value: oldest } = share.droppable.next()
    if (!oldest) return false
    for (const each of [share, charge]) add(each, oldest, -1)
    dropped.push(oldest.id)
    return true
  }
  for (const [key, share] of shares) {
    const room =
      key === NO_KEY || share.length <= 0 ? share.length : max - lengthOfKey(queue, key) + Number(leaving?.key === key)
    while (share.length > room) if (!dropOldestOf(share)) throw new QueueFullError(queue.name, 'maxLength', max, key)
  }
  for (const share of shares.values()) {
    while (exceededBound(queue, share, contentsAfter(queue, charge, leaving))) if (!dropOldestOf(share)) break
  }
  checkBounds(queue, charge, contentsAfter(queue, charge, leaving))
  return () => dropAll(queue, dropped)
}

/**
 * Evicts the chosen messages, if they are still ready. One may already be gone, if the same operation has also
 * published to this queue's own topic.
 */
function dropAll(queue: QueueStore, ids: readonly string[]): void {
  for (const message of ids.map((id) => queue.read(id))) if (message?.state === 'ready') queue.drop(message, 'dropped')
}

/** The net growth of one key in this operation, and the messages of that key that may be evicted. */
interface Share extends Charge {
  readonly droppable: Iterator<Message, undefined>
}

function sharesOf(queue: QueueStore, { coming, replaced }: Exchange): Map<string, Share> {
  const shares = new Map<string, Share>()
  const replacedIds = new Set(replaced.map(({ id }) => id))
  for (const message of coming) {
    const { key = NO_KEY } = message
    const share = shares.get(key) ?? { length: 0, bytes: 0, droppable: droppableOf(queue, key, replacedIds) }
    shares.set(key, share)
    add(share, message, 1)
  }
  for (const message of replaced) {
    const share = shares.get(message.key ?? NO_KEY)
    if (share) add(share, message, -1)
  }
  return shares
}

/**
 * Yields the ready messages of a key that may be evicted, oldest first. That excludes those in `replacedIds`, and all
 * messages if `whenFull` is `'reject'`. Each page is larger than the last, because every page may cost a read of the
 * store.
 */
function* droppableOf(queue: QueueStore, key: string, replacedIds: ReadonlySet<string>): Generator<Message, undefined> {
  if (queue.settings.limits.whenFull === 'reject') return
  // Track the ids instead of an offset, because with ageing a larger page can have a different order.
  const seen = new Set<string>()
  for (let limit = 1; ; limit *= 16) {
    const page = queue.keyQueues?.oldestOf(key, limit) ?? []
    yield* page.filter(({ id }) => !seen.has(id) && !replacedIds.has(id))
    for (const { id } of page) seen.add(id)
    if (page.length < limit) return
  }
}

function add(charge: Charge, { size }: Sized, times: 1 | -1): void {
  charge.length += times
  charge.bytes += times * size
}

function chargeOf(coming: readonly Sized[], replaced: readonly Sized[]): Charge {
  const charge = { length: 0, bytes: 0 }
  for (const message of coming) add(charge, message, 1)
  for (const message of replaced) add(charge, message, -1)
  return charge
}

function contentsAfter(queue: QueueStore, charge: Charge, leaving: Message | undefined): Charge {
  const contents = { length: queue.length + charge.length, bytes: queue.counters.bytes + charge.bytes }
  if (leaving) add(contents, leaving, -1)
  return contents
}

function checkBounds(queue: QueueStore, charge: Charge, contents: Charge): void {
  const bound = exceededBound(queue, charge, contents)
  if (bound) throw new QueueFullError(queue.name, bound, queue.settings.limits[bound] ?? 0)
}

/**
 * Returns the limit that `contents` exceeds, if any. A limit is only checked if `charge` increases the amount that it
 * measures.
 */
function exceededBound(queue: QueueStore, charge: Charge, contents: Charge): 'maxLength' | 'maxBytes' | undefined {
  const { maxLength, maxBytes } = queue.settings.limits
  if (maxLength !== null && charge.length > 0 && contents.length > maxLength) return 'maxLength'
  if (maxBytes !== null && charge.bytes > 0 && contents.bytes > maxBytes) return 'maxBytes'
  return undefined
}
