/**
 * Validates and normalises the URL that is passed to `postgresBackend()`. That is needed because `pg` accepts any
 * string as a URL, and would then connect to the wrong host.
 */
import {
  badTarget,
  decoded,
  hostOf,
  namingComment,
  RAW_PASSWORD,
  storeOf,
  unwrapped,
  wrongKind,
} from '../backend/store-url.ts'

/**
 * The URL parameter that chooses Millrace's schema. It is not `schema`, because Prisma uses that for the application's
 * own tables.
 */
export const SCHEMA_PARAMETER = 'millraceSchema'

const OTHER_FORMS: readonly (readonly [pattern: RegExp, form: string])[] = [
  [/^jdbc:/i, 'a JDBC URL. Remove the prefix jdbc:'],
  [/^prisma/i, 'a Prisma proxy URL. Use the direct URL of the database'],
  [/^postgres\w*\+/i, 'a URL that names a driver. Remove the + and the driver'],
  [/[\s=]['"]?postgres(?:ql)?:\/\//i, 'a line with text before the URL'],
  [/^[\w ]+=/, 'a list of keywords and values. Write postgres://USER:PASSWORD@HOST:PORT/DATABASE'],
]

/** Validates a URL, and returns it in the form to pass to `pg`. `field` is the option's name for error messages. */
export function readUrl(given: unknown, field = 'target'): string {
  return typeof given === 'string' ? namingComment(given, (text) => urlOf(text, field), field) : urlOf(given, field)
}

function urlOf(given: unknown, field: string): string {
  const text = typeof given === 'string' || given instanceof URL ? unwrapped(given) : ''
  const [, user = '', host, path = '', query = ''] = /^\w+:\/\/([^/?]*@)?([^/?]*)([^?]*)\??(.*)$/s.exec(text) ?? []
  if (storeOf(text) !== 'postgres' || host === undefined) throw wrongForm(given, text, field)
  if (/\p{Cc}/u.test(text)) throw badTarget('has a line break or another control character in it', field)
  if (/#.*@/.test(text) || path.includes('@') || /^[^=]*@/.test(query)) throw badTarget(RAW_PASSWORD, field)
  if (text.includes('#')) throw badTarget('has a # behind its host. Write it as %23', field)
  decoded(user, 'a user or a password', field)
  if (host.includes(',')) throw badTarget('has several hosts, but the package pg takes only one', field)
  // Skip the host check in two cases. An empty host comes from a parameter or `PGHOST`, and one that begins with a
  // slash is a socket directory.
  if (!/^(?:$|%2f)/i.test(host)) hostOf(host, field)
  const parameters = new URLSearchParams(query)
  useSystemAuthorities(parameters)
  translateSsl(parameters)
  // Encode spaces here. If `pg` finds a space, it encodes the whole URL again, including the existing escapes.
  const url = `postgres://${user}${host}${path}`.replaceAll(' ', '%20')
  return parameters.size > 0 ? `${url}?${parameters}` : url
}

/**
 * Returns the schema named in a URL, if any. Throws for a misspelt parameter, which would silently select the default
 * schema.
 */
export function schemaIn(url: string): string | undefined {
  const parameters = new URLSearchParams(/\?.*/.exec(url)?.[0])
  const [first, second] = [...parameters].filter(([name]) => /^millrace/i.test(name))
  if (second || (first && first[0] !== SCHEMA_PARAMETER))
    throw badTarget(`may have only one parameter that begins with millrace. Write ${SCHEMA_PARAMETER}=NAME`)
  return first?.[1]
}

/**
 * Translates `sslrootcert=system`. In libpq it means full verification against the system's certificate authorities,
 * but `pg` would look for a file named `system`.
 */
function useSystemAuthorities(parameters: URLSearchParams): void {
  if (parameters.get('sslrootcert') !== 'system') return
  parameters.delete('sslrootcert')
  parameters.set('sslmode', 'verify-full')
}

/**
 * Translates the values of `ssl` that other clients accept, such as `on`. `pg` would treat them as TLS options, and
 * fail.
 */
function translateSsl(parameters: URLSearchParams): void {
  const value = parameters.getAll('ssl').at(-1) ?? ''
  if (/^(?:true|on|yes|required?|verify-full)$/i.test(value)) parameters.set('ssl', '1')
  if (/^(?:false|off|no|disabled?)$/i.test(value)) parameters.set('ssl', '0')
}

function wrongForm(given: unknown, text: string, field: string): Error {
  const expected = `${field === 'target' ? 'a Pool of pg, or ' : ''}a URL that begins with postgres:// or postgresql://`
  const form = OTHER_FORMS.find(([pattern]) => pattern.test(text))?.[1] ?? formOfObject(given)
  return form ? badTarget(`must be ${expected}, not ${form}`, field) : wrongKind(given, expected, field)
}

function formOfObject(given: unknown): string | undefined {
  const has = (...names: string[]): boolean => !(given instanceof URL) && names.some((name) => name in Object(given))
  if (has('query', 'transaction', '$transaction', 'unsafe')) return 'a single client or an ORM'
  return has('connectionString', 'host', 'database') ? 'the options of a pool. Pass new pg.Pool(options)' : undefined
}
