/**
 * The dashboard's HTTP client: sends requests with the access key, and turns failures into `RequestError`s. URLs are
 * relative to this script, so the dashboard works under any mount path.
 */
import type { ErrorFacts } from '../../http/dashboard/answers.ts'
import { inPlainWords } from '../text/results.ts'
import { key, offeredKey } from './navigation.ts'

/** The timeout of ordinary requests, after which the server counts as down. Scans and writes use `SLOW_MS`. */
export const QUICK_MS = 10_000
export const SLOW_MS = 60_000
/**
 * Smaller differences between the browser's and the server's clock are ignored, because the `Date` header has only
 * whole seconds.
 */
const MIN_SKEW_MS = 3000

let skewMs = 0

/** The expected body of an error response. A proxy may send something else, so every field is optional. */
interface Body {
  readonly message?: unknown
  readonly code?: unknown
  readonly facts?: ErrorFacts
}

/** Returns the current time by the server's clock, because a phone's clock may be minutes off. */
export function serverNow(): number {
  return Date.now() + skewMs
}

/** A failed request. `status` is 0 if no response arrived. */
export class RequestError extends Error {
  readonly status: number
  readonly code: unknown

  constructor(status: number, message: string, code?: unknown) {
    super(message)
    this.status = status
    this.code = code
  }

  get isRefusal(): boolean {
    return this.status === 401 || this.status === 403
  }

  /** Whether the failure is temporary, so that the same request may succeed later. */
  get isOutage(): boolean {
    return this.isInDoubt || this.status === 429
  }

  /** Whether a write request may have taken effect despite this error. */
  get isInDoubt(): boolean {
    return this.status === 0 || (this.status >= 500 && this.status !== 501)
  }
}

export function get<T>(url: string, signal: AbortSignal, timeoutMs: number): Promise<T> {
  return request(url, { signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) })
}

/** Sends a POST request. A string `body` is sent as it is, and must already be JSON. */
export function post<T>(url: string, body: object | string, more?: Readonly<Record<string, string>>): Promise<T> {
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const headers = { 'content-type': 'application/json', 'millrace-facts': 'true', ...more }
  return request(url, { method: 'POST', body: text, headers, signal: AbortSignal.timeout(SLOW_MS) })
}

// Test a key from a link before it replaces the stored key, because the link may be outdated.
offeredKey.subscribe((offered) => void tryKey(offered))

async function tryKey(offered: string): Promise<void> {
  if (offered && (await request('about', {}, offered).catch(() => false))) key.value = offered
}

async function request<T>(url: string, init: RequestInit, bearer = key.value): Promise<T> {
  const headers = new Headers(init.headers)
  if (/[^ -~]/.test(bearer)) throw new RequestError(401, 'a key must have only ASCII characters')
  if (bearer) headers.set('authorization', `Bearer ${bearer}`)
  const response = await fetch(new URL(url, import.meta.url), { ...init, headers, cache: 'no-store' }).catch(noAnswer)
  const skew = Date.parse(response.headers.get('date') ?? '') + 500 - Date.now()
  skewMs = Math.abs(skew) > MIN_SKEW_MS ? skew : 0
  const body = parse(await response.text().catch(noAnswer))
  if (response.ok && body) return body as T
  // A successful response that is not JSON is probably the host application's login page, after its session has
  // expired.
  if (response.ok) throw new RequestError(401, 'the server has answered with a page, so you may have to sign in again')
  throw new RequestError(
    response.status,
    describeRefusal(response.status, body ?? {}, init.method === 'POST'),
    body?.code,
  )
}

/**
 * Returns the message for an error response. A write that hits a store outage gets a generic text, because the server's
 * text may advise an API option that the user cannot pass.
 */
function describeRefusal(status: number, { message, code, facts }: Body, isChange: boolean): string {
  if (isChange && code === 'ERR_MILLRACE_BACKEND_UNAVAILABLE') return 'the store cannot be reached'
  return inPlainWords(String(message ?? `the server has answered with status ${status}`), facts)
}

function noAnswer({ name }: Error): never {
  throw new RequestError(0, name === 'TimeoutError' ? 'no answer came in time' : 'the connection has failed')
}

function parse(text: string): Body | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
