/**
 * Keeps other sites out. A browser sends cookies to any server, and reaches those behind a firewall. So `authorize` alone
 * cannot tell the operator from a page that the operator visits.
 */
import { isIP } from 'node:net'
import { Hono } from 'hono'
import { secureHeaders } from 'hono/secure-headers'
import { describeValue, InvalidOptionError } from '../../contract/errors.js'
import type { Rule } from '../../contract/options.js'
import { Refusal } from '../errors.js'
import type { Head } from '../transport/transport.js'

const [NONE, SELF] = [["'none'"], ["'self'"]]

/** The middleware adds its headers to a finished `Response`, and a stream has none. So it runs once, on an empty one. */
export async function securityHeaders(): Promise<Headers> {
  const middleware = secureHeaders({
    contentSecurityPolicy: {
      defaultSrc: NONE,
      scriptSrc: SELF,
      styleSrc: SELF,
      imgSrc: SELF,
      connectSrc: SELF,
      baseUri: NONE,
      formAction: NONE,
      frameAncestors: NONE,
    },
    xFrameOptions: 'DENY',
    // These bind the whole host, which belongs to the application.
    strictTransportSecurity: false,
    originAgentCluster: false,
    // Over plain HTTP a browser ignores it, and logs an error.
    crossOriginOpenerPolicy: false,
  })
  return (await new Hono().get('/', middleware, (context) => context.body(null, 204)).request('/')).headers
}

export const hostsRule: Rule = (value, field) => {
  const isHost = (each: unknown) => typeof each === 'string' && /^(\*|(\*\.)?[\w-]+(\.[\w-]+)*)$/.test(each)
  if (!Array.isArray(value) || !value.every(isHost))
    throw new InvalidOptionError(
      field,
      value,
      "an array of names such as 'ops.example.com', without a scheme or a port",
    )
}

/** No other site can own `localhost` or an address. */
export function checkHost({ headers }: Head, allowHosts: readonly string[]): void {
  const host = (headers['host'] ?? '').toLowerCase().replace(/\.?(:\d*)?$/, '')
  const fits = (allowed: string) => (allowed.startsWith('*') ? host.endsWith(allowed.slice(1)) : host === allowed)
  if (isIP(host.replace(/^\[(.*)]$/, '$1'))) return
  if (['localhost', '*.localhost', ...allowHosts].some((allowed) => fits(allowed.toLowerCase()))) return
  const wayOut = 'Add it to allowHosts, or give millrace serve --allow-host'
  throw new Refusal('FORBIDDEN', `this server does not answer for the host ${describeValue(host)}. ${wayOut}`)
}

/**
 * Refuses a change that a page of another origin has sent. `'*'` in `allowOrigins` does not allow it.
 *
 * Browsers send `Sec-Fetch-Site` only over HTTPS and to localhost, and no `Origin` with the GET of an image. Programs send
 * none of the three headers.
 */
export function checkSite({ headers }: Head, allowOrigins: readonly string[]): void {
  const { 'sec-fetch-site': site, origin, referer, host = '' } = headers
  if (origin !== undefined && origin !== '*' && allowOrigins.includes(origin)) return
  const page = origin ?? referer
  const isOwnPage = page === undefined || (URL.canParse(page) && new URL(page).host === host.toLowerCase())
  if (site === undefined ? isOwnPage : site === 'same-origin' || site === 'none') return
  throw new Refusal('FORBIDDEN', 'a page of another origin may change nothing, unless allowOrigins names it')
}
