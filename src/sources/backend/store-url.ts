/**
 * Parses the URL of a store, and builds the errors for invalid URLs. The backends and the CLI use it. The URL may
 * contain a password, so an error shows at most its scheme or the name of a parameter.
 *
 * The built-in `URL` class is unsuitable: it does not accept a list of hosts, its errors include the password, and it
 * misreads a password that contains `/` or `#` as a host and a path.
 */
import { isIPv6 } from 'node:net'
import { homedir } from 'node:os'
import type { ServerAddress } from '../../contract/driver/driver.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Warn } from '../../contract/monitoring/warning-codes.ts'
import { HIDDEN } from '../../contract/text/safe-text.ts'

export interface Host {
  /** A name or an address. An IPv6 address has no brackets. */
  readonly host: string
  readonly port?: number
}

export interface StoreUrl {
  readonly username?: string
  readonly password?: string
  /** Empty if the URL names no host. */
  readonly hosts: readonly Host[]
  /** The path and the query, as they were written. */
  readonly rest: string
}

const STORES = {
  sqlite: /^(?:sqlite3?|file)$/,
  redis: /^(?:(?:redis|valkey)s?(?:[+-](?:cluster|sentinel))?|(?:(?:redis|valkey)\+)?unix)$/,
  etcd: /^etcds?$/,
  postgres: /^postgres(?:ql)?$/,
}

export const UNSET = 'has the word undefined in it. Is an environment variable not set?'
export const RAW_PASSWORD = 'has a password with /, ? or # in it. Write them as %2F, %3F and %23'

/**
 * Creates the error for an invalid connection target. The message is `field` followed by `problem`, as in "target has
 * an invalid port".
 */
export function badTarget(problem: string, field = 'target'): InvalidOptionError {
  return new InvalidOptionError(field, HIDDEN, '', `${field} ${problem}`)
}

/**
 * Creates the error for a connection target of the wrong type. Strings and objects are hidden in the message, because
 * they may contain a password.
 */
export function wrongKind(target: unknown, expected: string, field = 'target'): InvalidOptionError {
  if (target === 'undefined' || target === undefined || target === '') {
    const message = `${field} must be ${expected}, not ${target || 'empty'}. Is an environment variable not set?`
    return new InvalidOptionError(field, target, expected, message)
  }
  const mayBeSecret = typeof target === 'string' || (typeof target === 'object' && target !== null)
  return new InvalidOptionError(field, mayBeSecret ? HIDDEN : target, expected)
}

