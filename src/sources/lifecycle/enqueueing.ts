/**
 * Stores new messages, if there is room for them. A topic stores a copy in each of its groups.
 */
import { sizeOf } from '../../contract/ceilings.js'
import type { EnqueueStatus, NewMessage } from '../../contract/driver.js'
import { LimitError, QueueFullError } from '../../contract/errors.js'
import { isTopic } from '../../contract/names.js'
import { divertIfClaimed, planFollowUpCheck, promoteFollowUp } from './follow-ups.js'
import { isFollowUp, type Message } from './message.js'
import type { QueueStore } from './queue-store.js'
import { doWhatIsDue, expireIfDue } from './upkeep.js'

/** What a batch adds to the length and the size of a queue. */
interface Charge {
  readonly length: number
  readonly bytes: number
}

const NOTHING: Charge = { length: 0, bytes: 0 }
const FREE = { charge: NOTHING, replaced: NOTHING }

/**
 * Checks whether a batch fits into a queue, and returns the function that stores it. Throws if the batch does not fit.
 *
 * `leaving` is a message that leaves the queue in the same step, and makes room.
 */
export function planEnqueue(
  queue: QueueStore,
  batch: readonly NewMessage[],
  leaving?: Message,
): () => readonly EnqueueStatus[] {
  if (isTopic(queue.name)) {
    checkSizes(queue, batch)
    return () => publish(queue, batch)
  }
  return batch[0]?.isCopy ? () => storeCopies(queue, batch) : planWithinLimits(queue, addressed(queue, batch), leaving)
}

/** Does what is due for the ids of a batch, and returns its messages under the ids that they get in this queue. */
function addressed(queue: QueueStore, batch: readonly NewMessage[]): readonly NewMessage[] {
  if (queue.nextDueAt <= queue.now) for (const { id } of batch) expireIfDue(queue, id)
  // Otherwise the next check would put an older follow-up in the place of the new message.
  if (queue.counters.followUpsDueAt > 0) for (const { id } of batch) promoteFollowUp(queue, id)
  return batch.map((message) => divertIfClaimed(queue, message))
}

function planWithinLimits(queue: QueueStore, batch: readonly NewMessage[], leaving?: Message) {
  checkSizes(queue, batch)
  const { charge, replaced } = isBounded(queue) ? chargeOf(queue, batch, leaving) : FREE
  checkRoom(queue, charge, leaving, replaced)
  return () => {
    const statuses = storeAll(queue, batch)
    dropOldest(queue, charge)
    return statuses
  }
}

function checkSizes(queue: QueueStore, batch: readonly NewMessage[]): void {
  const { maxPayloadBytes } = queue.settings.limits
  for (const { bytes } of batch) {
    if (bytes.byteLength > maxPayloadBytes) throw new LimitError('maxPayloadBytes', maxPayloadBytes, bytes.byteLength)
  }
}

/** Stores a batch in each group of a topic. A message counts as `'enqueued'` unless all groups agree on another status. */
function publish(topic: QueueStore, batch: readonly NewMessage[]): readonly EnqueueStatus[] {
  let agreed: readonly EnqueueStatus[] | undefined
  for (const name of topic.groups?.() ?? []) {
    const group = topic.other(name)
    doWhatIsDue(group)
    const statuses = storeCopies(group, batch)
    agreed = agreed?.map((status, index) => (status === statuses[index] ? status : 'enqueued')) ?? statuses
  }
  return agreed ?? batch.map(() => 'enqueued')
}

/** Stores a batch that other queues get too. If it does not fit, only this queue loses it. */
function storeCopies(queue: QueueStore, copies: readonly NewMessage[]): readonly EnqueueStatus[] {
  const batch = addressed(queue, copies)
  try {
    return planWithinLimits(queue, batch)()
  } catch (error) {
    if (!(error instanceof QueueFullError || error instanceof LimitError)) throw error
    const statuses = storeAll(queue, batch)
    const stored = batch.filter((_, index) => statuses[index] !== 'duplicate')
    for (const id of new Set(stored.map(({ id }) => id))) rejectCopy(queue, queue.read(id) as Message, error.limit)
    return statuses
  }
}

function rejectCopy(queue: QueueStore, message: Message, limit: string): void {
  const { ephemeral, limits } = queue.settings
  if (ephemeral || limits.whenFull === 'dropOldest') return queue.drop(message, 'dropped')
  queue.counters.missed += 1
  queue.deadLetter(message, `the queue had no room for it within ${limit}`, 0)
}

function storeAll(queue: QueueStore, batch: readonly NewMessage[]): EnqueueStatus[] {
  if (batch.length === 1) return [store(queue, batch[0] as NewMessage)]
  const seen = new Set<string>()
  return batch.map((message) => (counts(seen, message) ? store(queue, message) : 'duplicate'))
}

