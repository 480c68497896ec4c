/**
 * Makes untrusted text safe to display, by masking passwords and escaping control characters. Names, URLs and error
 * messages come from outside, so they may contain credentials, or escape sequences that control a terminal.
 *
 * The constructor of `MillraceError`, the warnings and the CLI pass their texts through this file.
 */

/** The placeholder that an error shows instead of a value that may contain a password. */
export const HIDDEN = 'a value that is not shown'

export const MASK = 'PASSWORD'

/**
 * Matches characters that move the cursor, reverse text, break lines, or are invisible. Joiners and tag characters are
 * exempt, because emoji and some scripts need them.
 */
const UNPRINTABLE = /(?![\u{200C}\u{E0020}-\u{E007F}]|\u{200D})[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/**
 * Matches characters that take two terminal columns: emoji, and the full-width characters of Chinese, Japanese and
 * Korean.
 */
const WIDE =
  /\u{FE0F}|[\p{Emoji_Presentation}\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE30-\uFE6F\uFF01-\uFF60\uFFE0-\uFFE6\u{20000}-\u{3FFFD}]/u
const MAX_WARNING_LENGTH = 2_000

const SECRET_FIELD = /pass|pwd?$|secret|(?:access|api|auth)_?(?:token|key)|auth$|credential|privateKey|tls$/i
const SECRET_PARAMETER = /((?:password|passphrase|access_token)(?:=|":\s?))(.*?)(?=&\w+=|$)/gis
/**
 * Matches a URL parameter whose value is free text. An `@` after such a parameter is part of its value, and does not
 * end a password.
 */
const PARAMETER_WITH_TEXT =
  /[?&](?:keyPrefix|hashTag|connectionName|user|application_name|ca|cert|key|(?:sentinel|ssl)?(?:username|password))=/i
/**
 * Matches the scheme of a store's URL. The password that follows may contain any character, even one that is invalid in
 * a URL.
 */
const STORE_URL = /\b(?:redis|valkey|etcd|unix|postgres(?:ql)?)s?(?:[+-]\w{1,8})?:(?:\/+|(?=[^:@]{0,256}:))/i
/**
 * Matches the `://` of any other URL, if `user:` seems to follow. It does not match `host:port/`, so an `@` in the path
 * is not mistaken for the end of a password.
 */
const OTHER_URL = /:\/\/(?=[^:/?#]{0,256}:(?!\d{1,5}[/?#]))/
/**
 * Matches the `@host:6379` in a connection string without a scheme. The port is required, because otherwise an id such
 * as `user:ada@example.com` would match.
 */
const HOST_AND_PORT = /^@(?:[\w.-]+|\[[\w:.]+\]):\d+(?:$|[/?,'"\s])/

/** Masks the password in one value, such as a URL. The URL may be malformed. */
export function withoutSecrets(value: string): string {
  const parameters = value.search(PARAMETER_WITH_TEXT)
  const at = value.lastIndexOf('@', parameters === -1 ? undefined : parameters)
  const begin = at === -1 ? undefined : beginOfUser(value, at)
  const colon = begin === undefined ? -1 : value.indexOf(':', begin)
  const masked = colon !== -1 && colon < at ? value.slice(0, colon + 1) + MASK + value.slice(at) : value
  // Leave a password that is already masked. The pattern also matches a closing quote after the value, so masking the
  // text a second time would otherwise remove that quote.
  return masked.replace(SECRET_PARAMETER, (all, name, secret) =>
    /^PASSWORD'?[.,:]?$/.test(secret) ? all : name + MASK,
  )
}

function beginOfUser(value: string, at: number): number | undefined {
  const scheme = STORE_URL.exec(value) ?? OTHER_URL.exec(value)
  if (scheme) return scheme.index + scheme[0].length
  return value.startsWith(':') || HOST_AND_PORT.test(value.slice(at)) ? 0 : undefined
}

/**
 * Returns the value with any password masked or hidden, so that it can be stored in a field of an error. Loggers print
 * those fields too.
 */
export function safeValue(field: string, value: unknown): unknown {
  if (value && SECRET_FIELD.test(String(field).split('.').pop() ?? '')) return HIDDEN
  // Also mask a user name that has no password, because some tools treat it as the password.
  if (typeof value === 'string') return withoutSecrets(value).replace(/:\/\/[^:/@]+@/, `://${MASK}@`)
  return holdsSecret(value) ? HIDDEN : value
}

function holdsSecret(root: unknown): boolean {
  // A `Set` iterator also visits values that are added during the loop, so this walks the whole object graph, and
  // handles cycles.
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

/** Escapes control characters in JSON syntax. So a single-line JSON text still parses to the same value afterwards. */
export function escaped(text: string): string {
  const escapeUnit = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  return text.replace(UNPRINTABLE, (found) => SHORT_ESCAPES[found] ?? found.split('').map(escapeUnit).join(''))
}

/** Makes a text safe to print on one line: masks the passwords in its URLs, and escapes control characters. */
export function printable(text: string): string {
  return escaped(masked(text))
}

/** Masks the passwords of all URLs in a text. */
export function masked(text: string): string {
  return /[@=]|":/.test(text) ? text.replace(/(?:[^\s"]|"(?=:\S)|(?<=":)"){1,4096}/g, withoutSecrets) : text
}

/**
 * Shortens a text to `maxLength` by removing its middle, because the end often says what to do. Mask passwords first,
 * because a truncated URL is no longer recognised.
 */
export function shortened(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  const half = Math.floor((maxLength - ' … '.length) / 2)
  return `${text.slice(0, half)} … ${text.slice(-half)}`.replace(/\p{Cs}/gu, '')
}

/**
 * Masks, escapes and shortens the text of a warning, which may quote an error with a whole HTML page. The warning's
 * `event` still has the full error.
 */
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

/**
 * Quotes a name or an id as a single shell word, with any password masked. The result works in any `sh`, unless the
 * name has control characters, which need the `$'…'` syntax of bash or zsh.
 */
export function shellWord(name: string): string {
  const word = withoutSecrets(name)
  if (escaped(word) === word) {
    return /^(?!=)[\p{L}\p{M}\p{N}_@%+=:,./-]+$/u.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
  }
  const asBytes = (found: string) => Buffer.from(found).toString('hex').replace(/../g, '\\x$&')
  return `$'${word.replace(/['\\]/g, '\\$&').replace(UNPRINTABLE, (found) => SHORT_ESCAPES[found] ?? asBytes(found))}'`
}

/**
 * Formats a name or an id for an error or a warning. It is not truncated, and is quoted so that it can be pasted into a
 * shell.
 */
export function describeName(name: string): string {
  const text = withoutSecrets(String(name))
  return /["$`\\!]/.test(text) || escaped(text) !== text ? shellWord(text) : `"${text}"`
}

/**
 * Returns the display name of a step. `mergeMap` is shown as "handler", because a user of `queue.runWorker` never wrote
 * a `mergeMap`. Reports and metrics keep the original name.
 */
export function stepTitle(name: string): string {
  return name === 'mergeMap' ? 'handler' : name
}