/** Strips the whitespace and quotes that `.env` files and Docker's `--env-file` can leave around a value. */
export function unwrapped(given: string | URL): string {
  const text = String(given).trim()
  return /^(["'`]).*\1$/s.test(text) ? text.slice(1, -1).trim() : text
}

/**
 * Calls `read(text)`. If that fails only because of a trailing `# comment`, throws an error that says so. Docker's
 * `--env-file` leaves such comments in a value.
 */
export function namingComment<T>(text: string, read: (text: string) => T, field?: string): T {
  try {
    return read(text)
  } catch (error) {
    if (!isReadable(text.replace(/\s#.*/s, ''), read)) throw error
    throw badTarget('ends in a comment, which begins with #. Remove it. In a password, write # as %23', field)
  }
}

function isReadable(text: string, read: (text: string) => unknown): boolean {
  try {
    read(text)
    return true
  } catch {
    return false
  }
}

/**
 * Returns the scheme of a URL in lower case, or `''` if it has none. A single letter is taken for a Windows drive, not
 * a scheme.
 */
export function schemeOf(text: string): string {
  return /^([a-z][a-z\d+-]{1,20}):/i.exec(text)?.[1]?.toLowerCase() ?? ''
}

/** The backend whose URLs have this scheme. */
export function storeOf(url: string): keyof typeof STORES | undefined {
  const scheme = schemeOf(unwrapped(url))
  return (Object.keys(STORES) as (keyof typeof STORES)[]).find((store) => STORES[store].test(scheme))
}

/**
 * Like `storeOf`, but for an argument of the CLI. An HTTP address means etcd, because only `etcdBackend` accepts one.
 */
export function storeOfOperand(operand: string): ReturnType<typeof storeOf> {
  return /^https?:\/\//i.test(unwrapped(operand)) ? 'etcd' : storeOf(operand)
}

/** Splits `scheme://user:password@host:port,host:port/rest`. */
export function splitUrl(text: string): StoreUrl {
  if (/\p{Cc}/u.test(text)) throw badTarget('has a line break or another control character in it')
  const [, authority, rest = ''] = /^[^:]*:\/\/([^/?#]*)(.*)$/s.exec(text) ?? []
  if (authority === undefined) throw badTarget(`must begin with ${schemeOf(text)}://`)
  const at = authority.lastIndexOf('@')
  const list = authority.slice(at + 1)
  try {
    const hosts = list === '' ? [] : list.split(',').map((host) => hostOf(host.trim()))
    return { ...(at > 0 && userOf(authority.slice(0, at))), hosts, rest }
  } catch (error) {
    throw rest.includes('@') && !/[?&]\w+=[^&]*@/.test(rest) ? badTarget(RAW_PASSWORD) : error
  }
}

function userOf(text: string): Pick<StoreUrl, 'username' | 'password'> {
  const [username = '', ...password] = text.split(':').map((part) => decoded(part, 'a user or a password'))
  return { username, password: password.join(':') }
}

export function decoded(text: string, part: string, field?: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw badTarget(`has ${part} with a % that begins no escape. Write it as %25`, field)
  }
}

/** Reads `host`, `host:port` or `[::1]:port`. */
export function hostOf(text: string, field?: string): Host {
  if (/(?:^|:)undefined(?:$|:)/.test(text)) throw badTarget(UNSET, field)
  // Test for two colons first, because the first call of `isIPv6` takes several milliseconds.
  if (/:.*:/.test(text) && isIPv6(text))
    throw badTarget('has an IPv6 address without brackets. Write [ADDRESS]:PORT', field)
  const [, address, name, port = ''] = /^(?:\[([^\]]*)\]|([\p{L}\p{N}_.-]+))(?::(.*))?$/su.exec(text) ?? []
  const host = address !== undefined && isIPv6(address) ? address : name
  if (host === undefined) throw badTarget('has a host that is empty, or neither a name nor an address', field)
  return port === '' ? { host } : { host, port: portOf(port, field) }
}

/** Extracts the address and port from `HOST:PORT` or from a URL. Returns `undefined` for any other format. */
export function serverAddressIn(text: string): ServerAddress | undefined {
  const [, ipv6, name, port] = /^(?:\w+:\/\/)?(?:.*@)?(?:\[(.+)\]|([\w.-]+))(?::(\d+))?(?:$|[/?])/s.exec(text) ?? []
  const address = ipv6 ?? name
  return address === undefined ? undefined : { address, port: Number(port) || undefined }
}

export function portOf(port: unknown, field?: string): number {
  if (/^\d+$/.test(String(port).trim()) && Number(port) >= 1 && Number(port) <= 65_535) return Number(port)
  throw badTarget('has an invalid port: use 1 to 65535', field)
}

/** Parses a query string. Throws if a parameter appears twice with different values. */
export function parametersOf(query: string): Map<string, string> {
  const parameters = new Map<string, string>()
  for (const [name, value] of new URLSearchParams(query)) {
    if ((parameters.get(name) ?? value) !== value) throw badTarget('has a parameter twice, with different values')
    parameters.set(name, value)
  }
  return parameters
}

/** Whether a URL parameter requests TLS. It also recognises the parameter names of other database clients. */
export function asksForTls(name: string, value: string): boolean {
  const isOff = /^(?:|false|0|no|off|none|disabled?|allow|prefer)$/i.test(value)
  return !isOff && /ssl|tls|channel_?binding|^(?:ca|cert|key|encrypt|secure)$/i.test(name)
}

/**
 * Names a URL parameter for an error message, without its value. A name that has no value is hidden too, because it may
 * be the tail of a password.
 */
export function describeParameter(name: string, value: string): string {
  return value !== '' && /^[\w-]{1,40}$/.test(name) ? `the parameter ${name}` : 'a parameter'
}

/**
 * Creates the error for an unsupported URL parameter that is unsafe to ignore. Ignoring it would connect without TLS,
 * or would use another program's queues.
 */
export function ignoredParameter(name: string, value: string, cure: string, field?: string): InvalidOptionError {
  return badTarget(`has ${describeParameter(name, value)}, which has no effect. ${cure}`, field)
}

/** Finds the entry of `known` that matches `name`, ignoring case, `_` and `-`. */
export function meantAmong(known: readonly string[], name: string): string | undefined {
  const bare = (text: string): string => text.toLowerCase().replaceAll(/[_-]/g, '')
  return known.find((each) => bare(each) === bare(name))
}

/**
 * Expands a leading `~/` to the home directory. A shell does not expand it in the middle of an argument, such as a URL.
 */
export function withHome(path: string): string {
  return /^~[/\\]/.test(path) ? homedir() + path.slice(1) : path
}

/**
 * Emits the warnings about a connection target in a microtask. A queue that is created right after the backend then
 * receives them in its `onWarning`.
 */
export function warnOfTarget<B extends { readonly warn: Warn }>(backend: B, warnings: readonly string[]): B {
  for (const warning of warnings) queueMicrotask(() => backend.warn('MILLRACE_TARGET', warning))
  return backend
}