function store(queue: QueueStore, message: NewMessage): EnqueueStatus {
  const present = queue.read(message.id)
  const fate = fateOf(queue, message, present)
  if (fate === 'duplicate') return fate
  if (fate === 'enqueued') queue.counters.enqueued += 1
  if (present?.state === 'dead') queue.counters.purged += 1
  if (isFollowUp(message)) planFollowUpCheck(queue)
  queue.add(message, present)
  return fate
}

/** Decides what happens to a new message. The ids of cancelled and expired messages are free: nobody handled them. */
function fateOf(queue: QueueStore, { ifExists }: NewMessage, present: Message | undefined): EnqueueStatus {
  if (!present || queue.isForgotten(present)) return 'enqueued'
  const { state } = present
  if (state === 'cancelled' || state === 'expired') return 'enqueued'
  if (state === 'ready' || state === 'delayed')
    return ifExists === 'replace' || ifExists === 'again' ? 'replaced' : 'duplicate'
  return ifExists === 'again' && state !== 'claimed' ? 'enqueued' : 'duplicate'
}

/** Whether the end of `leaving` frees the id of `present`: no outcomes are kept, or the new outcome pushes that one out. */
function isFreedBy({ settings, counters }: QueueStore, leaving: Message, { id, state, ending }: Message): boolean {
  const { outcomesMs, maxOutcomes } = settings.retention
  if (id === leaving.id) return outcomesMs === 0 || maxOutcomes === 0
  return ending !== undefined && state !== 'dead' && ending.number <= counters.ends + 1 - maxOutcomes
}

function isBounded({ settings: { limits } }: QueueStore): boolean {
  return limits.maxLength !== null || limits.maxBytes !== null
}

/** Computes what a batch adds to the queue. `replaced` is the part of the ready messages that the batch replaces. */
function chargeOf(queue: QueueStore, batch: readonly NewMessage[], leaving: Message | undefined) {
  const seen = new Set<string>()
  const lastById = new Map(batch.filter((message) => counts(seen, message)).map((message) => [message.id, message]))
  const charge = { ...NOTHING }
  const replaced = { ...NOTHING }
  for (const message of lastById.values()) {
    const stored = queue.read(message.id)
    const present = leaving && stored && isFreedBy(queue, leaving, stored) ? undefined : stored
    const fate = fateOf(queue, message, present)
    if (fate === 'enqueued') charge.length += 1
    if (fate !== 'duplicate') charge.bytes += sizeOf(message)
    if (fate !== 'replaced' || !present) continue
    charge.bytes -= present.size
    if (present.state !== 'ready') continue
    replaced.length += 1
    replaced.bytes += present.size
  }
  return { charge, replaced }
}

/** A batch may have an id twice. The second message counts only with `'again'`. */
function counts(seen: Set<string>, { id, ifExists }: NewMessage): boolean {
  return seen.size < seen.add(id).size || ifExists === 'again'
}

/**
 * Throws `QueueFullError` if there is no room for a charge.
 *
 * With `dropOldest` there is room if the charge fits after all ready messages are dropped. The messages that the batch
 * replaces do not count, because they leave anyway.
 */
export function checkRoom(queue: QueueStore, charge: Charge, leaving?: Message, replaced = NOTHING): void {
  const { limits } = queue.settings
  const { ready, readyBytes } = queue.counters
  const droppable =
    limits.whenFull === 'reject' ? NOTHING : { length: ready - replaced.length, bytes: readyBytes - replaced.bytes }
  const bound = exceededBound(queue, charge, {
    length: droppable.length + (leaving ? 1 : 0),
    bytes: droppable.bytes + (leaving?.size ?? 0),
  })
  if (bound) throw new QueueFullError(queue.name, bound, limits[bound] ?? 0)
}

/** Drops the oldest ready messages until the queue is within its limits. Call it after the charge was stored. */
export function dropOldest(queue: QueueStore, charge: Charge): void {
  // The queue already counts the charge, so it is the relief too. It only selects the limits to check: a batch that adds
  // no bytes drops nothing for `maxBytes`.
  while (exceededBound(queue, charge, charge)) {
    const oldest = queue.oldestReady()
    if (!oldest) return
    queue.drop(oldest, 'dropped')
  }
}

/** The limit that a queue would exceed after it gets the charge and loses the relief. An empty charge exceeds none. */
function exceededBound(queue: QueueStore, charge: Charge, relief: Charge): 'maxLength' | 'maxBytes' | undefined {
  const { maxLength, maxBytes } = queue.settings.limits
  const length = queue.length + charge.length - relief.length
  const bytes = queue.counters.bytes + charge.bytes - relief.bytes
  if (maxLength !== null && charge.length > 0 && length > maxLength) return 'maxLength'
  if (maxBytes !== null && charge.bytes > 0 && bytes > maxBytes) return 'maxBytes'
  return undefined
}
