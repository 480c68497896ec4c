/**
 * Implements the `waitForRoom` option of `toQueue`: retries a move while the target queue is full. Meanwhile the
 * delivery stays claimed and occupies its concurrency slot, which applies backpressure to the pipeline.
 */
import type { Settlement } from '../../contract/api/delivery.ts'
import type { ForwardTarget } from '../../contract/api/queue.ts'
import type { CarriedMessage } from '../../contract/driver/driver.ts'
import { ACK, type Command } from '../../engine/claim/commands.ts'
import { endedWithClaim, isEndedWithClaim } from '../../engine/claim/end-signal.ts'
import type { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import { type StoreCopy, storeAlone } from '../../engine/letters/copies.ts'
import { carryOrStore, type EntryFor, enqueueEntry } from '../../engine/letters/forward.ts'
import { pause, rethrowRefusal, retryWhileFull } from '../../engine/store/room.ts'

type Handle = DeliveryHandle<unknown>

/** Stores the entry in each target queue, waiting while one is full, and acks the delivery. */
export async function moveWhenRoom<U>(
  cause: Handle,
  queues: readonly ForwardTarget<U>[],
  entryFor: EntryFor<U>,
  storePart: StoreCopy | undefined,
): Promise<void> {
  const repeat = <R>(store: () => Promise<R>): Promise<R> => whenRoom(cause, store)
  if (cause.settled) {
    for (const queue of queues) await repeat(() => enqueueEntry(queue, entryFor(queue)))
    return
  }
  const send: StoreCopy = storePart ?? ((target, message) => repeat(() => storeAlone(target, message)))
  const how = { send, repeat, lastTry: () => acking }
  let carry: readonly CarriedMessage[] | undefined
  // Build the ack command only once, and retry only the ack. Building it runs the `enqueue` middleware, and stores the
  // copies for targets on other backends, which must happen only once.
  const prepare = async (): Promise<Command> => {
    carry ??= (await Promise.all(queues.map((to) => carryOrStore(cause, to, entryFor(to), how)))).flatMap(
      (each) => each ?? [],
    )
    return carry.length > 0 ? { kind: 'ack', carry } : ACK
  }
  const ack = (): Promise<Settlement> =>
    cause.held.settleAfter(prepare).catch((error) => {
      const refused = carry?.flatMap(({ queue, message }) => (queue === error?.queue ? message : []))
      return rethrowRefusal(error, refused ?? [])
    })
  const acking: Promise<Settlement> = repeat(ack).catch((error) =>
    isEndedWithClaim(error) ? 'stale' : Promise.reject(error),
  )
  await acking
}

/**
 * Retries `store` while the target queue is full. If the delivery's signal aborts, it releases the delivery and
 * rejects.
 *
 * Each retry counts as progress for the `waiting` deliveries. Otherwise `maxLeaseMs` would mistake the backpressure for
 * a hung handler.
 */
export function whenRoom<R>(
  delivery: Handle,
  store: () => Promise<R>,
  waiting: () => readonly Handle[] = () => [delivery],
): Promise<R> {
  const { held } = delivery
  const wasHeld = held.isHeld
  return retryWhileFull(store, async (pauseMs) => {
    for (const { root, renewals } of waiting()) {
      if (root.abortReason) continue
      renewals.heartbeat(root, undefined)
      root.reporter.onMoved()
    }
    await pause(held.queue.clock, pauseMs, held.signal)
    if (!held.abortReason && held.isHeld === wasHeld) return
    held.release()
    throw endedWithClaim()
  })
}
