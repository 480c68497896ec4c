/**
 * Protects the server against other websites: DNS rebinding (`checkHost`), cross-site request forgery (`checkSite`) and
 * framing. `authorize` alone is not enough, because an operator's browser sends its cookies, and reaches servers behind
 * a firewall, on behalf of any page that it visits.
 */
import { isIP } from 'node:net'
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Rule } from '../../contract/validation/check-options.ts'
import { Refusal } from '../errors.ts'
import type { Head } from '../transport/transport.ts'

/**
 * The security headers of every dashboard response. Three common headers are omitted on purpose.
 * `Strict-Transport-Security` and `Origin-Agent-Cluster` apply to the whole host, which belongs to the application.
 * `Cross-Origin-Opener-Policy` is ignored over plain HTTP, where it only logs an error.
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

/**
 * Refuses a request whose `Host` header is not allowed. `localhost` and IP addresses always pass, because no other
 * website can own them.
 */
export function checkHost({ headers }: Head, allowHosts: readonly string[]): void {
  const host = (headers['host'] ?? '').toLowerCase().replace(/\.?(:\d*)?$/, '')
  const fits = (allowed: string) => (allowed.startsWith('*') ? host.endsWith(allowed.slice(1)) : host === allowed)
  if (isIP(host.replace(/^\[(.*)]$/, '$1'))) return
  if (['localhost', '*.localhost', ...allowHosts].some((allowed) => fits(allowed.toLowerCase()))) return
  const wayOut = 'Add it to allowHosts, or pass --allow-host to millrace serve'
  throw new Refusal('FORBIDDEN', `this server does not answer for the host ${describeValue(host)}. ${wayOut}`)
}

/**
 * Refuses a write request that a page of another origin has sent. A `'*'` in `allowOrigins` does not allow it.
 *
 * It checks `Sec-Fetch-Site`, `Origin` and `Referer`, because browsers send the first only over HTTPS or to localhost,
 * and omit the second when they load an image. Non-browser clients send none of them, and pass.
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
