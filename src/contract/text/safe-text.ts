/**
 * Makes text safe to show. Names, URLs and errors come from outside: they may hold a password, or control a terminal.
 *
 * Every error, every warning and all output of the command passes through this file.
 */

/** Replaces a whole value in an error, because the value may have a password in it. */
export const HIDDEN = 'a value that is not shown'

export const MASK = 'PASSWORD'

/** Characters that move the cursor, reverse text, break lines or hide. Emoji and some scripts need joiners and tags. */
const UNPRINTABLE = /(?![\u{200C}\u{E0020}-\u{E007F}]|\u{200D})[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/** Emoji, and the full-width characters of Chinese, Japanese and Korean. */
const WIDE =
  /\u{FE0F}|[\p{Emoji_Presentation}\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE30-\uFE6F\uFF01-\uFF60\uFFE0-\uFFE6\u{20000}-\u{3FFFD}]/u
const MAX_WARNING_LENGTH = 2_000

const SECRET_FIELD = /pass|pwd?$|secret|(?:access|api|auth)_?(?:token|key)|auth$|credential|privateKey|tls$/i
const SECRET_PARAMETER = /((?:password|passphrase|access_token)(?:=|":\s?))(.*?)(?=&\w+=|$)/gis
/** An `@` behind such a parameter belongs to its value. */
const PARAMETER_WITH_TEXT =
  /[?&](?:keyPrefix|hashTag|connectionName|user|application_name|ca|cert|key|(?:sentinel|ssl)?(?:username|password))=/i
/** The beginning of a URL of a store. Its password may hold any character, also one that a URL forbids. */
const STORE_URL = /\b(?:redis|valkey|etcd|unix|postgres(?:ql)?)s?(?:[+-]\w{1,8})?:(?:\/+|(?=[^:@]{0,256}:))/i
/** The beginning of any other URL. One with a port and a path has no user, whatever its path holds. */
const OTHER_URL = /:\/\/(?=[^:/?#]{0,256}:(?!\d{1,5}[/?#]))/
/** The end of `user:password@host:6379`. Without the port it may be an id such as `user:ada@example.com`. */
const HOST_AND_PORT = /^@(?:[\w.-]+|\[[\w:.]+\]):\d+(?:$|[/?,'"\s])/

/** Replaces the password in one value, which may be a URL in any state of disrepair. */
export function withoutSecrets(value: string): string {
  const parameters = value.search(PARAMETER_WITH_TEXT)
  const at = value.lastIndexOf('@', parameters === -1 ? undefined : parameters)
  const begin = at === -1 ? undefined : beginOfUser(value, at)
  const colon = begin === undefined ? -1 : value.indexOf(':', begin)
  const masked = colon !== -1 && colon < at ? value.slice(0, colon + 1) + MASK + value.slice(at) : value
  // A second pass must not swallow the quote behind a mask.
  return masked.replace(SECRET_PARAMETER, (all, name, secret) =>
    /^PASSWORD'?[.,:]?$/.test(secret) ? all : name + MASK,
  )
}

function beginOfUser(value: string, at: number): number | undefined {
  const scheme = STORE_URL.exec(value) ?? OTHER_URL.exec(value)
  if (scheme) return scheme.index + scheme[0].length
  return value.startsWith(':') || HOST_AND_PORT.test(value.slice(at)) ? 0 : undefined
}

/** The value itself, or a stand-in if it holds a password. Loggers print the fields of an error too. */
export function safeValue(field: string, value: unknown): unknown {
  if (value && SECRET_FIELD.test(String(field).split('.').pop() ?? '')) return HIDDEN
  // Some tools take a user without a password for the password.
  if (typeof value === 'string') return withoutSecrets(value).replace(/:\/\/[^:/@]+@/, `://${MASK}@`)
  return holdsSecret(value) ? HIDDEN : value
}

function holdsSecret(root: unknown): boolean {
  // The loop also visits the values that it adds, each once.
  const values = new Set([root])
  for (const value of values) {
    const text = value instanceof URL ? value.href : value
    if (typeof text === 'string' && withoutSecrets(text) !== text) return true
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue
    for (const [name, field] of Object.entries(Object.getOwnPropertyDescriptors(value))) {
      if (field.value && SECRET_FIELD.test(name)) return true
      values.add(field.value)
    }
  }
  return false
}

/** Writes control characters as JSON does. So a JSON text on one line keeps its value. */
export function escaped(text: string): string {
  const escapeUnit = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  return text.replace(UNPRINTABLE, (found) => SHORT_ESCAPES[found] ?? found.split('').map(escapeUnit).join(''))
}

/** A sentence on one line, without control characters and without the passwords of its URLs. */
export function printable(text: string): string {
  return escaped(masked(text))
}

/** Any text, without the passwords of its URLs. */
export function masked(text: string): string {
  return /[@=]|":/.test(text) ? text.replace(/(?:[^\s"]|"(?=:\S)|(?<=":)"){1,4096}/g, withoutSecrets) : text
}

/** Cuts the middle out of a long text, because its end often says what to do. Mask passwords first: a cut URL is not recognised. */
export function shortened(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  const half = Math.floor((maxLength - ' … '.length) / 2)
  return `${text.slice(0, half)} … ${text.slice(-half)}`.replace(/\p{Cs}/gu, '')
}

/** An error in a warning may hold a whole page of HTML. The event of the warning has all of it. */
export function warningText(text: string): string {
  return shortened(printable(text), MAX_WARNING_LENGTH)
}

/** How many columns of a terminal a printable text takes. */
export function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length
  return [...new Intl.Segmenter().segment(text)].reduce((width, { segment }) => width + (WIDE.test(segment) ? 2 : 1), 0)
}

/** The spaces that fill a text up to `width` columns. */
export function paddingOf(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - widthOf(text)))
}

/** A name or an id as one word of a shell. Only one with control characters needs more than `sh`: bash or zsh. */
export function shellWord(name: string): string {
  const word = withoutSecrets(name)
  if (escaped(word) === word) {
    return /^(?!=)[\p{L}\p{M}\p{N}_@%+=:,./-]+$/u.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
  }
  const asBytes = (found: string) => Buffer.from(found).toString('hex').replace(/../g, '\\x$&')
  return `$'${word.replace(/['\\]/g, '\\$&').replace(UNPRINTABLE, (found) => SHORT_ESCAPES[found] ?? asBytes(found))}'`
}

/** A name or an id as errors and warnings show it: whole, and in quotes that a shell takes. */
export function describeName(name: string): string {
  const text = withoutSecrets(String(name))
  return /["$`\\!]/.test(text) || escaped(text) !== text ? shellWord(text) : `"${text}"`
}

/** The name of a step in a text. A user of `queue.runWorker` has written no `mergeMap`. Reports and metrics keep that name. */
export function stepTitle(name: string): string {
  return name === 'mergeMap' ? 'handler' : name
}
