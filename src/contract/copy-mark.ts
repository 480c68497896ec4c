/**
 * The mark of a store that `millrace copy` has begun to fill. It is an empty, paused queue, so the tools of each release show it.
 */
import type { Backend, QueueDriver } from './driver.js'

export const COPY_MARK = '@unfinished-copy'

/** Changes nothing in the store. */
export async function hasUnfinishedCopy(backend: Backend): Promise<boolean> {
  const driver: QueueDriver = backend.open(COPY_MARK, { close: () => driver.close() })
  try {
    return (await driver.exportQueue?.())?.paused === true
  } finally {
    await driver.close().catch(() => {})
  }
}
