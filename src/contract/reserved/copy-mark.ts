/**
 * The mark of a store that `millrace copy` has begun to fill. It is an empty, paused queue, so the tools of each release show it.
 */
import type { Backend } from '../driver/driver.ts'
import { lacksVerb, openDriver } from '../driver/whole-driver.ts'

export const COPY_MARK = '@unfinished-copy'

/** Changes nothing in the store. */
export async function hasUnfinishedCopy(backend: Backend): Promise<boolean> {
  const driver = openDriver(backend, COPY_MARK)
  try {
    return !lacksVerb(driver, 'exportQueue') && (await driver.exportQueue()).paused
  } finally {
    await driver.close().catch(() => {})
  }
}
