/** Tells a dead address that a message has chosen, such as the URL of a webhook, from that of a service which all messages need. */
import { errorsIn, type Fields, textsIn } from '../../observe/contents.ts'

const ORIGIN = /\b[a-z]{2,12}:\/\/[^\s/?#,;"'<>]+/gi
/** Without a dot, a host could be any word. */
const BARE_HOST = /^[\w-]+\.[\w.:-]+$/
const IP_ADDRESS = /^[\d.]+$|:/
/** The words of Node and of curl. */
const ADDRESS_IN_TEXT =
  /(?:getaddrinfo \w+|resolve host:) (?<hostname>[\w.-]+)|connect (?:E\w+ \S+:|to \S+ port )(?<port>\d+)/
const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443', 'ws:': '80', 'wss:': '443' }

/**
 * Whether the payload names the unknown host or the unreachable port of this error. In doubt the answer is no, because a wrong yes can
 * cost a good message its attempts. With `mayGuess`, any URL with the port of the error counts. Throws if a getter of the error does.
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

/** A wrapper may keep only the text of an error. A text is weak evidence of an outage, so any URL with its port counts. */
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
  // The error has only the IP address of a name. So a name needs a port of its own: any link in the payload would fit port 443.
  if (!IP_ADDRESS.test(url.hostname)) return url.port === String(port)
  const ownPort = portOf(url)
  return [address, `[${address}]`].includes(url.hostname) && (ownPort ? [ownPort] : texts).includes(String(port))
}
