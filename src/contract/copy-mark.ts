/**
 * The mark of a store that `millrace copy` has begun to fill. It is an empty, paused queue, so the tools of each release show it.
 */
import type { Backend, QueueDriver } from './driver.js'

export const COPY_MARK = '@unfinished-copy'

/**
 * Changes nothing in the store. Never rejects: other reads show an outage, a user may lack the right to read the mark, and a wrapper
 * of the backend may refuse its name.
 */
export async function hasUnfinishedCopy(backend: Backend): Promise<boolean> {
  let driver: QueueDriver | undefined
  try {
    driver = backend.open(COPY_MARK, { close: async () => driver?.close() })
    return (await driver.exportQueue?.())?.paused === true
  } catch {
    return false
  } finally {
    await driver?.close().catch(() => {})
  }
}
