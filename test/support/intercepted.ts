import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'

/** Stands between Millrace and one method of the driver. `send` runs the call in the store. */
type Interceptor = (send: () => Promise<unknown>, ...args: never[]) => Promise<unknown>

/** A backend in memory whose calls a test can read, delay or lose. */
export function intercepted(interceptors: Record<string, Interceptor>, store = memoryBackend()): Backend {
  const open: Backend['open'] = (name, owner) => {
    const driver = store.open(name, owner)
    for (const [verb, intercept] of Object.entries(interceptors)) {
      const call = driver[verb].bind(driver)
      driver[verb] = (...args) => intercept(() => call(...args), ...args)
    }
    return driver
  }
  return { name: store.name, features: store.features, scheduler: store.scheduler, open, close: () => store.close() }
}
