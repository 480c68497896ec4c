/**
 * What would a release throw away? A released message starts its pipeline again, so each rule that may release one asks here first.
 *
 * A claim counts two things. `stagesPassed` counts its stages. A message with a stage behind it keeps its claim while it waits for a lane,
 * and goes on during a drain. `callsPassed` also counts async functions without lanes, because their repeat costs a service's quota too.
 * So after an async `filter`, a stop releases a waiting message at once, but an outage may keep that message in its lane.
 *
 * A part has its own counts, in which its split is the first stage. The table gives the answers during a call, unless the row says
 * "waiting". `test/engine/delivery/lost-work.test.ts` plays each row.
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

/** A release repeats no finished call. The message has passed no stage and no async function, and is whole or still in its split. */
export function isFresh({ held, root }: AnyDelivery): boolean {
  const isWhole = held === root || (held instanceof PartClaim && held.index < 0 && held.parent === root)
  return isWhole && root.callsPassed === 0
}

/**
 * A release repeats a stage, an async function or finished parts. This is the opposite of `isFresh`, with one exception: a resumable
 * message is made to be split again, so for its parts, the split and the async functions before the split do not count.
 */
export function repeatsStages(delivery: AnyDelivery): boolean {
  const { held, root } = delivery
  if (held === root || !cursorKeepsParts(delivery)) return !isFresh(delivery)
  // The split counts as the first call of each part.
  return held.callsPassed > 1 || root.stagesPassed > 0
}

/**
 * The release of one row sends its whole file back, and the file's other rows run again. So this holds for each part, even before any
 * is done, and for a message that `mapParts` has joined again. It ignores the cursor: also ask `cursorKeepsParts`.
 */
export function wouldRepeatParts(held: HeldClaim): boolean {
  if (!(held instanceof PartClaim)) return held.isRejoined
  // The call of the split has the index -1. It answers for the claim that it splits.
  return held.index >= 0 || wouldRepeatParts(held.parent)
}

/** The next delivery skips all finished parts, because the cursor lists them. A cursor does not list the parts of a split inside a split. */
export function cursorKeepsParts({ held, root }: AnyDelivery): boolean {
  return root.isResumable && root.lease.partsDone === 0 && (held.parent ?? root) === root
}

/** No part of the message is done, is in a call, or has passed one. So a release repeats only the split, and the calls before it. */
export function isUntouched({ held, root }: AnyDelivery): boolean {
  return held instanceof PartClaim && held.parent === root && !root.isRejoined && held.areAllUntouched
}
