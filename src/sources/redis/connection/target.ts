/**
 * Creates the backend's own ioredis clients from the URL, the options or the client that was passed to
 * `redisBackend()`. `Connection` asks for a new client each time it connects.
 *
 * The user's options are read again for each client, so a password that the user has changed applies to the next
 * connection.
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

/** A factory of clients for one server or cluster. Each client connects immediately, and never reconnects. */
export interface Target {
  /** The clock for all timers of the connections to this target. ioredis itself still uses native timers. */
  readonly clock: Clock
  readonly isCluster: boolean
  readonly keyPrefix: string
  /** Describes the server in error messages. */
  readonly server: string
  readonly firstAddress: ServerAddress | undefined
  /** Set only if the master is found through Sentinel. */
  readonly sentinels?: Sentinels | undefined
  commands(timeouts: Timeouts): RedisClient
  /**
   * Creates a client for Pub/Sub. In a cluster, it connects to one of the nodes that the connected client `commands`
   * knows.
   */
  subscriber(timeouts: Timeouts, commands: RedisClient): RedisClient
}

/** Creates the `Target` for an address that `addressOf` has validated. */
export function targetOf(address: Address, clock: Clock = REAL_CLOCK): Target {
  if ('options' in address) return serverTarget(templateOf(address.options), clock)
  return address.client.nodes ? clusterTarget(address.client, clock) : serverTarget(() => address.client, clock)
}

/**
 * Returns a function that creates a template: a client that never connects, but has the options with ioredis's defaults
 * filled in.
 */
function templateOf(options: RedisOptions): () => RedisClient {
  // Use the default export, because ioredis before 5.2.5 has no export named `Redis`.
  const { default: Redis } = clientPackage('redis', 'ioredis', requireIoredis)
  return () => {
    try {
      // The cast is needed because the constructor's type rejects the `replyMapping` of ioredis's own `RedisOptions`.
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
      // Prefer the nodes that have already sent data, because the others may be frozen.
      const answering = all.filter(({ stream }) => stream?.bytesRead)
      const nodes = answering.length > 0 ? answering : all
      const node = nodes[Math.floor(clock.random() * nodes.length)]
      if (node === undefined) throw new BackendUnavailableError('the client has found no node of the Redis cluster')
      return node.duplicate(serverOptions(timeouts) as never)
    },
  }
}

/** Describes the server for error messages. Shows only its address, because the options may contain a password. */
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
  // If the first braces in a key are empty, a cluster ignores our hash tag, and spreads a queue's keys over different
  // slots.
  if (typeof keyPrefix === 'string' && !/^[^{]*\{\}/.test(keyPrefix)) return keyPrefix
  throw new InvalidOptionError('keyPrefix', keyPrefix, 'a string without empty braces')
}
