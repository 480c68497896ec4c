/**
 * Creates our clients from the URL, the options or the client that the caller has passed.
 *
 * Each is a fresh copy. So a password that the caller has changed in the options counts from the next connection on.
 */
import type { ClusterNode, RedisOptions } from 'ioredis'
import type { ServerAddress } from '../../../contract/driver/driver.ts'
import { BackendUnavailableError, describeValue, InvalidOptionError } from '../../../contract/errors/errors.ts'
import { type Clock, REAL_CLOCK } from '../../../contract/runtime/clock.ts'
import { HIDDEN } from '../../../contract/text/safe-text.ts'
import { clientPackage } from '../../backend/client-package.ts'
import { serverAddressIn } from '../../backend/store-url.ts'
import type { Address } from '../address/address.ts'
import type { RedisClient } from '../client.ts'
import requireIoredis from '../require-ioredis.cjs'
import { clusterOptions, serverOptions, type Timeouts } from './client-options.ts'
import { Sentinels } from './sentinels.ts'

/** Creates clients for one server or cluster. Each connects at once, and ends with its connection. */
export interface Target {
  /** The clock of all connections to this target. Only ioredis itself uses native timers. */
  readonly clock: Clock
  readonly isCluster: boolean
  readonly keyPrefix: string
  /** The name of the server in error messages. */
  readonly server: string
  readonly firstAddress: ServerAddress | undefined
  /** Only if Sentinel names the master. */
  readonly sentinels?: Sentinels | undefined
  commands(timeouts: Timeouts): RedisClient
  /** A client for hints. In a cluster it goes to a node of the connected client `commands`. */
  subscriber(timeouts: Timeouts, commands: RedisClient): RedisClient
}

/** The clients for an address that `addressOf` has checked. */
export function targetOf(address: Address, clock: Clock = REAL_CLOCK): Target {
  if ('options' in address) return serverTarget(templateOf(address.options), clock)
  return address.client.nodes ? clusterTarget(address.client, clock) : serverTarget(() => address.client, clock)
}

/** Returns a function that makes a client which never connects. ioredis fills in its defaults. */
function templateOf(options: RedisOptions): () => RedisClient {
  // Before 5.2.5, ioredis has no export named `Redis`.
  const { default: Redis } = clientPackage('redis', 'ioredis', requireIoredis)
  return () => {
    try {
      // The constructor's type does not take the `replyMapping` of its own options.
      return new Redis({ ...(options as Omit<RedisOptions, 'replyMapping'>), lazyConnect: true })
    } catch (error) {
      throw new InvalidOptionError('target', HIDDEN, `one that ioredis takes (${(error as Error).message})`)
    }
  }
}

function serverTarget(template: () => RedisClient, clock: Clock): Target {
  const options: RedisOptions = template().options
  const copy = (timeouts: Timeouts, own?: object) =>
    template().duplicate({ ...serverOptions(timeouts), ...own } as never)
  const sentinels =
    options.sentinels && !options.Connector ? new Sentinels(() => template().options, copy, clock) : undefined
  const connect = (timeouts: Timeouts) => sentinels?.connectToMaster(timeouts) ?? copy(timeouts)
  return {
    clock,
    isCluster: false,
    keyPrefix: prefixIn(options),
    server: serverIn(options),
    firstAddress: addressOfNode(options.sentinels?.[0] ?? options),
    sentinels,
    commands: connect,
    subscriber: connect,
  }
}

function clusterTarget(given: RedisClient, clock: Clock): Target {
  return {
    clock,
    isCluster: true,
    keyPrefix: prefixIn(given.options),
    server: 'the Redis cluster',
    firstAddress: addressOfNode((given as { readonly startupNodes?: ClusterNode[] }).startupNodes?.[0] ?? ''),
    commands(timeouts) {
      const { redisOptions } = given.options as { readonly redisOptions?: RedisOptions }
      return given.duplicate([] as never, clusterOptions(timeouts, redisOptions) as never)
    },
    subscriber(timeouts, commands) {
      const all = commands.nodes?.() ?? []
      // A node that has never answered may be frozen.
      const answering = all.filter(({ stream }) => stream?.bytesRead)
      const nodes = answering.length > 0 ? answering : all
      const node = nodes[Math.floor(clock.random() * nodes.length)]
      if (node === undefined) throw new BackendUnavailableError('the client has found no node of the Redis cluster')
      return node.duplicate(serverOptions(timeouts) as never)
    },
  }
}

/** The name of the server in error messages: only its address, because the options may have a password in them. */
function serverIn({ host, port, path, sentinels, name }: RedisOptions): string {
  if (sentinels) return `the Redis master ${describeValue(name)}`
  return `the Redis server at ${path ?? `${host}:${port}`}`
}

function addressOfNode(node: ClusterNode): ServerAddress | undefined {
  if (typeof node === 'string') return serverAddressIn(node)
  const { host = 'localhost', port, path } = (typeof node === 'number' ? { port: node } : node) as RedisOptions
  return path ? { address: path } : { address: host, port: Number(port) || undefined }
}

function prefixIn({ keyPrefix }: { readonly keyPrefix?: unknown }): string {
  if (keyPrefix === undefined || keyPrefix === null) return ''
  // If empty braces come first, a cluster ignores our hash tag, and the keys of a queue go to different slots.
  if (typeof keyPrefix === 'string' && !/^[^{]*\{\}/.test(keyPrefix)) return keyPrefix
  throw new InvalidOptionError('keyPrefix', keyPrefix, 'a string without empty braces')
}
