import { codecOutageMsOf } from '../codecs/codec-calls.ts'
import { RetryAfter } from './errors.ts'

/** The length of the cooldown, if the error is a `RetryAfter`, or the outage of a codec. */
export function cooldownMsOf(error: unknown): number | undefined {
  try {
    return error instanceof RetryAfter && error.ms >= 0 ? error.ms : codecOutageMsOf(error)
  } catch {
    // A handler can throw a proxy that refuses `instanceof`.
    return undefined
  }
}
