/** How the call of a service fails. Its error is the one that the README's `fetch` would throw. */
import { RetryAfter } from 'millrace'

/** A number is the status of the answer. */
export type Symptom = 'refuses' | 'unknown host' | 'hangs' | 400 | 429 | 500 | 502 | 503

export const PORT = 8_443
export const CONNECT_MS = 20
export const NETWORK_CODES: Partial<Record<Symptom, string>> = { refuses: 'ECONNREFUSED', 'unknown host': 'ENOTFOUND' }

export function wait(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort, { once: true })
    if (ms < Infinity) setTimeout(() => resolve(signal.removeEventListener('abort', onAbort)), ms)
  })
}

export function errorOf(how: Symptom, key: string): Error {
  const code = NETWORK_CODES[how]
  if (code)
    return new TypeError('fetch failed', {
      cause: Object.assign(new Error(`${code} ${key}.example`), { code, port: PORT }),
    })
  return how === 429 ? new RetryAfter('60') : new Error(`${key} has answered ${how}`, { cause: { status: how } })
}
