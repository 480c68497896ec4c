import { config } from 'rxjs'
import { onTestFinished } from 'vitest'

/** Collects the errors with which RxJS would end the process. */
export function crashes(): unknown[] {
  const errors: unknown[] = []
  config.onUnhandledError = (error) => errors.push(error)
  onTestFinished(() => {
    config.onUnhandledError = null
  })
  return errors
}
