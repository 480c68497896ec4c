/**
 * Decides whether new messages fit into a queue, and which old messages leave for them.
 *
 * With `perKey.maxLength` each key has a limit of its own, and a message pushes out only messages of its own key, also at the limits
 * of the whole queue. The length of a key is that of its key queue, plus its messages that wait for their first try.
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
  /** The waiting messages whose ids the coming ones take. */
  readonly replaced: readonly Message[]
  /** A claimed message that leaves the queue in the same operation. */
  readonly leaving?: Message | undefined
  /** A full queue refuses the coming messages, also with `dropOldest`. */
  readonly dropsNone?: boolean
}

/** An amount of messages, or the change of one. */
interface Charge {
  length: number
  bytes: number
}

/** The most messages of one key. `null` if there is no such limit. */
export function maxKeyLengthOf({ perKey }: SharedSettings): number | null {
  return perKey?.maxLength ?? null
}

export function isBounded({ settings }: Pick<QueueStore, 'settings'>): boolean {
  return settings.limits.maxLength !== null || settings.limits.maxBytes !== null || maxKeyLengthOf(settings) !== null
}

/** Whether a message counts for the limit of its key, although its key queue does not count it. */
export function awaitsFirstTry({ state, deliveryCount, key }: Message): boolean {
  return state === 'delayed' && deliveryCount === 0 && key !== undefined
}

/** The length of a key as `perKey.maxLength` counts it. Only a queue with that setting knows it. */
export function lengthOfKey({ keyQueues, counters }: QueueStore, key: string): number {
  if (!keyQueues) return 0
  const { ready = 0, claimed = 0, waiting = 0 } = keyQueues.read(key) ?? {}
  return ready + claimed + waiting + (counters.delayed > 0 ? keyQueues.countUntried(key) : 0)
}

/**
 * Throws `QueueFullError` if there is no room for the coming messages. Otherwise returns the function that drops old messages.
 *
 * Call that function after the new messages have arrived. Otherwise their key could be without a key queue for a moment, and lose
 * its turn.
 */
export function planRoom(queue: QueueStore, exchange: Exchange): () => void {
  const max = maxKeyLengthOf(queue.settings)
  return max === null ? planSharedRoom(queue, exchange) : planRoomOfKeys(queue, exchange, max)
}

/** With `dropOldest` there is room if the charge fits after all ready messages are dropped. Replaced messages leave anyway. */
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

/** Each key first drops down to its own limit. At a limit of the queue, it then drops as much as it adds, and no more. */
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

/** A group that forwards to its own topic may have lost one of the messages since the plan. */
function dropAll(queue: QueueStore, ids: readonly string[]): void {
  for (const message of ids.map((id) => queue.read(id))) if (message?.state === 'ready') queue.drop(message, 'dropped')
}

/** The part of a charge that belongs to one key, and the messages that may leave for it. */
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

/** The ready messages of a key, the oldest first. The pages grow, because each may cost a read of the store. */
function* droppableOf(queue: QueueStore, key: string, replacedIds: ReadonlySet<string>): Generator<Message, undefined> {
  if (queue.settings.limits.whenFull === 'reject') return
  // With ageing, a longer page may have another order.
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

/** The limit that a queue with these contents exceeds. A charge counts only against the limits that it adds to. */
function exceededBound(queue: QueueStore, charge: Charge, contents: Charge): 'maxLength' | 'maxBytes' | undefined {
  const { maxLength, maxBytes } = queue.settings.limits
  if (maxLength !== null && charge.length > 0 && contents.length > maxLength) return 'maxLength'
  if (maxBytes !== null && charge.bytes > 0 && contents.bytes > maxBytes) return 'maxBytes'
  return undefined
}
