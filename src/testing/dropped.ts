/**
 * Finds a delivery that a pipeline has dropped without settling it.
 *
 * From outside, a dropped delivery looks like one that waits in `delay` or `bufferCount`. So a delivery counts as dropped only if
 * neither much time nor many more messages make the pipeline settle it, and if the pipeline then ends without it. An
 * operator that still needs the delivery, as `zip` does, keeps the pipeline open.
 */
import { Encoded } from '../contract/codecs/codec.ts'
import { MAX_UNSETTLED } from '../engine/source/loop-credit.ts'
import type { SweptSources } from './swept-sources.ts'
import type { TestQueue } from './test-queue.ts'
import type { VirtualTime } from './virtual-time.ts'

/** Lets the pipeline run until its messages have arrived at `arrivedAt`, and then for `moreFrames` at most. Fulfils with an id. */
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
  // In growing batches, because a bounded queue refuses a whole batch.
  for (let length = 1; length < MAX_UNSETTLED; length *= 2) queue.enqueueAll(Array(length).fill(copy)).catch(() => {})
  await playUntil(() => claimed() === undefined, 3 / 4)
  if (!claimed()) return undefined
  void sources.stop()
  await playUntil(hasEnded, 1)
  return hasEnded() ? suspect.id : undefined
}
