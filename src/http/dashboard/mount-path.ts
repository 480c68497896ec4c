/**
 * Finds the path of a request below the dashboard. Some frameworks take the path of the mount off, and others leave it on.
 */
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Rule } from '../../contract/validation/check-options.ts'
import { Refusal } from '../errors.ts'

export interface Location {
  /** The whole URL, as the client has sent it. */
  readonly url: string
  /** The path below the dashboard. It begins with a slash. */
  readonly path: string
}

export const basePathRule: Rule = (value, field) => {
  if (typeof value !== 'string' || !/^(\/[^/?#\\*:]+)*\/?$/.test(value))
    throw new InvalidOptionError(field, value, "a path such as '/ops'")
}

/** `original` is the path before a framework has shortened it. */
export function locationOf(handed: string, original: string | undefined, basePath: string): Location {
  const seen = new URL(handed)
  const whole = original?.startsWith('/') ? new URL(seen.origin + original) : seen
  const base = new URL(seen.origin + basePath).pathname.replace(/\/$/, '')
  if (base === '') return { url: whole.href, path: seen.pathname }
  // A rewrite of the application may have added the base.
  const below = [whole, seen].find(({ pathname }) => `${pathname}/`.startsWith(`${base}/`))
  if (below) return { url: whole.href, path: below.pathname.slice(base.length) || '/' }
  const wayOut = 'Omit basePath if your framework strips that prefix from the request path'
  throw new Refusal('NOT_FOUND', `the path does not begin with the basePath ${describeValue(base)}. ${wayOut}`)
}

/**
 * At `/ops` a browser would look for `page.js` in the root. A redirect to `/ops/` cannot mend that, because Next.js redirects
 * back. So the links get the last part of the path.
 */
export function withLinksFrom({ url }: Location, html: string): string {
  const last = new URL(url).pathname.replace(/.*\//, '').replaceAll('&', '&amp;')
  return last === '' ? html : html.replace(/ (?:src|href)="(?!#)/g, (attribute) => `${attribute}./${last}/`)
}
