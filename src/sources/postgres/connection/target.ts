/**
 * Creates `pg` pools and clients from the URL or the pool that was passed to `postgresBackend()`. `SessionPool` and
 * `Listener` get their connections from it.
 */
import { Socket } from 'node:net'
import type { Client, ClientConfig, Pool } from 'pg'
import type { ServerAddress } from '../../../contract/driver/driver.ts'
import { type Clock, REAL_CLOCK } from '../../../contract/runtime/clock.ts'
import { NEEDS_GLOBALS, withCommonJsGlobals } from '../../backend/client-package.ts'
import { badTarget } from '../../backend/store-url.ts'
import { flawOfTlsFiles } from '../../backend/tls-files.ts'
import { Charset } from './charset.ts'
import { ignore } from './errors.ts'

/**
 * The timeout for connecting. It is shorter than the engine's timeout of 10 s for a whole operation, so that the user
 * sees the connection error instead of a generic timeout.
 */
export const CONNECT_MS = 8_000
const POOL_SIZE = 4

type Pg = Pick<typeof import('pg'), 'Client' | 'Pool'>

export interface OpenPool {
  readonly pool: Pool
  /** Ends the pool's connections. Does nothing if the pool belongs to the user. */
  close(): void
}

export class Target {
  readonly clock: Clock
  /** Whether a login has succeeded on a writable server, which proves that the configuration is right. */
  hasWorked = false
  /** Describes the server in error messages. */
  readonly name: string
  readonly address: ServerAddress
  readonly database: string | undefined
  readonly hasTls: boolean
  /**
   * What is wrong with the TLS files that the URL names, if anything. The text is only added to the error of a failed
   * login. It is not thrown by itself, because `pg` may not need the file, or someone may fix the file before the next
   * connection.
   */
  readonly tlsFlaw: string | undefined
  readonly charset = new Charset()
  readonly #pg: Pg
  readonly #clientClass: typeof Client
  readonly #callersPool: Pool | undefined
  readonly #config: ClientConfig

  /** `field` is the option's name, for the error if `pg` rejects the URL. */
  constructor(pg: Pg, given: string | Pool, field = 'target', clock: Clock = REAL_CLOCK) {
    this.clock = clock
    this.#pg = pg
    this.#clientClass = new Proxy(pg.Client, { construct: (_, [config]) => newBundleSafeClient(pg, config) })
    this.#callersPool = typeof given === 'string' ? undefined : given
    // Use the pool's own options object. A copy would lack the password, which is not enumerable.
    this.#config = typeof given === 'string' ? configOf(given) : given.options
    try {
      // This client only parses the options. Replace the user's `stream`, because it may connect immediately, as the
      // Cloud SQL connector does.
      const { host, port, ssl, database } = new this.#clientClass({ ...this.#config, stream: () => new Socket() })
      // Throw now, because `pg` would throw later inside a socket event, which crashes the process.
      if (ssl && typeof ssl === 'string')
        throw new Error('ssl has an unknown value. Write sslmode=verify-full or sslmode=disable')
      if (typeof given === 'string') this.tlsFlaw = flawOfSsl(Object(ssl))
      this.address = { address: host, port }
      this.database = database
      this.hasTls = Boolean(ssl)
      this.name = `the PostgreSQL server at ${host.includes(':') ? `[${host}]` : host}:${port}`
    } catch (error) {
      throw badTarget(`is refused by the package pg: ${(error as Error).message}`, field)
    }
  }

  get isCallersPool(): boolean {
    return this.#callersPool !== undefined
  }

  get poolSize(): number {
    return this.#callersPool?.options.max ?? POOL_SIZE
  }

  /** Creates a client outside the pool, which is not connected yet. */
  newClient(): Client {
    return new this.#clientClass(this.#config).on('error', ignore)
  }

  openPool(): OpenPool {
    const open = this.#callersPool ? { pool: this.#callersPool, close: ignore } : this.#newPool()
    // Without an error listener, a server restart would crash the process, because the pool emits `'error'` for each
    // idle connection that it loses.
    if (open.pool.listenerCount('error') === 0) open.pool.on('error', ignore)
    return open
  }

  /**
   * Creates the backend's own pool. Tracks its sockets to destroy them on close, because `pool.end()` alone would wait
   * for an unresponsive server.
   */
  #newPool(): OpenPool {
    const sockets = new Set<Socket>()
    const stream = (): Socket => {
      const socket: Socket = new Socket().unref().once('close', () => sockets.delete(socket))
      sockets.add(socket)
      return socket
    }
    const limits = { max: POOL_SIZE, connectionTimeoutMillis: CONNECT_MS, allowExitOnIdle: true }
    const pool = new this.#pg.Pool({ ...this.#config, ...limits, stream, Client: this.#clientClass })
    const close = (): void => {
      pool.end(ignore)
      for (const socket of sockets) socket.destroy()
    }
    return { pool, close }
  }
}

/**
 * Creates a `pg` client that also works in an ES module bundle, which has no global `require`. `pg` calls `require` in
 * the client's constructor, and again when TLS starts. So `require` is provided during the constructor, and during each
 * socket event up to the first data from the server.
 */
function newBundleSafeClient(pg: Pg, config: ClientConfig): Client {
  const client = withCommonJsGlobals(() => new pg.Client(config))
  const socket = client.connection?.stream
  if (!NEEDS_GLOBALS || !socket) return client
  const emit = socket.emit.bind(socket)
  socket.emit = (event: string, ...values: unknown[]): boolean => {
    if (event === 'data') socket.emit = emit
    return withCommonJsGlobals(() => emit(event, ...values))
  }
  return client
}

/** Checks the TLS files that the URL names. `pg` has already read them, as strings. */
function flawOfSsl(ssl: {
  ca?: string
  cert?: string
  key?: string
  rejectUnauthorized?: boolean
}): string | undefined {
  const [ca, cert, key] = [ssl.ca, ssl.cert, ssl.key].map((text) => (text === undefined ? text : Buffer.from(text)))
  return flawOfTlsFiles({ ...ssl, ca, cert, key }, { ca: 'sslrootcert', cert: 'sslcert', key: 'sslkey' })
}

/** The client options for a URL. They include no server setting, because PgBouncer rejects those at login. */
function configOf(connectionString: string): ClientConfig {
  return {
    connectionString,
    fallback_application_name: 'millrace',
    keepAlive: true,
    keepAliveInitialDelayMillis: 10_000,
  }
}
