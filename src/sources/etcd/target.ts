/**
 * Parses and validates the argument of `etcdBackend` (a URL, a list of hosts, client options or a client), and builds
 * the function that creates the backend's own client.
 */
import { isUtf8 } from 'node:buffer'
import type { Etcd3, IOptions, Namespace } from 'etcd3'
import type { ServerAddress } from '../../contract/driver/driver.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import { clientPackage } from '../backend/client-package.ts'
import {
  badTarget,
  type Host,
  hostOf,
  namingComment,
  parametersOf,
  RAW_PASSWORD,
  schemeOf,
  serverAddressIn,
  splitUrl,
  storeOf,
  unwrapped,
  wrongKind,
} from '../backend/store-url.ts'
import { BAD_IDENTITY, checkTlsFiles, isBadIdentity, tlsFilesOf } from '../backend/tls-files.ts'
import { EtcdClient } from './client/client.ts'
import { withProtoFiles } from './client/proto-files.ts'
import requireEtcd3 from './client/require-etcd3.cjs'

/**
 * The etcd cluster to connect to: a URL, a comma-separated list of hosts, the options of an etcd3 client, or an etcd3
 * client or namespace whose options are copied.
 */
export type EtcdTarget = Etcd3 | Namespace | EtcdOptions | string | URL

/** The options of an etcd3 client, plus an optional prefix for all of Millrace's keys. */
export interface EtcdOptions extends IOptions {
  /** A prefix for all etcd keys. Default: none. */
  readonly prefix?: string
}

interface Address {
  readonly options: IOptions
  readonly prefix: string
}

const PORT = 2379
const HOSTS = 'an address without a user, or a list of such addresses'
/**
 * Matches gRPC's own address schemes, such as `unix:` and `ipv4:`. Such an address is passed on unchanged, and is not
 * split at commas like a list of hosts.
 */
const GRPC_ADDRESS = /^(?:unix|unix-abstract|dns|ipv4|ipv6):(?!\d+(?:$|,))/

/** Validates the target of `etcdBackend` without connecting. Returns a function that creates the backend's client. */
export function clientFactory(target: EtcdTarget): (clock: Clock) => EtcdClient {
  const { options, prefix } = readTarget(target)
  const { Etcd3 } = withProtoFiles(() => clientPackage('etcd', 'etcd3', requireEtcd3))
  const connect = (own: IOptions): Etcd3 => {
    try {
      return new Etcd3(own)
    } catch (error) {
      if (!isBadIdentity(error as Error)) throw error
      throw badTarget(`cannot be used: ${BAD_IDENTITY}: ${(error as Error).message}`, 'target.credentials')
    }
  }
  return (clock) => new EtcdClient(connect, options, prefix, clock)
}

export function firstAddressOf(target: EtcdTarget): ServerAddress | undefined {
  return serverAddressIn([readTarget(target).options.hosts].flat()[0] ?? '')
}

export function readTarget(target: EtcdTarget): Address {
  if (isNamespace(target)) return { options: target.options, prefix: prefixOf(target) }
  if (typeof target === 'string' || target instanceof URL) {
    const text = unwrapped(target)
    if (storeOf(text) === 'etcd' && !/^\w+:\d/.test(text)) return namingComment(text, readUrl)
    return { options: { hosts: hostsOf(text, false, 'target') }, prefix: '' }
  }
  if (typeof target !== 'object' || target === null || !('hosts' in target))
    throw wrongKind(target, 'a URL, a client of etcd3, or its options with hosts')
  const { prefix = '', ...options } = target
  if (typeof prefix !== 'string') throw new InvalidOptionError('target.prefix', prefix, 'a string')
  return {
    options: { ...options, hosts: hostsOf(options.hosts, Boolean(options.credentials), 'target.hosts') },
    prefix,
  }
}

/**
 * Parses `etcd://USER:PASSWORD@HOST:PORT,HOST:PORT/PREFIX`. The prefix is taken literally, without percent-decoding.
 */
