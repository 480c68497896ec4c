/**
 * Predicates that say how much finished work would be lost if a message were released, that is, returned to its queue.
 * A released message starts its pipeline again from the beginning. So the code that handles an outage, a `RetryAfter`
 * or a retry checks these predicates before it releases a message.
 *
 * A claim has two counters. `stagesPassed` counts its finished *stages*: transforming operators with their own
 * concurrency, such as `mapPayload(f, { concurrency })`. A message that has passed a stage keeps its claim while it
 * waits for a concurrency slot, and continues during a shutdown's `drainMs`. `callsPassed` also counts async functions
 * without their own concurrency, such as a `filter`, because repeating them uses a service's quota too. So after an
 * async `filter`, a shutdown releases a waiting message immediately, but an outage may keep that message in its slot.
 *
 * An operator such as `flatMapPayload` *splits* a message into *parts*, for example a file into rows. A part has its
 * own counters, in which the split counts as the first stage. With the option `resumable`, the finished parts are
 * stored in the message's *cursor*.
 *
 * The table gives the answers during a call, unless the row says "waiting". `test/engine/delivery/lost-work.test.ts`
 * tests each row.
 *
 * | the delivery              | stagesPassed | callsPassed | isFresh | repeatsStages | wouldRepeatParts | cursorKeepsParts | isUntouched |
 * |---------------------------|--------------|-------------|---------|---------------|------------------|------------------|-------------|
 * | a new message             | 0            | 0           | yes     |               |                  |                  |             |
 * | after a sync filter       | 0            | 0           | yes     |               |                  |                  |             |
 * | after an async filter     | 0            | 1           |         | yes           |                  |                  |             |
 * | after a stage             | 1            | 1           |         | yes           |                  |                  |             |
 * | in its split              | 1            | 1           | yes     |               |                  |                  | yes         |
 * | a first part, waiting     | 1            | 1           |         | yes           | yes              |                  | yes         |
 * | a second part, waiting    | 1            | 1           |         | yes           | yes              |                  |             |
 * | a part                    | 1            | 1           |         | yes           | yes              |                  |             |
 * | after mapParts            | 1            | 1           |         | yes           | yes              |                  |             |
 * | in a split after mapParts | 1            | 1           |         | yes           | yes              |                  |             |
 * | a resumable part          | 1            | 1           |         |               | yes              | yes              |             |
 * | … of an async split       | 1            | 1           |         |               | yes              | yes              |             |
 * | … after an async filter   | 1            | 2           |         | yes           | yes              | yes              |             |
 * | … of a stage's result     | 1            | 1           |         | yes           | yes              | yes              |             |
 * | … split again             | 1            | 1           |         | yes           | yes              |                  |             |
 */

import type { HeldClaim } from '../claim/held-claim.ts'
import { PartClaim } from '../claim/part-claim.ts'
import type { AnyDelivery } from './delivery.ts'

/**
 * Whether returning the message to its queue would repeat no finished call of user code. That is so if the message has
 * passed no stage or async function, and is either whole, or still in the function that splits it into parts.
 */
export function isFresh({ held, root }: AnyDelivery): boolean {
  const isWhole = held === root || (held instanceof PartClaim && held.index < 0 && held.parent === root)
  return isWhole && root.callsPassed === 0
}

/**
 * Whether returning the message to its queue would repeat finished work: a stage, an async function, or finished parts
 * (such as rows) of a split message.
 *
 * This is the opposite of `isFresh`, except for a split with the option `resumable`. There, the split function and the
 * async functions before it do not count, because they are meant to run again in each delivery.
 */
export function repeatsStages(delivery: AnyDelivery): boolean {
  const { held, root } = delivery
  if (held === root || !cursorKeepsParts(delivery)) return !isFresh(delivery)
  // A part's `callsPassed` starts at 1, because producing the part counts as a call.
  return held.callsPassed > 1 || root.stagesPassed > 0
}

/**
 * Whether a release would repeat other parts (such as rows) of a split message, because releasing one part releases the
 * whole message. True for every part, even before any has finished, and for a message that `mapParts` has passed on
 * after finishing its parts. It ignores saved progress, so check `cursorKeepsParts` too.
 */
export function wouldRepeatParts(held: HeldClaim): boolean {
  if (!(held instanceof PartClaim)) return held.isRejoined
  // Index -1 is not a real part, but the claim under which the user's split function runs. For that index, the answer
  // depends on the claim that is being split.
  return held.index >= 0 || wouldRepeatParts(held.parent)
}

/**
 * Whether the message's stored progress (its cursor) records all finished parts, such as rows, so that the next
 * delivery skips them. A cursor does not record parts that were split from another part.
 */
export function cursorKeepsParts({ held, root }: AnyDelivery): boolean {
  return root.isResumable && root.lease.partsDone === 0 && (held.parent ?? root) === root
}

/**
 * Whether this is a part (such as a row) of a split message on which no work has been done yet: no part has finished,
 * is in a call, or has passed a stage. A release then repeats only the split function and the calls before it.
 */
export function isUntouched({ held, root }: AnyDelivery): boolean {
  return held instanceof PartClaim && held.parent === root && !root.isRejoined && held.areAllUntouched
}
