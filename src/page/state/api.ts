/** Requests to the server. Their URLs are relative to this script, so the dashboard works under any path. */
import type { ErrorFacts } from '../../http/dashboard/answers.ts'
import { inPlainWords } from '../text/results.ts'
import { key, offeredKey } from './navigation.ts'

/** A server that says nothing for so long counts as down. */
export const QUICK_MS = 10_000
export const SLOW_MS = 60_000
/** The header `Date` counts whole seconds, so a smaller difference between the clocks means nothing. */
const MIN_SKEW_MS = 3000

let skewMs = 0

/** The body of an error. A proxy may send any other. */
interface Body {
  readonly message?: unknown
  readonly code?: unknown
  readonly facts?: ErrorFacts
}

/** The time of the server. The clock of a phone may differ by minutes. */
export function serverNow(): number {
  return Date.now() + skewMs
}

/** `status` is 0 if no answer came. */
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

  /** The same request may succeed later. */
  get isOutage(): boolean {
    return this.isInDoubt || this.status === 429
  }

  /** If the request was a change, it may have taken effect. */
  get isInDoubt(): boolean {
    return this.status === 0 || (this.status >= 500 && this.status !== 501)
  }
}

export function get<T>(url: string, signal: AbortSignal, timeoutMs: number): Promise<T> {
  return request(url, { signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) })
}

/** A body that is a string is JSON already. */
export function post<T>(url: string, body: object | string, more?: Readonly<Record<string, string>>): Promise<T> {
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const headers = { 'content-type': 'application/json', 'millrace-facts': 'true', ...more }
  return request(url, { method: 'POST', body: text, headers, signal: AbortSignal.timeout(SLOW_MS) })
}

// A link may be older than the stored key, so its key must prove itself first.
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
  // A host application answers with its login page when its session is over.
  if (response.ok) throw new RequestError(401, 'the server has answered with a page, so you may have to sign in again')
  throw new RequestError(
    response.status,
    describeRefusal(response.status, body ?? {}, init.method === 'POST'),
    body?.code,
  )
}

/** In an outage, the view shows the cause. The error of a change may advise an option of the API instead. */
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
