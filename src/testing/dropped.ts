/**
 * Detects a delivery that a pipeline has dropped without acking, failing or releasing it. `cancelSweep` runs this check
 * once for each pipeline that it tests, unless the test sets the `handle` option.
 *
 * From outside, a dropped delivery looks the same as one that waits in `delay` or `bufferCount`. So a delivery counts
 * as dropped only if neither a long wait nor many more messages get it settled, and the pipeline then completes without
 * it. An operator that still needs the delivery, such as `zip`, keeps the pipeline from completing.
 */
import { Encoded } from '../contract/codecs/codec.ts'
import { MAX_UNSETTLED } from '../engine/source/loop-credit.ts'
import type { SweptSources } from './swept-sources.ts'
import type { TestQueue } from './test-queue.ts'
import type { VirtualTime } from './virtual-time.ts'

/**
 * Runs the pipeline until frame `arrivedAt`, by which its messages have arrived, and then for at most `moreFrames`.
 * Resolves to the id of a dropped message, or to `undefined`.
 */
export async function findDropped<T>(
  queue: TestQueue<T>,
  sources: SweptSources<T>,
  time: VirtualTime,
  arrivedAt: number,
  moreFrames: number,
  hasEnded: () => boolean,
): Promise<string | undefined> {
  let stalled: string | undefined
  sources.events.subscribe((event) => {
    if (event.type === 'stalled') stalled ??= event.oldestUnsettledId
  })
  let frame = arrivedAt
  const playUntil = async (isOver: () => boolean, share: number): Promise<void> => {
    const last = arrivedAt + share * moreFrames
    await time.until(frame)
    for (let step = 1; !isOver() && frame < last; step *= 2) {
      frame = Math.min(frame + step, last)
      await time.until(frame)
    }
  }
  const claimed = () => queue.inspect().messages.find(({ id, state }) => id === stalled && state === 'claimed')
  await playUntil(() => stalled !== undefined || queue.inspect().stats.claimed === 0, 1 / 4)
  const suspect = claimed()
  if (!suspect) return undefined
  const copy = { payload: new Encoded(suspect.bytes) as T, ...(suspect.key !== undefined && { key: suspect.key }) }
  // Enqueue many copies, to fill any buffering operator. Use growing batches, because a bounded queue rejects a batch
  // that does not fit as a whole.
  for (let length = 1; length < MAX_UNSETTLED; length *= 2) queue.enqueueAll(Array(length).fill(copy)).catch(() => {})
  await playUntil(() => claimed() === undefined, 3 / 4)
  if (!claimed()) return undefined
  void sources.stop()
  await playUntil(hasEnded, 1)
  return hasEnded() ? suspect.id : undefined
}
