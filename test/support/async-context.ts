import { AsyncLocalStorage } from 'node:async_hooks'
import { onTestFinished } from 'vitest'

/** Makes a storage for one test. */
export function asyncContext(): AsyncLocalStorage<string> {
  const storage = new AsyncLocalStorage<string>()
  onTestFinished(() => storage.disable())
  return storage
}
