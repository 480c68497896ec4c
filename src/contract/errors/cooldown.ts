import { codecOutageMsOf } from '../codecs/codec-calls.ts'
import { RetryAfter } from './errors.ts'

/**
 * Returns how many milliseconds an error asks the worker to wait, if it is a `RetryAfter` or reports the outage of a
 * codec. Returns `undefined` for any other error.
 */
export function cooldownMsOf(error: unknown): number | undefined {
  try {
    return error instanceof RetryAfter && error.ms >= 0 ? error.ms : codecOutageMsOf(error)
  } catch {
    // A handler may throw anything, including a proxy for which `instanceof` throws.
    return undefined
  }
}
