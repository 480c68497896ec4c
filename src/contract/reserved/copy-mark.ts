/**
 * Detects a store that `millrace copy` has begun to fill, but not finished. The copy marks such a store with an empty,
 * paused queue named `@unfinished-copy`, which the tools of any release can show. The engine and the diagnosis check
 * for it, to explain why the copied queues are paused.
 */
import type { Backend } from '../driver/driver.ts'
import { lacksVerb, openDriver } from '../driver/whole-driver.ts'

export const COPY_MARK = '@unfinished-copy'

/** Whether a `millrace copy` into this store has started and not finished. The check is read-only. */
export async function hasUnfinishedCopy(backend: Backend): Promise<boolean> {
  const driver = openDriver(backend, COPY_MARK)
  try {
    return !lacksVerb(driver, 'exportQueue') && (await driver.exportQueue()).paused
  } finally {
    await driver.close().catch(() => {})
  }
}
