/**
 * Checks whether an unreachable address comes from the message's payload, such as the URL of a webhook, instead of
 * belonging to a service that all messages need. `outlastOutages` uses this for a message that was split into rows: a
 * row with a dead address of its own may be moved to the `setAside` queue, so that it does not hold up the other rows.
 */
import { errorsIn, type Fields, textsIn } from '../../observe/contents.ts'

const ORIGIN = /\b[a-z]{2,12}:\/\/[^\s/?#,;"'<>]+/gi
/** Matches a host name without a scheme. It needs a dot, or any word would match. */
const BARE_HOST = /^[\w-]+\.[\w.:-]+$/
const IP_ADDRESS = /^[\d.]+$|:/
/** Finds the host or port in the error texts of Node and curl. */
const ADDRESS_IN_TEXT =
  /(?:getaddrinfo \w+|resolve host:) (?<hostname>[\w.-]+)|connect (?:E\w+ \S+:|to \S+ port )(?<port>\d+)/
const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443', 'ws:': '80', 'wss:': '443' }

/**
 * Whether the payload contains the unknown host or the unreachable port of this error. In doubt it returns `false`,
 * because a wrong `true` can cost a good message its attempts. With `mayGuess`, any URL with the error's port counts.
 * Throws if a getter of the error throws.
 */
export function namesAddress(error: unknown, payload: unknown, mayGuess = false): boolean {
  const all = errorsIn(error, payload)
  const errors = all.filter(({ hostname, port }) => hostname ?? port)
  if (errors.length === 0) return all.some(({ message }) => namesAddressIn(String(message), payload))
  const texts = textsIn(payload)
  const fits = (url: URL, each: Fields): boolean =>
    isUnknown(url, each) || isClosed(url, each, texts) || (mayGuess && portOf(url) === String(each['port']))
  return texts.flatMap(urlsIn).some((url) => errors.some((each) => fits(url, each)))
}

/**
 * Checks whether the payload contains the address that an error's text names. It is for errors that a library has
 * wrapped, keeping only their text. A text is weak evidence of an outage, so any URL in the payload with the same port
 * counts as a match.
 */
function namesAddressIn(text: string, payload: unknown): boolean {
  const address = ADDRESS_IN_TEXT.exec(text)?.groups
  return address !== undefined && namesAddress({ code: 'ENOTFOUND', ...address }, payload, true)
}

function urlsIn(text: string): URL[] {
  const origins = BARE_HOST.test(text) ? [`tcp://${text.toLowerCase()}`] : (text.match(ORIGIN) ?? [])
  return origins.filter((origin) => URL.canParse(origin)).map((origin) => new URL(origin))
}

function portOf({ port, protocol }: URL): string | undefined {
  return port || DEFAULT_PORTS[protocol]
}

function isUnknown(url: URL, { code, hostname }: Fields): boolean {
  return code === 'ENOTFOUND' && url.hostname === String(hostname).toLowerCase()
}

function isClosed(url: URL, { address, port }: Fields, texts: readonly string[]): boolean {
  // The error has only the resolved IP address, so a host name can be matched only by its port. That port must be
  // explicit, or any link in the payload would match port 443.
  if (!IP_ADDRESS.test(url.hostname)) return url.port === String(port)
  const ownPort = portOf(url)
  return [address, `[${address}]`].includes(url.hostname) && (ownPort ? [ownPort] : texts).includes(String(port))
}
