import { AsyncLocalStorage } from 'node:async_hooks'
import { onTestFinished } from 'vitest'

/** Makes a storage for one test. Before Node 24, a storage that stays enabled slows down each promise of all later test files. */
export function asyncContext(): AsyncLocalStorage<string> {
  const storage = new AsyncLocalStorage<string>()
  onTestFinished(() => storage.disable())
  return storage
}