function readUrl(text: string): Address {
  const hasTls = schemeOf(text) === 'etcds'
  const { username, password = '', hosts, rest } = splitUrl(text)
  // An `@` after the host means that an unescaped `/`, `?` or `#` in the password has cut the URL in the wrong place.
  if (/^[?#][^=]*@|@[^/@]*:\d/.test(rest)) throw badTarget(RAW_PASSWORD)
  if (hosts.length === 0) throw badTarget('has no host')
  if (username === '') throw badTarget('has a password, but no user')
  const end = rest.search(hasTls ? /\?/ : /^[?#]|\?\w+=/)
  const parameters = parametersOf(end === -1 ? '' : rest.slice(end + 1))
  if ([...parameters.keys()].some((name) => !hasTls || !['ca', 'cert', 'key'].includes(name)))
    throw badTarget('must be etcd://HOST:PORT/PREFIX. It has no parameters except ca, cert and key after etcds://')
  const { ca, cert, key } = tlsFilesOf(parameters)
  checkTlsFiles({ ca, cert, key })
  const options = {
    hosts: hosts.map((host) => addressOf(hasTls ? 'https://' : '', { port: PORT, ...host })),
    ...(username && { auth: { username, password } }),
    // Without `ca`, gRPC trusts Node's default root certificates.
    ...((ca || cert) && { credentials: { rootCertificate: ca, certChain: cert, privateKey: key } }),
  }
  return { options: options as IOptions, prefix: rest.slice(1, end === -1 ? undefined : end) }
}

function hostsOf(given: unknown, hasCredentials: boolean, field: string): string[] {
  const list: unknown[] = [given].flat()
  // Reject an address that contains credentials. The client cannot resolve it, and would include the password in its
  // error.
  const isText = (host: unknown) => typeof host === 'string' && host !== '' && !host.includes('@')
  if (list.length === 0 || !list.every(isText)) throw wrongKind(given, HOSTS, field)
  const hosts = (list as string[]).map(unwrapped).flatMap((text) => {
    if (GRPC_ADDRESS.test(text)) return text
    return text.split(',').map((host) => cleanHost(host.trim(), hasCredentials, field))
  })
  const secure = hosts.filter((host) => host.startsWith('https:'))
  if (hasCredentials || secure.length === 0 || secure.length === hosts.length) return hosts
  throw badTarget('has hosts with https:// and hosts without it', field)
}

function cleanHost(text: string, hasCredentials: boolean, field: string): string {
  const [, scheme = '', host = ''] = /^(https?:\/\/)?(.*?)\/?$/is.exec(text) ?? []
  if (host.includes('/'))
    throw badTarget(
      'must be HOST:PORT or https://HOST:PORT. A prefix needs etcd://HOST:PORT/PREFIX as the target',
      field,
    )
  // Default to port 2379 unless TLS is used. gRPC's own default of 443 only makes sense for a TLS proxy.
  const hasTls = hasCredentials || scheme.toLowerCase() === 'https://'
  return addressOf(scheme.toLowerCase(), { ...(!hasTls && { port: PORT }), ...hostOf(host, field) })
}

function addressOf(scheme: string, { host, port }: Host): string {
  return `${scheme}${host.includes(':') ? `[${host}]` : host}${port === undefined ? '' : `:${port}`}`
}

/** The private fields of an etcd3 `Namespace` that this file reads. */
interface OpenNamespace {
  readonly prefix: Buffer
  readonly options: IOptions
}

/**
 * Returns a namespace's prefix as a string. Throws for invalid UTF-8, because two prefixes that differ only in invalid
 * bytes would decode to the same string and share their queues.
 */
function prefixOf({ prefix }: OpenNamespace): string {
  if (isUtf8(prefix)) return prefix.toString()
  throw badTarget(
    'has a namespace that is not UTF-8. To keep its stored queues, pass client.namespace(bytes.toString())',
  )
}

/**
 * Whether the target is an etcd3 client or namespace. It checks fields instead of `instanceof`, because the user may
 * have another copy of the package.
 */
function isNamespace(target: unknown): target is OpenNamespace {
  const candidate = target as { prefix?: unknown; leaseClient?: unknown } | null
  if (typeof candidate !== 'object' || candidate === null) return false
  return 'leaseClient' in candidate && Buffer.isBuffer(candidate.prefix)
}
