/**
 * Keeps other sites out. A browser sends cookies to any server, and reaches those behind a firewall. So `authorize` alone
 * cannot tell the operator from a page that the operator visits.
 */
import { isIP } from 'node:net'
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Rule } from '../../contract/validation/check-options.ts'
import { Refusal } from '../errors.ts'
import type { Head } from '../transport/transport.ts'

/**
 * Three usual headers are left out. `Strict-Transport-Security` and `Origin-Agent-Cluster` bind the whole host, which belongs to
 * the application. Over plain HTTP a browser ignores `Cross-Origin-Opener-Policy`, and logs an error.
 */
export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'x-dns-prefetch-control': 'off',
  'x-download-options': 'noopen',
  'x-frame-options': 'DENY',
  'x-permitted-cross-domain-policies': 'none',
  'x-xss-protection': '0',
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
  const wayOut = 'Add it to allowHosts, or pass --allow-host to millrace serve'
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
  const ofProxy =
    site === undefined ? '. If this server is behind a proxy, the proxy must forward the Host header unchanged' : ''
  throw new Refusal(
    'FORBIDDEN',
    `a page from another origin cannot make changes unless allowOrigins names it${ofProxy}`,
  )
}
