/**
 * The first steps of handling a request, shared by `serve()` and `dashboard()`: matches the route, checks the method,
 * builds the `Request` that `authorize` sees, and handles CORS.
 */
import { TrieRouter } from 'hono/router/trie-router'
import { getPathNoStrict, tryDecodeURIComponent } from 'hono/utils/url'
import { Refusal } from '../errors.ts'
import type { HttpCall } from '../http-call.ts'

/** How long a browser may cache the response to a CORS preflight request. */
const PREFLIGHT_SECONDS = '7200'

/**
 * Creates a router: a function that finds the entry for a URL or a path, and decodes its `:name`. A trailing slash is
 * ignored.
 */
export function routerOf<T>(entries: readonly (readonly [path: string, entry: T])[]) {
  const router = new TrieRouter<T>()
  for (const [path, entry] of entries) router.add('ALL', path, entry)
  return (url: string): { readonly found: T | undefined; readonly name: string } => {
    const [[[found, parameters] = []]] = router.match('ALL', getPathNoStrict({ url } as Request))
    return { found, name: tryDecodeURIComponent(String(parameters?.['name'] ?? '')) }
  }
}

/**
 * Refuses a request with the wrong HTTP method. HEAD is accepted for GET, unless the action claims messages, which a
 * HEAD response would never deliver.
 */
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

/**
 * Returns the URL that `authorize` sees. For a batch route, `/batch` is removed, so that a rule about the single
 * route's path covers both.
 */
export function guardedUrlOf(href: string, route: { readonly path: string }): string {
  if (!route.path.includes('/batch/')) return href
  const url = new URL(href)
  // Remove the segment by position, because a client may have percent-encoded letters of `batch`.
  url.pathname = url.pathname.replace(/\/[^/]+(\/[^/]+\/?)$/, '$1')
  return url.href
}

/**
 * Builds the `Request` that `authorize` sees. It has no body. If the client has sent no `Authorization` header, an
 * `access_token` query parameter is copied to that header.
 */
export function requestOf({ url: href, method, headers: given }: Pick<Request, 'url' | 'method' | 'headers'>): Request {
  const url = new URL(href)
  checkEscapes(url)
  // Refuse credentials in the URL here, because the error that `new Request()` throws would quote the password.
  if (url.username || url.password)
    throw new Refusal('INVALID_OPTION', 'send the user name and the password in a header, not in the URL')
  const request = new Request(href, { method, headers: [...given] })
  const { headers } = request
  // A key contains no spaces, so each space was a `+` that the client did not percent-encode.
  const key = url.searchParams.get('access_token')?.replaceAll(' ', '+')
  if (key && !headers.has('authorization') && /^[!-~]+$/.test(key)) headers.set('authorization', `Bearer ${key}`)
  return request
}

/**
 * Refuses percent-encoded bytes that are not valid UTF-8, because two different names could decode to the same
 * replacement characters. A lone `%` is taken literally.
 */
function checkEscapes({ pathname, search }: URL): void {
  try {
    decodeURIComponent((pathname + search).replace(/%(?![\da-f]{2})/gi, ''))
  } catch {
    throw new Refusal('INVALID_OPTION', 'the URL must be percent-encoded UTF-8. Write a % as %25')
  }
}

/**
 * Adds the CORS headers for an allowed origin. Returns `true` if it has responded to a preflight request, which carries
 * no credentials and so skips `authorize`.
 */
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
