/**
 * Finds the parameters of a URL that do not do what they say. Releases have ignored them, so to obey or to refuse them now could cut a
 * program off from its store.
 */
import { SCHEMA_PARAMETER } from './url.js'

/** Each of these overrides `ssl`. */
const OF_TLS = ['sslmode', 'sslrootcert', 'sslcert', 'sslkey']
const KNOWN = [
  ...[SCHEMA_PARAMETER, 'host', 'port', 'user', 'password', 'options', 'application_name', 'fallback_application_name'],
  ...['statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout', 'query_timeout', 'client_encoding'],
  ...[...OF_TLS, 'ssl', 'sslnegotiation', 'uselibpqcompat', 'replication'],
  // Prisma's: the schema of the application's own tables, and a ban of named statements, which the backend never uses.
  ...['schema', 'pgbouncer'],
]
const SSL_MODES = ['disable', 'prefer', 'require', 'verify-ca', 'verify-full', 'no-verify']
const ADVICE: readonly (readonly [name: RegExp, advice: string])[] = [
  [/^(?:db|dbname|database)$/i, 'Name the database in the path'],
  [/ssl|tls|channel_?binding|^(?:ca|cert|key)$/i, 'Only sslmode=verify-full ensures TLS with the right server'],
  [/schema|search_path/i, `For the tables of Millrace, write ${SCHEMA_PARAMETER}=NAME`],
]

/** Shows no value. A name without a value may be the end of a password. */
export function warningsOf(url = '', label = 'the PostgreSQL URL'): string[] {
  const parameters = new URLSearchParams(/\?.*/.exec(url)?.[0])
  return [...parameters].flatMap(([name, value]) => {
    const flaw = KNOWN.includes(name) ? flawOfValue(name, value, parameters) : flawOfName(name)
    const shown = value !== '' && /^[\w-]{1,40}$/.test(name) ? `the parameter ${name}` : 'a parameter'
    return flaw ? [`${shown} of ${label} ${flaw}`] : []
  })
}

function flawOfName(name: string): string {
  const bare = (text: string): string => text.toLowerCase().replaceAll(/[_-]/g, '')
  const meant = KNOWN.find((known) => bare(known) === bare(name))
  const advice = meant ? `Write ${meant}` : ADVICE.find(([pattern]) => pattern.test(name))?.[1]
  return advice ? `has no effect. ${advice}` : 'has no effect'
}

function flawOfValue(name: string, value: string, all: URLSearchParams): string | undefined {
  if (name !== 'password' && /\?\w+=/.test(value)) return 'has a second ? in its value. Join parameters with &'
  if (value !== all.getAll(name).at(-1)) return 'comes twice, and only its last value counts'
  if (name === 'sslmode' && !SSL_MODES.includes(value)) return 'has an unknown value. Write verify-full or disable'
  const stronger = name === 'ssl' && OF_TLS.find((each) => all.get(each))
  return stronger ? `has no effect beside ${stronger}` : undefined
}
