/**
 * Checks the URL of a PostgreSQL server. `pg` reads any text as some URL, and would then connect to a wrong host.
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

/** Not `schema`, because Prisma's URLs use that for the application's own tables. */
export const SCHEMA_PARAMETER = 'millraceSchema'

const OTHER_FORMS: readonly (readonly [pattern: RegExp, form: string])[] = [
  [/^jdbc:/i, 'a JDBC URL. Remove the prefix jdbc:'],
  [/^prisma/i, 'a Prisma proxy URL. Use the direct URL of the database'],
  [/^postgres\w*\+/i, 'a URL that names a driver. Remove the + and the driver'],
  [/[\s=]['"]?postgres(?:ql)?:\/\//i, 'a line with text before the URL'],
  [/^[\w ]+=/, 'a list of keywords and values. Write postgres://USER:PASSWORD@HOST:PORT/DATABASE'],
]

/** Returns the URL for `pg`. */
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
  // Without a host, a parameter or PGHOST names it. A host that begins with a slash is the folder of a socket.
  if (!/^(?:$|%2f)/i.test(host)) hostOf(host, field)
  const parameters = new URLSearchParams(query)
  useSystemAuthorities(parameters)
  translateSsl(parameters)
  // If a URL has a space, `pg` escapes its other escapes again.
  const url = `postgres://${user}${host}${path}`.replaceAll(' ', '%20')
  return parameters.size > 0 ? `${url}?${parameters}` : url
}

/** Refuses a misspelt parameter, which would silently mean the default schema. */
export function schemaIn(url: string): string | undefined {
  const parameters = new URLSearchParams(/\?.*/.exec(url)?.[0])
  const [first, second] = [...parameters].filter(([name]) => /^millrace/i.test(name))
  if (second || (first && first[0] !== SCHEMA_PARAMETER))
    throw badTarget(`may have only one parameter that begins with millrace. Write ${SCHEMA_PARAMETER}=NAME`)
  return first?.[1]
}

/** For libpq, `sslrootcert=system` means the usual authorities and a full check. `pg` would look for a file of that name. */
function useSystemAuthorities(parameters: URLSearchParams): void {
  if (parameters.get('sslrootcert') !== 'system') return
  parameters.delete('sslrootcert')
  parameters.set('sslmode', 'verify-full')
}

/** Other clients take these values of `ssl`. `pg` takes them for the options of TLS, and fails. */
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
