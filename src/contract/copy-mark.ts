/**
 * The mark of a store that `millrace copy` has begun to fill. It is an empty, paused queue, so the tools of each release show it.
 */
import type { Backend, QueueDriver } from './driver.js'

export const COPY_MARK = '@unfinished-copy'

/** Changes nothing in the store. Never rejects: other reads show an outage, and a user may lack the right to read the mark. */
export async function hasUnfinishedCopy(backend: Backend): Promise<boolean> {
  const driver: QueueDriver = backend.open(COPY_MARK, { close: () => driver.close() })
  const mark = await driver.exportQueue?.().catch(() => undefined)
  await driver.close()
  return mark?.paused === true
}
