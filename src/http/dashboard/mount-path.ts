/**
 * Finds a request's path relative to the dashboard's mount point, for `dispatcher.ts`. Some frameworks strip the mount
 * prefix from the URL, and others keep it.
 */
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Rule } from '../../contract/validation/check-options.ts'
import { Refusal } from '../errors.ts'

export interface Location {
  /** The whole URL, as the client has sent it. */
  readonly url: string
  /** The path relative to the dashboard's mount point. It starts with a slash. */
  readonly path: string
}

export const basePathRule: Rule = (value, field) => {
  if (typeof value !== 'string' || !/^(\/[^/?#\\*:]+)*\/?$/.test(value))
    throw new InvalidOptionError(field, value, "a path such as '/ops'")
}

/**
 * Locates a request. `handed` is the URL that the framework passed on, and `original` is the path before the framework
 * stripped a prefix.
 */
export function locationOf(handed: string, original: string | undefined, basePath: string): Location {
  const seen = new URL(handed)
  const whole = original?.startsWith('/') ? new URL(seen.origin + original) : seen
  const base = new URL(seen.origin + basePath).pathname.replace(/\/$/, '')
  if (base === '') return { url: whole.href, path: seen.pathname }
  // Try both URLs, because a rewrite in the application may have added `basePath`.
  const below = [whole, seen].find(({ pathname }) => `${pathname}/`.startsWith(`${base}/`))
  if (below) return { url: whole.href, path: below.pathname.slice(base.length) || '/' }
  const wayOut = 'Omit basePath if your framework strips that prefix from the request path'
  throw new Refusal('NOT_FOUND', `the path does not begin with the basePath ${describeValue(base)}. ${wayOut}`)
}

/**
 * Prefixes the relative links in `html` with the last path segment, if the URL has no trailing slash. At `/ops`, a
 * browser would otherwise request `/page.js`. Redirecting to `/ops/` does not work, because Next.js redirects back.
 */
export function withLinksFrom({ url }: Location, html: string): string {
  const last = new URL(url).pathname.replace(/.*\//, '').replaceAll('&', '&amp;')
  return last === '' ? html : html.replace(/ (?:src|href)="(?!#)/g, (attribute) => `${attribute}./${last}/`)
}
