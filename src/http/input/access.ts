/**
 * Reads what a request wants to do, for `authorize`, and answers the questions of browsers.
 */
import { TrieRouter } from 'hono/router/trie-router'
import { getPathNoStrict, tryDecodeURIComponent } from 'hono/utils/url'
import { Refusal } from '../errors.ts'
import type { HttpCall } from '../http-call.ts'

/** How long a browser may remember the answer to its preflight. */
const PREFLIGHT_SECONDS = '7200'

/** Returns the function that finds the entry for a URL or a path, and decodes its `:name`. A last slash does not count. */
export function routerOf<T>(entries: readonly (readonly [path: string, entry: T])[]) {
  const router = new TrieRouter<T>()
  for (const [path, entry] of entries) router.add('ALL', path, entry)
  return (url: string): { readonly found: T | undefined; readonly name: string } => {
    const [[[found, parameters] = []]] = router.match('ALL', getPathNoStrict({ url } as Request))
    return { found, name: tryDecodeURIComponent(String(parameters?.['name'] ?? '')) }
  }
}

/** HEAD may stand for GET, except where it would consume messages that the server never sends. */
export function checkMethod(
  { transport }: HttpCall,
  action: string,
  { method, consumes }: { readonly method: string; readonly consumes?: boolean },
): void {
  if (transport.method === method || (transport.method === 'HEAD' && method === 'GET' && !consumes)) return
  transport.setHeader('allow', method)
  throw new Refusal('METHOD', `${action} takes ${method}, not ${transport.method}`)
}

export function groupOf({ url }: Request): string | undefined {
  return new URL(url).searchParams.get('group') ?? undefined
}

/** Returns the URL that `authorize` sees. A batch has that of its single route, so that a rule about that path guards both. */
export function guardedUrlOf(href: string, route: { readonly path: string }): string {
  if (!route.path.includes('/batch/')) return href
  const url = new URL(href)
  // By its position, because a client may have escaped letters of `batch`.
  url.pathname = url.pathname.replace(/\/[^/]+(\/[^/]+\/?)$/, '$1')
  return url.href
}

/** Makes the request that `authorize` sees: without its body, and with the key of its query as a header. */
export function requestOf({ url: href, method, headers: given }: Pick<Request, 'url' | 'method' | 'headers'>): Request {
  const url = new URL(href)
  checkEscapes(url)
  // The error of `Request` would show the password.
  if (url.username || url.password)
    throw new Refusal('INVALID_OPTION', 'send the user name and the password in a header, not in the URL')
  const request = new Request(href, { method, headers: [...given] })
  const { headers } = request
  // A key has no spaces, so each was a `+` that the client has not escaped.
  const key = url.searchParams.get('access_token')?.replaceAll(' ', '+')
  if (key && !headers.has('authorization') && /^[!-~]+$/.test(key)) headers.set('authorization', `Bearer ${key}`)
  return request
}

/** Bytes that are no UTF-8 would become replacement characters, and two names one. A lone `%` stands for itself. */
function checkEscapes({ pathname, search }: URL): void {
  try {
    decodeURIComponent((pathname + search).replace(/%(?![\da-f]{2})/gi, ''))
  } catch {
    throw new Refusal('INVALID_OPTION', 'the URL must be percent-encoded UTF-8. Write a % as %25')
  }
}

/** Lets a page of an allowed origin read the response. Returns true if it has answered a preflight, which has no key. */
export function allowOrigin({ transport, shared }: HttpCall): boolean {
  const { allowOrigins } = shared.options
  const { origin, 'access-control-request-headers': headers = '' } = transport.headers
  if (origin === undefined) return false
  if (!allowOrigins.includes(origin) && !allowOrigins.includes('*')) {
    if (transport.method !== 'OPTIONS') return false
    throw new Refusal('FORBIDDEN', 'the origin of this page is not in allowOrigins')
  }
  transport.setHeader('access-control-allow-origin', origin)
  transport.setHeader('vary', 'origin')
  transport.setHeader('access-control-expose-headers', 'retry-after')
  if (transport.method !== 'OPTIONS') return false
  transport.begin(204, { 'access-control-allow-headers': headers, 'access-control-max-age': PREFLIGHT_SECONDS })
  return true
}
